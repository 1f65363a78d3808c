package dev.distributedlock.backend.redis;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.backend.StoreListener;
import dev.distributedlock.backend.Ticker;

/**
 * Repeats the latest releases when the subscription to grants becomes active again, which
 * may be at another master. That master may have a grant but not its release, and would
 * then refuse the lock to everybody until the lease has ended. No later acquisition has
 * the same owner, so repeating a release affects no other one.
 * <p>
 * The first subscription is no sign of a failover. It follows the first denial, so only
 * the releases of denied locks are repeated then.
 */
final class RecentReleases implements StoreListener {

	/**
	 * How long a client may stay with a master that was replaced: Sentinel demotes it
	 * after about ten seconds.
	 */
	private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(20);

	/** Limits the memory. */
	private static final int MOST = 10_000;

	/** An overloaded server also makes clients reconnect, and must not be flooded. */
	private static final int MAX_IN_FLIGHT = 32;

	private final Ticker ticker;

	// guarded by its own monitor; the newest first
	private final Deque<Release> latest = new ArrayDeque<>();

	// the locks that were denied before the first subscription; guarded by 'latest'
	private final Set<LockKey> denied = new HashSet<>();

	private final AtomicInteger subscriptions = new AtomicInteger();

	RecentReleases(Ticker ticker) {
		this.ticker = ticker;
	}

	/**
	 * Records a release that Redis has answered.
	 * @param repetition sends it again
	 */
	void add(LockKey key, Supplier<CompletionStage<?>> repetition) {
		Release release = new Release(key, repetition, this.ticker.nanos());
		synchronized (this.latest) {
			if (this.latest.size() == MOST) {
				this.latest.removeLast();
			}
			this.latest.addFirst(release);
		}
	}

	/** Records that a waiting attempt was denied. */
	void denied(LockKey key) {
		synchronized (this.latest) {
			if (this.subscriptions.get() == 0 && this.denied.size() < MOST) {
				this.denied.add(key);
			}
		}
	}

	@Override
	public void resumed() {
		long now = this.ticker.nanos();
		int subscription = this.subscriptions.incrementAndGet();
		List<Release> releases;
		synchronized (this.latest) {
			releases = this.latest.stream()
				.filter((release) -> now - release.since < KEPT_NANOS)
				.filter((release) -> subscription > 1 || this.denied.contains(release.key))
				.toList();
			this.denied.clear();
		}
		repeat(releases, 0, subscription);
	}

	/** Stops when a later subscription has begun again with the newest releases. */
	private void repeat(List<Release> releases, int from, int subscription) {
		int to = Math.min(releases.size(), from + MAX_IN_FLIGHT);
		if (from < to && this.subscriptions.get() == subscription) {
			CompletableFuture<?>[] sent = releases.subList(from, to)
				.stream()
				.map((release) -> release.repetition.get().toCompletableFuture())
				.toArray(CompletableFuture<?>[]::new);
			CompletionStage<?> ignored = CompletableFuture.allOf(sent)
				.whenComplete((done, failure) -> repeat(releases, to, subscription));
		}
	}

	private record Release(LockKey key, Supplier<CompletionStage<?>> repetition, long since) {
	}

}
