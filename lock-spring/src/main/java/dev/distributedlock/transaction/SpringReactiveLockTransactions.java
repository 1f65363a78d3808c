/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.distributedlock.transaction;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.interceptor.call.ReactiveLockTransactions;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.CallContext;
import dev.distributedlock.internal.call.CallTransaction;
import dev.distributedlock.internal.hook.LockTransactions.Release;
import dev.distributedlock.reactive.ReactiveLockContext;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionContextManager;
import org.springframework.transaction.reactive.TransactionSynchronization;

/**
 * The transactions that Spring carries in the Reactor context.
 */
public final class SpringReactiveLockTransactions implements ReactiveLockTransactions {

	private final LossCheck losses;

	private final ActiveTransactionNotice notice = new ActiveTransactionNotice();

	private final OwnTransactions own = new OwnTransactions();

	/** Transactions that suspend each other have the same context. */
	private final Map<TransactionContext, TransactionChain> chains = Collections.synchronizedMap(new WeakHashMap<>());

	/**
	 * Creates an instance.
	 * @param losses rejects commits under lost locks
	 */
	public SpringReactiveLockTransactions(LossCheck losses) {
		this.losses = losses;
	}

	@Override
	public ReactiveLockTransactions forCall(MethodInvocation invocation) {
		return this.own.areDeclared(invocation) ? new SuspendingCall(invocation) : this;
	}

	@Override
	public Mono<Active> beforeAcquire(String call, List<LockRequest> requests) {
		return beforeAcquire(call, requests, /* suspending= */ null);
	}

	private Mono<Active> beforeAcquire(String call, List<LockRequest> requests, @Nullable MethodInvocation suspending) {
		return Mono
			.deferContextual((context) -> TransactionContextManager.currentContext().<Active>map((transaction) -> {
				// Read once, because a cancellation may end the transaction at any time.
				Set<TransactionSynchronization> callbacks = transaction.getSynchronizations();
				if (!transaction.isActualTransactionActive() || callbacks == null) {
					TransactionChain suspended = this.chains.get(transaction);
					return (suspended != null) ? new Suspended(suspended) : Active.NONE;
				}
				TransactionChain chain = this.chains.computeIfAbsent(transaction, (key) -> new TransactionChain());
				KeptLocks kept = chain.ofCurrentTransaction(transaction, callbacks, this.losses);
				List<String> locks = notHeld(requests, chain::leasesOf, context);
				String name = transaction.getCurrentTransactionName();
				Runnable warning = () -> this.notice.report(call, locks, name);
				if (suspending == null) {
					warning.run();
				}
				return new KeepingTransaction(transaction, chain, kept, suspending, warning);
			}).onErrorReturn(NoTransactionException.class, Active.NONE).defaultIfEmpty(Active.NONE));
	}

	@Override
	public Context watch(Context context, Call call) {
		PublisherTransactions transactions = new PublisherTransactions(call.forNested().leases(), this.losses);
		call.parts().inTransactionIf(transactions::isAnyActive);
		return new WatchedContext(context, transactions);
	}

	@Override
	public ReactiveLockTransactions ofCoroutines() {
		return ofCoroutines(this);
	}

	private ReactiveLockTransactions ofCoroutines(ReactiveLockTransactions transactions) {
		return (call, requests) -> Mono.deferContextual((context) -> {
			if (SpringLockTransactions.active()) {
				this.notice.reportCoroutine(call, notHeld(requests, CallContext::leasesOf, context));
			}
			return transactions.beforeAcquire(call, requests);
		});
	}

	private static List<String> notHeld(List<LockRequest> requests, Function<LockKey, List<LockLease>> kept,
			ContextView context) {
		Set<LockKey> around = ReactiveLockContext.leases(context)
			.stream()
			.filter(LockLease::isValid)
			.map(LockLease::key)
			.collect(Collectors.toSet());
		return ActiveTransactionNotice
			.notHeld(requests.stream().filter((request) -> !around.contains(request.key())).toList(), kept);
	}

	/** A call whose method asks for the active transaction to be suspended. */
	private final class SuspendingCall implements ReactiveLockTransactions {

		private final MethodInvocation invocation;

		SuspendingCall(MethodInvocation invocation) {
			this.invocation = invocation;
		}

		@Override
		public Mono<Active> beforeAcquire(String call, List<LockRequest> requests) {
			return SpringReactiveLockTransactions.this.beforeAcquire(call, requests, this.invocation);
		}

		@Override
		public Context watch(Context context, Call call) {
			return SpringReactiveLockTransactions.this.watch(context, call);
		}

		@Override
		public ReactiveLockTransactions ofCoroutines() {
			return SpringReactiveLockTransactions.this.ofCoroutines(this);
		}

	}

	/**
	 * The transactions of a call while all of them are suspended. They keep no further
	 * locks.
	 *
	 * @param leases the leases that they already have
	 */
	private record Suspended(CallTransaction leases) implements Active {

		@Override
		public Release join(List<LockLease> granted) {
			return Release.AT_ONCE;
		}

	}

	/**
	 * The transaction of one call.
	 */
	private static final class KeepingTransaction implements Active {

		private final TransactionContext transaction;

		private final TransactionChain chain;

		private final KeptLocks kept;

		private final @Nullable MethodInvocation suspending;

		private final Runnable warning;

		/**
		 * Creates an instance.
		 * @param transaction the transaction
		 * @param chain its locks, and those of the transactions that it has suspended
		 * @param kept its locks, registered before the call acquires its own, because the
		 * transaction may be canceled in the meantime
		 * @param suspending the call, if it asks for the transaction to be suspended
		 * @param warning reports such a call if it takes part in the transaction after
		 * all
		 */
		KeepingTransaction(TransactionContext transaction, TransactionChain chain, KeptLocks kept,
				@Nullable MethodInvocation suspending, Runnable warning) {
			this.transaction = transaction;
			this.chain = chain;
			this.kept = kept;
			this.suspending = suspending;
			this.warning = warning;
		}

		@Override
		public CallTransaction leases() {
			return this.chain;
		}

		@Override
		public boolean isRunning() {
			return true;
		}

		@Override
		public Release join(List<LockLease> leases) {
			if (this.transaction.getSynchronizations() == null) {
				return Release.AT_ONCE;
			}
			leases.forEach(this.kept::keep);
			if (this.suspending != null) {
				OwnTransactions.withdrawIfSuspended(this.suspending, this.kept, leases,
						() -> this.transaction.getResources().values(), this.warning);
			}
			return this.kept;
		}

	}

}
