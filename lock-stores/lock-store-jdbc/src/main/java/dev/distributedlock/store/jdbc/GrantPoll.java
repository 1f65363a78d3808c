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
package dev.distributedlock.store.jdbc;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import dev.distributedlock.LockKey;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.StoreListener.Grant;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordWaiter;
import org.jspecify.annotations.Nullable;

/**
 * Polls for grants when the store cannot send messages between instances. One query at a
 * time covers all locks that this instance waits for.
 */
final class GrantPoll {

	/*-
	 * Each result determines when the next poll can be of use. The first waiter in a queue
	 * polls more often than the interval, because the lock is unused until it notices its
	 * grant, and those far behind it poll less often. Behind a holder that stays for seconds,
	 * polling backs off. How long an owner has waited does not matter: on a busy lock, its turn
	 * may come at any moment.
	 */

	/** The longest pause, and the pause after a failure. */
	private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/** Polling backs off once a holder has had the lock for this long. */
	private static final long LONG_HOLD_NANOS = TimeUnit.SECONDS.toNanos(2);

	/** The waiter at this place in a queue polls at the configured interval. */
	private static final int NOMINAL_PLACE = 6;

	private final Subscribers subscribers;

	private final Timeline timeline;

	private final long intervalNanos;

	private final BooleanSupplier needed;

	private final Function<Set<LockKey>, CompletionStage<Map<LockKey, Observed>>> query;

	/** The poll that is scheduled or running. */
	private final AtomicReference<@Nullable Poll> current = new AtomicReference<>();

	/** Whether an owner has begun to wait since the last query was sent. */
	private volatile boolean joined;

	/**
	 * Creates a poller that is not started yet.
	 * @param subscribers the waiting owners, and the listeners to notify
	 * @param timeline the clock of the store
	 * @param interval the usual time between two queries
	 * @param needed whether polling is needed because grants do not currently arrive as
	 * messages
	 * @param query reads the records of several locks; locks without a record are absent
	 * from the result
	 */
	GrantPoll(Subscribers subscribers, Timeline timeline, Duration interval, BooleanSupplier needed,
			Function<Set<LockKey>, CompletionStage<Map<LockKey, Observed>>> query) {
		this.subscribers = subscribers;
		this.timeline = timeline;
		this.intervalNanos = interval.toNanos();

		this.needed = needed;
		this.query = query;
	}

	/** Polls for grants as long as there are waiting owners and no messages. */
	void start() {
		startAfter(this.intervalNanos / NOMINAL_PLACE);
	}

	/** Like {@link #start}, for a new waiter: a pause that suited the others is ended. */
	void restart() {
		this.joined = true;
		Poll next = this.current.get();
		if (next != null && next.dueAt - this.timeline.nanos() > this.intervalNanos / NOMINAL_PLACE && next.claim()) {
			this.current.set(null);
		}
		start();
	}

	private void startAfter(long nanos) {
		if (!this.needed.getAsBoolean() || !this.subscribers.isAnybodyWaiting()) {
			return;
		}
		// Spreads the polls of the instances.
		long delay = nanos - ThreadLocalRandom.current().nextLong(1 + nanos / 4);
		Poll next = new Poll(this.timeline.nanos() + delay);
		if (this.current.compareAndSet(null, next)) {
			boolean begun = false;
			try {
				this.timeline.after(delay, () -> poll(next));
				begun = true;
			}
			finally {
				endUnless(begun);
			}
		}
	}

	private void poll(Poll poll) {
		if (!poll.claim()) {
			return;
		}
		boolean begun = false;
		try {
			this.joined = false;
			Set<LockKey> keys = this.subscribers.wanted();
			(keys.isEmpty() ? CompletableFuture.completedStage(Map.<LockKey, Observed>of()) : this.query.apply(keys))
				.thenApply((found) -> {
					found.forEach(this::publish);
					return found.values().stream().mapToLong(this::pauseFor).min().orElse(this.intervalNanos);
				})
				.whenComplete((pause, failure) -> {
					this.current.set(null);
					if (failure != null) {
						startAfter(Math.max(this.intervalNanos, PAUSE_NANOS));
					}
					else {
						startAfter(this.joined ? this.intervalNanos / NOMINAL_PLACE : pause);
					}
				});
			begun = true;
		}
		finally {
			endUnless(begun);
		}
	}

	/** Returns the time until a lock should be read again, in nanoseconds. */
	private long pauseFor(Observed observed) {
		// Readers and permits ahead of an owner may be granted together.
		long place = 1 + observed.lock()
			.waiters()
			.stream()
			.takeWhile((waiter) -> !this.subscribers.isWaiting(waiter.owner()))
			.filter(RecordWaiter::isExclusive)
			.count();
		long since = observed.lock().holders().stream().mapToLong(RecordHolder::since).max().orElse(observed.now());
		long held = TimeUnit.MICROSECONDS.toNanos(observed.now() - since);
		long byHolder = Math.min(this.intervalNanos, held / 4) + Math.max(0, held - LONG_HOLD_NANOS) / 8;
		long byPlace = place * (this.intervalNanos / NOMINAL_PLACE);
		return Math.min(Math.max(byHolder, byPlace), Math.max(this.intervalNanos, PAUSE_NANOS));
	}

	/** After an Error, the next denial of a waiter restarts the polling. */
	private void endUnless(boolean begun) {
		if (!begun) {
			this.current.set(null);
		}
	}

	private void publish(LockKey key, Observed observed) {
		for (RecordHolder holder : observed.lock().holders()) {
			long lease = holder.until() - observed.now();
			if (lease > 0 && this.subscribers.waitsNoLonger(holder.owner())) {
				Acquired acquired = new Acquired(holder.first(), holder.last(), observed.lock().waiting() > 0);
				Duration left = Duration.ofNanos(TimeUnit.MICROSECONDS.toNanos(lease));
				Grant grant = new Grant(key, holder.owner(), acquired, left);
				this.subscribers.publish((listener) -> listener.granted(grant));
			}
		}
	}

	/**
	 * A record that was read.
	 *
	 * @param lock the record
	 * @param now the time of the store when it was read, in microseconds
	 */
	record Observed(LockRecord lock, long now) {

	}

	/** A scheduled poll. The first thread to claim it either runs or cancels it. */
	private static final class Poll {

		private final long dueAt;

		private final AtomicBoolean claimed = new AtomicBoolean();

		Poll(long dueAt) {
			this.dueAt = dueAt;
		}

		private boolean claim() {
			return this.claimed.compareAndSet(false, true);
		}

	}

}
