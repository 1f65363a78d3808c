package dev.distributedlock.backend;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.Internal;
import dev.distributedlock.LockKey;

/**
 * A store that keeps a lock taken for some time after the lease of a holder that crashed
 * or was cut off, so that its last commands can reach a resource that does not check
 * fencing tokens. A release frees the lock immediately.
 */
@Internal
public final class DelayedLockBackend extends DelegatingLockBackend {

	/*-
	 * This is the lock-delay of Chubby (Burrows, OSDI 2006). The store is asked for the
	 * lease plus the delay, and a grant is valid for the lease only. The store therefore
	 * keeps a lock for at least the delay after its grant has ended for the holder. What
	 * the store reports about holders includes the delay, because it tells when the lock
	 * becomes free.
	 */

	private final Duration delay;

	private final StoreTraits traits;

	/**
	 * Creates a decorator.
	 * @param store the store, which must expire {@linkplain StoreTraits.Expiry#PER_LOCK
	 * each lock individually}
	 * @param delay how long a lock stays taken after its lease
	 */
	public DelayedLockBackend(LockBackend store, Duration delay) {
		super(store);
		StoreTraits its = store.traits();
		if (its.expiry() == StoreTraits.Expiry.PER_SESSION) {
			throw new IllegalArgumentException("The locks of '" + store.name()
					+ "' end with the session of their instance, so they cannot stay taken after it. Remove the delay, "
					+ "or use a store whose locks end with their leases, such as redis or jdbc");
		}
		boolean unlimited = its.longestLease().equals(StoreTraits.UNLIMITED);
		Duration longest = unlimited ? StoreTraits.UNLIMITED : its.longestLease().minus(delay);
		if (delay.isNegative() || delay.isZero() || longest.compareTo(its.shortestLease()) < 0) {
			throw new IllegalArgumentException("The delay must be positive and shorter than the longest lease of '"
					+ store.name() + "' but was " + delay);
		}
		this.delay = delay;
		this.traits = new StoreTraits(its.features(), its.expiry(), its.shortestLease(), longest, its.defaultLease(),
				its.lockDelay().plus(delay), its.commandTimeout());
	}

	@Override
	public StoreTraits traits() {
		return this.traits;
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		return super.acquire(delayed(command));
	}

	@Override
	public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		return super.exchange(previous, token, delayed(next));
	}

	private AcquireCommand delayed(AcquireCommand command) {
		return new AcquireCommand(command.key(), command.owner(), command.instance(), command.lease().plus(this.delay),
				command.waiting(), command.tokens(), command.maxHolders(), command.tokenFloor());
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		return super.renew(key, owner, token, lease.plus(this.delay));
	}

	@Override
	public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
		return super.renewAll(commands.stream()
			.map((command) -> new RenewCommand(command.key(), command.owner(), command.token(),
					command.lease().plus(this.delay)))
			.toList());
	}

	@Override
	public Subscription subscribe(StoreListener listener, Ticker ticker) {
		return super.subscribe(new Shortening(listener, this.delay), ticker);
	}

	/** Subtracts the delay from the leases of grants to waiters. */
	private record Shortening(StoreListener listener, Duration delay) implements StoreListener {

		@Override
		public void granted(Grant grant) {
			// The first lease of such a grant may be shorter than the delay. The engine
			// then repeats the attempt, which returns the grant with its full lease.
			Duration rest = grant.lease().minus(this.delay);
			this.listener.granted(new Grant(grant.key(), grant.owner(), grant.acquired(),
					rest.isNegative() ? Duration.ZERO : rest, grant.since()));
		}

		@Override
		public void mayBeFree(LockKey key) {
			this.listener.mayBeFree(key);
		}

		@Override
		public void lost(LockKey key, String owner) {
			this.listener.lost(key, owner);
		}

		@Override
		public void revoked(LockKey key, String owner) {
			this.listener.revoked(key, owner);
		}

		@Override
		public void resumed() {
			this.listener.resumed();
		}

	}

}
