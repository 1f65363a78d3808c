package dev.distributedlock.transaction;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.distributedlock.HeldLeases;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockTransactions.Release;
import dev.distributedlock.interceptor.call.ReactiveLockTransactions;
import dev.distributedlock.reactive.ReactiveLockContext;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionContextManager;

/**
 * The transactions that Spring carries in the Reactor context.
 */
public final class SpringReactiveLockTransactions implements ReactiveLockTransactions {

	private final LossCheck losses;

	private final ActiveTransactionNotice notice = new ActiveTransactionNotice();

	/**
	 * Creates an instance.
	 * @param losses refuses commits under lost locks
	 */
	public SpringReactiveLockTransactions(LossCheck losses) {
		this.losses = losses;
	}

	@Override
	public Mono<Active> beforeAcquire(String call, List<LockRequest> requests) {
		return Mono.deferContextual((context) -> TransactionContextManager.currentContext()
			.filter((transaction) -> transaction.isActualTransactionActive()
					&& transaction.getSynchronizations() != null)
			.map((transaction) -> {
				Active active = new KeepingTransaction(transaction);
				this.notice.tell(call, notHeld(requests, active::leases, context),
						transaction.getCurrentTransactionName());
				return active;
			})
			.onErrorReturn(NoTransactionException.class, Active.NONE)
			.defaultIfEmpty(Active.NONE));
	}

	@Override
	public ReactiveLockTransactions ofCoroutines() {
		return (call, requests) -> Mono.deferContextual((context) -> {
			if (SpringLockTransactions.active()) {
				this.notice.tellOfCoroutine(call, notHeld(requests, LockContext::leasesOf, context));
			}
			return beforeAcquire(call, requests);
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

	// Registered before the locks are acquired, because the transaction may be cancelled
	// in the meantime.
	private final class KeepingTransaction implements Active {

		private final TransactionContext transaction;

		private final KeptLocks kept;

		KeepingTransaction(TransactionContext transaction) {
			this.transaction = transaction;
			this.kept = ReactiveKeptLocks.of(transaction, SpringReactiveLockTransactions.this.losses);
		}

		@Override
		public List<LockLease> leases(LockKey key) {
			return this.kept.leases(key);
		}

		@Override
		public HeldLeases held() {
			return this.kept.held();
		}

		@Override
		public Release join(List<LockLease> leases) {
			if (this.transaction.getSynchronizations() == null) {
				return Release.AT_ONCE;
			}
			leases.forEach(this.kept::keep);
			return this.kept;
		}

	}

}
