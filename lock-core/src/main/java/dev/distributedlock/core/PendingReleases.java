package dev.distributedlock.core;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockBackendException;
import dev.distributedlock.LockKey;
import dev.distributedlock.backend.LockBackend;
import dev.distributedlock.backend.StoreListener;
import dev.distributedlock.core.StoreState.Command;
import org.jspecify.annotations.Nullable;

/**
 * The owners that no caller uses any more, although the store may still have a grant or a
 * place in its queue for them. Releases each of them until the store confirms it.
 */
final class PendingReleases {

	/*-
	 * No bid uses such an owner again, so its release is always safe. If one of its attempts
	 * had no answer, that attempt may still overtake the release on another connection. A
	 * second release follows for this reason, one command timeout after the first.
	 *
	 * A lock with a minimum hold time is released when that time is over. Until then, the
	 * store alone keeps it, under the same owner and token. Its lease is shortened to the rest
	 * of the time, so that the lock is also free then if this instance dies.
	 */

	private static final long FIRST_PAUSE = TimeUnit.MILLISECONDS.toNanos(50);

	/** Limits the memory that failed attempts take during an outage. */
	private static final long LONGEST_OUTAGE = TimeUnit.MINUTES.toNanos(10);

	private final Map<String, Release> releases = new ConcurrentHashMap<>();

	private final Engine engine;

	PendingReleases(Engine engine) {
		this.engine = engine;
	}

	Collection<Release> all() {
		return this.releases.values();
	}

	/** Releases a bid. */
	void add(Bid bid, long now, Queue<Runnable> then) {
		add(new Release(bid.lock.key, bid.owner(), now, now + bid.longestLease, bid.unanswered), now, then);
	}

	/** Releases a grant, but not before the given time. */
	void add(Grant grant, long notBefore, long now, Queue<Runnable> then) {
		Bid bid = grant.bid;
		long from = later(notBefore, now);
		Release release = new Release(bid.lock.key, bid.owner(), from, from + bid.longestLease, bid.unanswered);
		release.toShorten = notBefore - now > 0;
		add(release, now, then);
	}

	/** Releases a grant from the store's queue whose bid has ended. */
	void add(StoreListener.Grant message, long now, Queue<Runnable> then) {
		add(new Release(message.key(), message.owner(), now, now + message.lease().toNanos(),
				/* twice= */ true), now, then);
	}

	private void add(Release release, long now, Queue<Runnable> then) {
		// A release that is under way may have been sent too early, so it is replaced.
		this.releases.merge(release.owner, release, (known, next) -> next.replacing(known));
		then.add(() -> {
			this.engine.heartbeat.start();
			release.send(now);
		});
	}

	/** Sends what is due, and returns the time until something else is. */
	long sendDue(long now) {
		long pause = Long.MAX_VALUE;
		for (Release release : all()) {
			if (release.dueAt - now > 0) {
				pause = Math.min(pause, release.dueAt - now);
			}
			else if (release.isObsolete(now)) {
				this.releases.remove(release.owner, release);
			}
			else {
				release.send(now);
			}
		}
		return pause;
	}

	private static long later(long one, long other) {
		return (one - other > 0) ? one : other;
	}

	/** The release of one owner. It has at most one command under way. */
	final class Release {

		final String owner;

		private final LockKey key;

		private volatile long notBefore;

		/** The time by which the store has freed the lock by itself. */
		private volatile long leaseEnd;

		/** Whether another release must follow the next confirmed one. */
		private volatile boolean twice;

		/** Whether the store has yet to learn that only the minimum hold time is left. */
		private volatile boolean toShorten;

		private volatile long dueAt;

		private volatile long pause = FIRST_PAUSE;

		volatile @Nullable LockBackendException failure;

		private Release(LockKey key, String owner, long notBefore, long leaseEnd, boolean twice) {
			this.key = key;
			this.owner = owner;
			this.notBefore = notBefore;
			this.leaseEnd = leaseEnd;
			this.twice = twice;
			this.dueAt = notBefore + Gateway.SILENCE;
		}

		private Release replacing(Release known) {
			this.notBefore = later(this.notBefore, known.notBefore);
			this.leaseEnd = later(this.leaseEnd, known.leaseEnd);
			this.twice |= known.twice;
			this.toShorten |= known.toShorten;
			return this;
		}

		/**
		 * An attempt without an answer may still be executed when a silent store
		 * continues.
		 */
		private boolean isObsolete(long now) {
			return this.leaseEnd + (this.twice ? LONGEST_OUTAGE : 0) - now <= 0;
		}

		/** Returns whether a shutdown has no reason to wait for it. */
		boolean isSettled(long now) {
			return (this.notBefore - now > 0) ? !this.toShorten || this.failure != null : this.leaseEnd - now <= 0;
		}

		void send(long now) {
			Gateway gateway = PendingReleases.this.engine.gateway;
			long rest = this.notBefore - now;
			this.failure = null;
			if (rest <= 0) {
				this.dueAt = now + Gateway.SILENCE;
				gateway.send(Command.RELEASE, (store) -> store.release(this.key, this.owner, LockBackend.ANY_GRANT),
						(held, failure) -> released(failure));
				return;
			}
			dueIn(rest, now);
			if (this.toShorten) {
				gateway.send(Command.RELEASE, (store) -> store.shorten(this.key, this.owner, Duration.ofNanos(rest)),
						(held, failure) -> shortened(failure));
			}
		}

		private void shortened(@Nullable LockBackendException failure) {
			long now = PendingReleases.this.engine.now();
			this.failure = failure;
			this.toShorten = failure != null;
			if (failure != null && this.notBefore - now > 0) {
				dueIn(Math.min(nextPause(), this.notBefore - now), now);
			}
		}

		private void released(@Nullable LockBackendException failure) {
			Engine engine = PendingReleases.this.engine;
			long now = engine.now();
			this.failure = failure;
			if (failure == null && !this.twice) {
				PendingReleases.this.releases.remove(this.owner, this);
			}
			else if (failure == null) {
				// After a long outage, the second release would be obsolete before it is
				// due.
				this.leaseEnd = later(this.leaseEnd, now + 2 * engine.policy.timeout + Heartbeat.PERIOD);
				this.twice = false;
				dueIn(engine.policy.timeout, now);
			}
			else {
				dueIn(nextPause(), now);
			}
			LocalLock lock = engine.locks.get(this.key);
			if (failure == null && lock != null) {
				engine.happen(lock, lock::wake);
			}
		}

		private long nextPause() {
			long current = Math.min(this.pause, PendingReleases.this.engine.policy.timeout);
			this.pause = 2 * current;
			return current;
		}

		private void dueIn(long nanos, long now) {
			this.dueAt = now + nanos;
			PendingReleases.this.engine.heartbeat.lookWithin(nanos, now);
		}

	}

}
