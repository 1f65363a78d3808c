package dev.distributedlock.backend.redis;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.backend.StoreListener;
import dev.distributedlock.backend.Ticker;

/**
 * Repeats the latest releases when the subscription to grants becomes active again, which
 * may be at another master. That master may have a grant but not its release, and would
 * then refuse the lock to everybody until the lease has ended. No later acquisition has
 * the same owner, so repeating a release affects no other one.
 */
final class RecentReleases implements StoreListener {

	/**
	 * How long a client may stay with a master that was replaced: Sentinel demotes it
	 * after about ten seconds.
	 */
	private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(20);

	/** Limits the memory, and the commands that a new master gets at the same time. */
	private static final int MOST = 10_000;

	private final Ticker ticker;

	// guarded by its own monitor
	private final Deque<Release> latest = new ArrayDeque<>();

	RecentReleases(Ticker ticker) {
		this.ticker = ticker;
	}

	/**
	 * Records a release that Redis has answered.
	 * @param repetition sends it again
	 */
	void add(Runnable repetition) {
		Release release = new Release(repetition, this.ticker.nanos());
		synchronized (this.latest) {
			if (this.latest.size() == MOST) {
				this.latest.removeFirst();
			}
			this.latest.addLast(release);
		}
	}

	@Override
	public void resumed() {
		List<Release> releases;
		synchronized (this.latest) {
			releases = List.copyOf(this.latest);
		}
		long now = this.ticker.nanos();
		releases.stream().filter((release) -> now - release.since < KEPT_NANOS).forEach((it) -> it.repetition.run());
	}

	private record Release(Runnable repetition, long since) {
	}

}
