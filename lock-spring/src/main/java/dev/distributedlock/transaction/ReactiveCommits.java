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

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;

import dev.distributedlock.LockLease;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.CallContext;
import dev.distributedlock.internal.call.CallParts;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Ties reactive transactions to the call that begins them. They are rolled back if it has
 * lost a lock. They are also part of its {@link Call}, because a commit continues after a
 * cancellation, and the subscriber is not notified of its end.
 */
/*-
 * A listener does not get the Reactor context, but a transaction begins on the thread that
 * subscribes to it. That thread knows its call in a coroutine, and while a publisher starts.
 *
 * After a publisher has switched threads, it does not. Such a transaction may belong to any call
 * that was running when it began, so each of these waits for its commit if it is canceled, times
 * out, or fails while PublisherTransactions has an active transaction. Any other failure must not wait,
 * because Spring reports the end of a commit only after the callbacks of that other request. None
 * waits for it before its commit: it may belong to a caller that is waiting for the lock.
 */
final class ReactiveCommits implements TransactionExecutionListener {

	/** The time for the callbacks before a commit, or for the rollback. */
	private static final Duration BEFORE_COMMIT = Duration.ofSeconds(5);

	private static final Duration COMMIT = Duration.ofMinutes(1);

	// Spring does not report the end of a transaction that is canceled while it begins.
	private final Map<TransactionExecution, Running> running = Collections.synchronizedMap(new WeakHashMap<>());

	private final LossCheck losses;

	ReactiveCommits(LossCheck losses) {
		this.losses = losses;
	}

	@Override
	public void beforeBegin(TransactionExecution transaction) {
		this.running.put(transaction, new Running(transaction, CallContext.call()));
	}

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable beginFailure) {
		Running known = (beginFailure != null) ? this.running.remove(transaction) : this.running.get(transaction);
		if (known != null && beginFailure == null) {
			known.begin();
		}
	}

	@Override
	public void beforeCommit(TransactionExecution transaction) {
		Running known = this.running.get(transaction);
		if (known != null) {
			// A savepoint commits nothing, and its transaction is checked later.
			if (!transaction.isNested()) {
				this.losses.beforeCommit(known.leases, transaction.getTransactionName(), transaction.isReadOnly());
			}
			known.committing = true;
		}
	}

	@Override
	public void afterCommit(TransactionExecution transaction, @Nullable Throwable commitFailure) {
		end(transaction);
	}

	@Override
	public void afterRollback(TransactionExecution transaction, @Nullable Throwable rollbackFailure) {
		end(transaction);
	}

	private void end(TransactionExecution transaction) {
		Running known = this.running.remove(transaction);
		CallParts.Part part = (known != null) ? known.part : null;
		if (part != null) {
			part.end();
		}
	}

	private static final class Running {

		private final WeakReference<TransactionExecution> transaction;

		private final @Nullable Call call;

		/** Includes those of a blocking call, which only the thread knows. */
		private final Set<LockLease> leases = new LinkedHashSet<>(CallContext.checkedAtCommit());

		private final BooleanSupplier cutShort;

		private volatile CallParts.@Nullable Part part;

		private volatile boolean committing;

		Running(TransactionExecution transaction, @Nullable Call call) {
			this.transaction = new WeakReference<>(transaction);
			this.call = call;
			this.leases.addAll((call != null) ? call.forNested().leases() : List.of());
			this.cutShort = (call != null) ? call.parts().cutShortFromNow() : () -> false;
		}

		void begin() {
			this.part = CallParts.addTransaction(this.call, this::limit);
		}

		private Duration limit() {
			TransactionExecution execution = this.transaction.get();
			// Listeners are not called if an after-commit callback fails.
			if (execution == null || execution.isCompleted() || execution.isReadOnly()) {
				return Duration.ZERO;
			}
			if (this.committing) {
				return COMMIT;
			}
			// The callbacks before a commit cannot be canceled either.
			return this.cutShort.getAsBoolean() ? BEFORE_COMMIT : Duration.ZERO;
		}

	}

}
