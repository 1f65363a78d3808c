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

import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Admission control: limits the attempts and releases that are in flight, so that the
 * queues of the store and its client stay short. Renewals are not limited. Thread-safe.
 * Like lock events, its methods never read the clock and add their side effects to
 * {@code effects}.
 */
final class AdmissionControl {

	/*-
	 * Commands beyond the limit wait here rather than in the store's client. Here they do
	 * not delay renewals, and an attempt whose caller has left costs nothing: it is never
	 * sent, so it needs no release either.
	 *
	 * The limit adapts like the congestion window of TCP (Jacobson, 1988). It doubles
	 * with each round trip while responses are fast, which means within the target of a
	 * quarter of the command timeout. It shrinks when they take twice as long. As in
	 * CoDel (Nichols and Jacobson, 2012), slow responses count only if no response of
	 * their kind has been fast for a while. Otherwise one unresponsive cluster node, or
	 * one locked row, would throttle all other keys.
	 *
	 * For the same reason, the commands in flight are written off when none has succeeded
	 * for the target time, and first attempts alternate with retries.
	 *
	 * Lock names take turns. Each waiter for a shared or fair lock sends its own attempts, so
	 * in order of arrival, all other locks would wait behind them. Turns for each key would
	 * starve those waiters instead, during a burst of requests for different keys.
	 */

	private static final int INITIAL_LIMIT = 128;

	private static final int MIN_LIMIT = 8;

	/** Keeps the delay of renewals short even with a long command timeout. */
	private static final long MAX_TARGET = TimeUnit.SECONDS.toNanos(1);

	private final RoundRobinQueue<Ticket> releases = new RoundRobinQueue<>();

	private final RoundRobinQueue<Ticket> attempts = new RoundRobinQueue<>();

	private final RoundRobinQueue<Ticket> retries = new RoundRobinQueue<>();

	private final Heartbeat heartbeat;

	private final long timeout;

	private final long target;

	private double limit = INITIAL_LIMIT;

	private int inFlight;

	private int waiting;

	/** Counts the write-offs. Only tickets of the current epoch are in flight. */
	private long epoch = 1;

	private boolean retryIsNext;

	/** The duration of the last successful command. */
	private long latency;

	/** The time of the last success, or of the first command after an idle period. */
	private long aliveAt;

	/** The time since which the queues have not been empty. */
	private long queuedAt;

	private long writtenOffAt;

	private long fastAttemptAt;

	private long fastReleaseAt;

	private long congestedAt;

	private long reducedAt;

	/**
	 * Creates an admission control with nothing in flight.
	 * @param timeout the command timeout, in nanoseconds
	 */
	AdmissionControl(Heartbeat heartbeat, long timeout, long now) {
		this.heartbeat = heartbeat;
		this.timeout = timeout;
		this.target = Math.min(timeout / 4, MAX_TARGET);
		this.writtenOffAt = now;
		this.fastAttemptAt = now;
		this.fastReleaseAt = now;
		this.congestedAt = now - MAX_TARGET;
		this.reducedAt = now;
	}

	/**
	 * Admits a command, or queues it until its {@link Turn}.
	 * @return whether it may be sent now
	 */
	synchronized boolean enter(Ticket ticket, long now, Queue<Runnable> effects) {
		if (this.waiting == 0 && this.inFlight < this.limit) {
			if (this.inFlight == 0) {
				this.aliveAt = now;
			}
			admit(ticket, now);
			return true;
		}
		ticket.since = now;
		RoundRobinQueue<Ticket> queue = switch (ticket.kind) {
			case RELEASE -> this.releases;
			case ATTEMPT -> this.attempts;
			case RETRY -> this.retries;
		};
		queue.add(ticket.group, ticket);
		if (this.waiting++ == 0) {
			this.queuedAt = now;
		}
		effects.add(() -> scheduleDueWork(now));
		return false;
	}

	private void admit(Ticket ticket, long now) {
		ticket.since = now;
		ticket.epoch = this.epoch;
		this.inFlight++;
	}

	/** Records the response to an admitted command. */
	synchronized void completed(Ticket ticket, boolean succeeded, long now, Queue<Runnable> effects) {
		long duration = now - ticket.since;
		if (succeeded) {
			this.aliveAt = now;
			this.latency = duration;
		}
		if (duration >= this.target) {
			slow(ticket, duration, now);
		}
		else if (succeeded) {
			fast(ticket, now);
		}
		leave(ticket, now, effects);
	}

	private void fast(Ticket ticket, long now) {
		if (ticket.kind == Kind.RELEASE) {
			this.fastReleaseAt = now;
		}
		else {
			this.fastAttemptAt = now;
		}
		// Stores that prioritize releases respond to them quickly even while attempts
		// pile up.
		if (now - this.congestedAt >= this.target) {
			raise(1);
		}
	}

	private void slow(Ticket ticket, long duration, long now) {
		if (now - ((ticket.kind == Kind.RELEASE) ? this.fastReleaseAt : this.fastAttemptAt) < this.target) {
			return;
		}
		this.congestedAt = now;
		if (duration < 2 * this.target) {
			raise(1 / this.limit);
		}
		// Earlier commands were delayed by a limit that has been reduced since.
		else if (ticket.since - this.reducedAt >= 0) {
			reduce((double) this.target / duration, now);
		}
	}

	/** The limit grows only while it is used, because an unused limit is untested. */
	private void raise(double step) {
		if (this.limit < INITIAL_LIMIT || this.limit < 2.0 * this.inFlight) {
			this.limit += step;
		}
	}

	private void reduce(double factor, long now) {
		this.limit = Math.max(MIN_LIMIT, factor * Math.min(this.limit, Math.max(INITIAL_LIMIT, this.inFlight)));
		this.reducedAt = now;
	}

	/**
	 * Frees the slot of a command that has completed, or that will not be sent after all.
	 */
	synchronized void leave(Ticket ticket, long now, Queue<Runnable> effects) {
		if (ticket.epoch == this.epoch) {
			ticket.epoch = 0;
			this.inFlight--;
		}
		admitWaiting(now, effects);
	}

	private void admitWaiting(long now, Queue<Runnable> effects) {
		while (this.waiting > 0 && this.inFlight < this.limit) {
			Ticket next = nextQueue().remove();
			this.waiting--;
			admit(next, now);
			effects.add(() -> next.turn.takeTurn(next, /* admitted= */ true));
		}
	}

	/** Releases come first, because other callers may be waiting for their locks. */
	private RoundRobinQueue<Ticket> nextQueue() {
		if (!this.releases.isEmpty()) {
			return this.releases;
		}
		this.retryIsNext = !this.retryIsNext;
		return (this.attempts.isEmpty() || (this.retryIsNext && !this.retries.isEmpty())) ? this.retries
				: this.attempts;
	}

	/** Returns the number of commands that would be admitted immediately. */
	synchronized int availablePermits() {
		return (this.waiting == 0) ? Math.max(0, (int) this.limit - this.inFlight) : 0;
	}

	/**
	 * Returns the time that a caller must have left for an attempt to be worthwhile. Only
	 * a standing queue shows overload: a burst may be slow because it opens connections.
	 */
	synchronized long timeForResponse(long now) {
		return (now - this.queuedAt < this.timeout) ? 0 : Math.min(this.latency, 2 * this.target) * 3 / 2;
	}

	/** Keeps the queues moving while the store is unresponsive. */
	synchronized void runDueWork(long now, Queue<Runnable> effects) {
		if (nanosUntilDue(now) > 0) {
			return;
		}
		if (now - this.aliveAt >= this.timeout) {
			List.of(this.releases, this.attempts, this.retries).forEach((queue) -> rejectOverdue(queue, now, effects));
			// Not every store reports a timeout.
			if (now - this.reducedAt >= this.timeout) {
				reduce(0.25, now);
			}
		}
		this.epoch++;
		this.inFlight = 0;
		this.writtenOffAt = now;
		admitWaiting(now, effects);
	}

	private void rejectOverdue(RoundRobinQueue<Ticket> queue, long now, Queue<Runnable> effects) {
		for (Ticket overdue : queue.removeWhile((ticket) -> now - ticket.since >= this.timeout)) {
			this.waiting--;
			effects.add(() -> overdue.turn.takeTurn(overdue, /* admitted= */ false));
		}
	}

	/** Requests a heartbeat for the queued commands. Called with no monitor held. */
	void scheduleDueWork(long now) {
		this.heartbeat.tickWithin(nanosUntilDue(now), now);
	}

	/** Returns the time until something is {@linkplain #runDueWork due}. */
	private synchronized long nanosUntilDue(long now) {
		return (this.waiting == 0) ? Long.MAX_VALUE
				: this.target - Math.min(now - this.aliveAt, now - this.writtenOffAt);
	}

	/** The kinds of commands, each with its own queue. */
	enum Kind {

		/** A release, alone or together with the next attempt. */
		RELEASE,

		/** An attempt that does not follow a failure. */
		ATTEMPT,

		/** A retry of a failed attempt. */
		RETRY

	}

	/** Called when a command leaves its queue, with no monitor held. */
	@FunctionalInterface
	interface Turn {

		/**
		 * Sends the command, or else {@linkplain AdmissionControl#leave frees its slot}.
		 * @param admitted {@code false} if the store has not responded for the command
		 * timeout; the command must not be sent then
		 */
		void takeTurn(Ticket ticket, boolean admitted);

	}

	/** One command's request for admission. */
	static final class Ticket {

		private final Kind kind;

		/** Tickets of the same kind and group are admitted in order of arrival. */
		private final String group;

		private final Turn turn;

		/** The time at which it was queued or, later, admitted. */
		private long since;

		private long epoch;

		Ticket(Kind kind, Turn turn) {
			this(kind, "", turn);
		}

		Ticket(Kind kind, String group, Turn turn) {
			this.kind = kind;
			this.group = group;
			this.turn = turn;
		}

	}

}
