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
package dev.distributedlock.store.record;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import dev.distributedlock.LockKey;
import dev.distributedlock.internal.Internal;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.Timeline;

/**
 * Polls for grants when the store cannot send messages between instances. One query at a
 * time covers all locks that this instance waits for.
 */
@Internal
public final class GrantPoll {

	/** The pause after a failure. */
	private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private final Subscribers subscribers;

	private final Timeline timeline;

	private final long intervalNanos;

	private final double growth;

	private final BooleanSupplier needed;

	private final Function<Set<LockKey>, CompletionStage<Map<LockKey, Observed>>> query;

	private final AtomicBoolean scheduled = new AtomicBoolean();

	private volatile long nextNanos;

	/**
	 * Creates a poller that is not started yet.
	 * @param subscribers the waiting owners, and the listeners to notify
	 * @param timeline the clock of the store
	 * @param interval the time between two queries
	 * @param growth the factor by which the interval grows from query to query until an
	 * owner retries its attempt, which each does about once a second; 1 for a constant
	 * interval
	 * @param needed whether polling is needed because grants do not currently arrive as
	 * messages
	 * @param query reads the records of several locks; locks without a record are absent
	 * from the result
	 */
	public GrantPoll(Subscribers subscribers, Timeline timeline, Duration interval, double growth,
			BooleanSupplier needed, Function<Set<LockKey>, CompletionStage<Map<LockKey, Observed>>> query) {
		this.subscribers = subscribers;
		this.timeline = timeline;
		this.intervalNanos = interval.toNanos();
		this.growth = growth;
		this.needed = needed;
		this.query = query;
	}

	/** Polls for grants as long as there are waiting owners and no messages. */
	public void start() {
		startAfter(this.intervalNanos);
	}

	private void startAfter(long nanos) {
		this.nextNanos = nanos;
		if (this.needed.getAsBoolean() && this.subscribers.isAnybodyWaiting()
				&& this.scheduled.compareAndSet(false, true)) {
			boolean begun = false;
			try {
				// Spreads the polls of the instances.
				long jitter = ThreadLocalRandom.current().nextLong(1 + nanos / 4);
				this.timeline.after(nanos - jitter, this::poll);
				begun = true;
			}
			finally {
				endUnless(begun);
			}
		}
	}

	private void poll() {
		boolean begun = false;
		try {
			long sentAt = this.timeline.nanos();
			Set<LockKey> keys = this.subscribers.wanted();
			(keys.isEmpty() ? CompletableFuture.completedStage(Map.<LockKey, Observed>of()) : this.query.apply(keys))
				.thenAccept((found) -> found.forEach((key, lock) -> publish(key, lock, sentAt)))
				.whenComplete((notified, failure) -> {
					this.scheduled.set(false);
					startAfter((failure != null) ? Math.max(this.intervalNanos, PAUSE_NANOS)
							: (long) (this.nextNanos * this.growth));
				});
			begun = true;
		}
		finally {
			endUnless(begun);
		}
	}

	/** After an Error, the next denial of a waiter restarts the polling. */
	private void endUnless(boolean begun) {
		if (!begun) {
			this.scheduled.set(false);
		}
	}

	private void publish(LockKey key, Observed observed, long sentAt) {
		for (RecordHolder holder : observed.lock().holders()) {
			long lease = holder.until() - observed.now();
			if (lease > 0 && this.subscribers.waitsNoLonger(holder.owner())) {
				Acquired acquired = new Acquired(holder.first(), holder.last(), observed.lock().waiting() > 0);
				Duration left = Duration.ofNanos(TimeUnit.MICROSECONDS.toNanos(lease));
				// The grant was valid when the store responded, so its lease counts from
				// when the query was sent.
				this.subscribers.granted(key, holder.owner(), acquired, left, sentAt);
			}
		}
	}

	/**
	 * A record that was read.
	 *
	 * @param lock the record
	 * @param now the time of the store when it was read, in microseconds
	 */
	public record Observed(LockRecord lock, long now) {
	}

}
