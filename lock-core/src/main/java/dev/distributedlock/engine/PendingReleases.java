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
package dev.distributedlock.engine;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.AdmissionControl.Kind;
import dev.distributedlock.engine.AdmissionControl.Ticket;
import dev.distributedlock.engine.OutageTracker.Command;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import org.jspecify.annotations.Nullable;

/**
 * Tracks owners that no caller uses anymore, but for which the store may still hold a
 * grant or a queue entry. Retries the release of each owner until the store confirms it.
 * Thread-safe.
 */
final class PendingReleases {

	/*-
	 * No bid reuses such an owner, so releasing it is always safe. If one of its attempts
	 * got no response, the release may overtake that attempt on another connection. For
	 * this reason, a second release is sent one command timeout after the first.
	 *
	 * A lock with a minimum hold time is released when that time has elapsed. Until then,
	 * only the store keeps it, under the same owner and token. Its lease is shortened to
	 * the remaining time, so that the lock also becomes available on time if this
	 * instance dies.
	 *
	 * The first command for a known grant or queue entry is ordinary traffic and goes
	 * through admission control. Everything else is cleanup, which piles up during an
	 * outage and would keep a slow store overloaded afterwards. Only a few cleanup
	 * commands are therefore in flight at a time. Most of them find nothing to release,
	 * so they are also throttled. Otherwise, a store that prioritizes releases would
	 * starve the attempts, whose timeouts would cause more cleanup.
	 */

	private static final long FIRST_PAUSE = TimeUnit.MILLISECONDS.toNanos(50);

	/** How long an attempt without a response may still reach the store. */
	private static final long MAX_OUTAGE = TimeUnit.MINUTES.toNanos(10);

	private static final int MAX_IN_FLIGHT = 4;

	private static final int MAX_DOUBTFUL_IN_FLIGHT = 2;

	/** The delay after a doubtful release, as a multiple of its duration. */
	private static final int REST = 3;

	/**
	 * Beyond this size, doubtful releases are dropped. Their locks expire with their
	 * leases.
	 */
	private static final int MAX_BACKLOG = 10_000;

	private final Map<String, Release> releases = new ConcurrentHashMap<>();

	/** All releases that are not in the backlog. */
	private final NavigableSet<Release> schedule = new TreeSet<>((one, other) -> (one.dueAt != other.dueAt)
			? Long.signum(one.dueAt - other.dueAt) : one.owner.compareTo(other.owner));

	/**
	 * The cleanup that is due. The oldest comes first, because the attempts at the
	 * beginning of an outage are the most likely to have been executed.
	 */
	private final NavigableSet<Release> backlog = new TreeSet<>((one, other) -> (one.need != other.need)
			? one.need.compareTo(other.need) : Long.compare(one.number, other.number));

	/**
	 * The cleanup commands in flight, each with the time until which it counts toward the
	 * limit.
	 */
	private final Map<Release, Long> inFlight = new HashMap<>();

	private long added;

	private final LockTable locks;

	private final AdmissionControl admission;

	private final StoreGateway gateway;

	private final Heartbeat heartbeat;

	private final EffectRunner runner;

	private final Timeline time;

	private final long commandTimeout;

	private final Rejections rejections;

	PendingReleases(LockTable locks, AdmissionControl admission, StoreGateway gateway, Heartbeat heartbeat,
			EffectRunner runner, Timeline time, long commandTimeout, Rejections rejections) {
		this.locks = locks;
		this.admission = admission;
		this.gateway = gateway;
		this.heartbeat = heartbeat;
		this.runner = runner;
		this.time = time;
		this.commandTimeout = commandTimeout;
		this.rejections = rejections;
	}

	Collection<Release> all() {
		return Collections.unmodifiableCollection(this.releases.values());
	}

	/** Releases a bid. */
	void add(Bid bid, long now, Queue<Runnable> effects) {
		Release release = new Release(bid.key(), bid.owner(), now, now + bid.maxLease, bid.unanswered);
		if (!bid.isKnownToBeStored()) {
			release.need = Need.POSSIBLE;
			release.cleanup = true;
		}
		add(release, now, effects);
	}

	/** Releases a grant, but not before the given time. */
	void add(Grant grant, long notBefore, long now, Queue<Runnable> effects) {
		Bid bid = grant.bid;
		long from = later(notBefore, now);
		Release release = new Release(bid.key(), bid.owner(), from, from + bid.maxLease, bid.unanswered);
		release.toShorten = notBefore - now > 0;
		add(release, now, effects);
	}

	/** Releases a grant from the store's queue whose bid has ended. */
	void add(StoreListener.Grant message, long now, Queue<Runnable> effects) {
		add(new Release(message.key(), message.owner(), now, now + message.lease().toNanos(),
				/* twice= */ true), now, effects);
	}

	private synchronized void add(Release release, long now, Queue<Runnable> effects) {
		// A release that is in flight may have been sent too early, so it is replaced.
		Release known = this.releases.put(release.owner, release);
		release.number = this.added++;
		if (known != null) {
			known.unlist();
			release.replace(known);
		}
		release.start(now, effects);
		effects.add(this.heartbeat::start);
		sendCleanup(now, effects);
		long pause = nanosUntilDue(now);
		effects.add(() -> this.heartbeat.tickWithin(pause, now));
	}

	/** Sends what is due. */
	void sendDue() {
		dispatch((now, effects) -> {
			while (!this.schedule.isEmpty() && this.schedule.first().dueAt - now <= 0) {
				Release release = this.schedule.first();
				if (release.isObsolete(now) || release.isLeftToExpire()) {
					release.forget();
				}
				else {
					release.start(now, effects);
				}
			}
		});
	}

	/** Sends everything once more, without the cleanup limit. */
	void sendAll() {
		dispatch((now, effects) -> {
			for (Release release : all()) {
				release.cleanup = false;
				release.start(now, effects);
			}
		});
	}

	/** Drops the releases that a shutdown does not wait for. */
	synchronized void forgetSettled(long now) {
		all().stream().filter((release) -> release.isSettled(now)).forEach(Release::forget);
	}

	/** Runs an event under the monitor, and then its effects. */
	private void dispatch(EffectRunner.Event event) {
		Queue<Runnable> effects = new ArrayDeque<>();
		long now;
		long pause;
		synchronized (this) {
			now = this.time.nanos();
			event.apply(now, effects);
			sendCleanup(now, effects);
			pause = nanosUntilDue(now);
		}
		this.runner.finishEvent(effects, pause, now);
	}

	private void sendCleanup(long now, Queue<Runnable> effects) {
		this.inFlight.values().removeIf((until) -> until - now <= 0);
		while (!this.backlog.isEmpty() && this.inFlight
			.size() < ((this.backlog.first().need == Need.CERTAIN) ? MAX_IN_FLIGHT : MAX_DOUBTFUL_IN_FLIGHT)) {
			Release release = this.backlog.first();
			if (release.isObsolete(now)) {
				release.forget();
			}
			else {
				this.inFlight.put(release, now + this.commandTimeout);
				release.send(/* ticket= */ null, now, effects);
			}
		}
	}

	/** Returns the time until something is due. */
	private long nanosUntilDue(long now) {
		long pause = this.schedule.isEmpty() ? Long.MAX_VALUE : this.schedule.first().dueAt - now;
		if (!this.backlog.isEmpty()) {
			for (long until : this.inFlight.values()) {
				pause = Math.min(pause, until - now);
			}
		}
		return pause;
	}

	private static long later(long one, long other) {
		return (one - other > 0) ? one : other;
	}

	/** How likely it is that the store holds something for an owner. */
	private enum Need {

		CERTAIN, POSSIBLE, UNLIKELY

	}

	/** The release of one owner. Changed under the monitor of all releases. */
	final class Release {

		final String owner;

		private final LockKey key;

		private volatile long notBefore;

		/** The time by which the lock has expired in the store. */
		private volatile long leaseEnd;

		/** Whether another release must follow the next confirmed one. */
		private boolean twice;

		/**
		 * Whether the lease in the store has yet to be shortened to the remaining minimum
		 * hold time.
		 */
		private volatile boolean toShorten;

		/** Whether the store has confirmed that the lease ends with that time. */
		private boolean shortened;

		private Need need = Need.CERTAIN;

		/** Whether the next command waits in the backlog. */
		private boolean cleanup;

		private long number;

		private long dueAt;

		private long pause = FIRST_PAUSE;

		volatile @Nullable LockStoreException failure;

		private Release(LockKey key, String owner, long notBefore, long leaseEnd, boolean twice) {
			this.key = key;
			this.owner = owner;
			this.notBefore = notBefore;
			this.leaseEnd = leaseEnd;
			this.twice = twice;
		}

		private void replace(Release known) {
			this.notBefore = later(this.notBefore, known.notBefore);
			this.leaseEnd = later(this.leaseEnd, known.leaseEnd);
			this.twice |= known.twice;
			this.toShorten |= known.toShorten;
			this.need = (known.need == Need.CERTAIN) ? known.need : this.need;
			this.number = known.number;
		}

		private boolean isCurrent() {
			return PendingReleases.this.releases.get(this.owner) == this;
		}

		/**
		 * An attempt may still be executed when an unresponsive store recovers. A log
		 * counts an outage only toward leases that were shortened, and would otherwise
		 * keep the lock for the rest of its lease afterwards.
		 */
		private boolean isObsolete(long now) {
			boolean outlastsOutage = this.twice || (this.need == Need.CERTAIN && !this.shortened);
			return this.leaseEnd + (outlastsOutage ? MAX_OUTAGE : 0) - now <= 0;
		}

		/** A sleeping store is not woken to release a lock that is expiring anyway. */
		private boolean isLeftToExpire() {
			return this.shortened && !this.twice && PendingReleases.this.gateway.isAsleep();
		}

		/** Returns whether a shutdown has no reason to wait for it. */
		boolean isSettled(long now) {
			return (this.notBefore - now > 0) ? !this.toShorten || this.failure != null : this.leaseEnd - now <= 0;
		}

		private void start(long now, Queue<Runnable> effects) {
			awaitResponse(now);
			if (this.notBefore - now > 0 && !this.toShorten) {
				return;
			}
			if (this.cleanup) {
				NavigableSet<Release> backlog = PendingReleases.this.backlog;
				unlist();
				backlog.add(this);
				if (backlog.size() > MAX_BACKLOG && backlog.last().need != Need.CERTAIN) {
					backlog.last().forget();
				}
				return;
			}
			this.failure = null;
			Ticket ticket = new Ticket(Kind.RELEASE, this::takeTurn);
			if (PendingReleases.this.admission.enter(ticket, now, effects)) {
				send(ticket, now, effects);
			}
		}

		private void takeTurn(Ticket ticket, boolean admitted) {
			dispatch((now, effects) -> {
				if (admitted && isCurrent()) {
					send(ticket, now, effects);
				}
				else {
					PendingReleases.this.admission.leave(ticket, now, effects);
					failed(PendingReleases.this.rejections.noResponse(), now);
				}
			});
		}

		private void send(@Nullable Ticket ticket, long sentAt, Queue<Runnable> effects) {
			StoreGateway gateway = PendingReleases.this.gateway;
			long rest = this.notBefore - sentAt;
			awaitResponse(sentAt);
			effects.add(() -> gateway.send(Command.RELEASE,
					gateway.deadline(sentAt, /* recipient= */ null),
					(store) -> (rest > 0) ? store.shorten(this.key, this.owner, Duration.ofNanos(rest))
							: store.release(this.key, this.owner, LockStore.ANY_GRANT),
					(done, ex) -> dispatch((now, next) -> {
						this.shortened |= rest > 0 && Boolean.TRUE.equals(done);
						onResponse(ticket, sentAt, rest > 0, ex, now, next);
					})));
		}

		private void onResponse(@Nullable Ticket ticket, long sentAt, boolean shortening,
				@Nullable LockStoreException failure, long now, Queue<Runnable> effects) {
			if (ticket != null) {
				PendingReleases.this.admission.completed(ticket, failure == null, now, effects);
			}
			long rest = (this.need != Need.CERTAIN) ? Math.min(REST * (now - sentAt), Heartbeat.PERIOD) : 0;
			// A store that fails immediately must not be flooded either.
			PendingReleases.this.inFlight.replace(this, now + ((failure != null) ? FIRST_PAUSE : rest));
			this.failure = failure;
			if (failure != null) {
				failed(failure, now);
			}
			else if (shortening) {
				this.toShorten = false;
				this.cleanup = false;
			}
			else {
				released(now, effects);
			}
		}

		private void failed(LockStoreException failure, long now) {
			long current = Math.min(this.pause, PendingReleases.this.commandTimeout);
			this.failure = failure;
			this.cleanup = true;
			this.pause = 2 * current;
			dueAt(now + ((this.notBefore - now > 0) ? Math.min(current, this.notBefore - now) : current));
		}

		private void released(long now, Queue<Runnable> effects) {
			if (this.twice) {
				// After a long outage, the second release would be obsolete before it is
				// due.
				this.leaseEnd = later(this.leaseEnd, now + 2 * PendingReleases.this.commandTimeout + Heartbeat.PERIOD);
				this.twice = false;
				this.cleanup = true;
				dueAt(now + PendingReleases.this.commandTimeout);
				this.need = Need.UNLIKELY;
			}
			else {
				forget();
			}
			effects.add(() -> PendingReleases.this.locks.wake(this.key));
		}

		/** Schedules the release after the minimum hold time, or else a retry. */
		private void awaitResponse(long now) {
			dueAt((this.notBefore - now > 0) ? this.notBefore : now + StoreGateway.SILENCE);
		}

		private void dueAt(long time) {
			if (isCurrent()) {
				unlist();
				this.dueAt = time;
				PendingReleases.this.schedule.add(this);
			}
		}

		private void forget() {
			if (PendingReleases.this.releases.remove(this.owner, this)) {
				unlist();
			}
		}

		/** Must be called before changing a field by which the two sets are sorted. */
		private void unlist() {
			PendingReleases.this.schedule.remove(this);
			PendingReleases.this.backlog.remove(this);
		}

	}

}
