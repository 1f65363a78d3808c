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
package dev.distributedlock.live;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.StaleTokenException;
import dev.distributedlock.job.Job;
import dev.distributedlock.job.JobCall;
import dev.distributedlock.live.LockEventsDescriptor.EventDescriptor;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last {@value #SIZE} lock events of this instance for the
 * {@link LockEventsEndpoint}. Recording an event allocates one small object and takes no
 * lock; its strings are created when it is read.
 */
final class LockEventRing implements LockListener {

	/** The number of events that are kept. */
	public static final int SIZE = 1000;

	private final InstantSource clock;

	private final AtomicLong newest = new AtomicLong();

	private final AtomicReferenceArray<@Nullable Entry> entries = new AtomicReferenceArray<>(SIZE);

	/**
	 * Creates an empty ring.
	 * @param clock provides the times of the events
	 */
	LockEventRing(InstantSource clock) {
		this.clock = Objects.requireNonNull(clock, "'clock' must not be null");
	}

	@Override
	public void acquired(LockLease lease, Duration waited, Origin origin) {
		add(new Entry(this.clock.instant(), "acquired", lease.name(), lease.key(), lease.token(), waited, null,
				text(origin), null));
	}

	@Override
	public void ended(LockLease lease, Duration held, Outcome outcome) {
		// A loss has its own event.
		if (outcome != Outcome.LOST) {
			add(new Entry(this.clock.instant(), "released", lease.name(), lease.key(), lease.token(), null, held,
					(outcome == Outcome.UNCONFIRMED) ? "unconfirmed" : null, null));
		}
	}

	@Override
	public void lost(LockLostEvent event) {
		add(new Entry(this.clock.instant(), "lost", event.name(), event.key(), event.token(), null, null,
				text(event.reason()), null));
	}

	@Override
	public void staleWrite(LockLease lease, StaleTokenException rejection) {
		add(new Entry(this.clock.instant(), "stale_write", lease.name(), lease.key(), lease.token(), null, null, null,
				null));
	}

	@Override
	public void notAcquired(LockRequest request, DistributedLockException failure, Duration waited) {
		// The exception itself is not kept, as its stack trace uses a lot of memory.
		LockHolder holder = (failure instanceof LockBusyException timeout) ? timeout.holder().orElse(null) : null;
		boolean skipped = holder != null
				&& (Duration.ZERO.equals(request.options().waitTime()) || JobCall.isAcquiring());
		add(new Entry(this.clock.instant(), skipped ? "skipped" : "not_acquired", request.name(), request.key(), null,
				waited, null, skipped ? "busy" : reason(failure), (holder != null) ? holder.instance() : null));
	}

	private static String text(Enum<?> constant) {
		return constant.name().toLowerCase(Locale.ROOT);
	}

	private static String reason(DistributedLockException failure) {
		if (failure instanceof LockBusyException) {
			return "timeout";
		}
		if (failure instanceof LockInterruptedException) {
			return "interrupted";
		}
		return (failure instanceof LockShutdownException) ? "shutdown" : "error";
	}

	private void add(Entry entry) {
		// The page shows jobs instead of their claims.
		if (Job.isClaim(entry.key)) {
			return;
		}
		// Nothing between these steps can fail, so each number gets its event.
		entry.number = this.newest.incrementAndGet();
		// A thread that was paused here must not replace an event that was written after
		// the ring wrapped around.
		this.entries.accumulateAndGet(slot(entry.number), entry, Entry::newer);
	}

	private static int slot(long number) {
		return (int) (number % SIZE);
	}

	/**
	 * Returns the events that follow the given sequence number, oldest first. A number
	 * that has not been assigned yet predates a restart, so all events are returned.
	 */
	LockEventsDescriptor after(long number, @Nullable String instance, LockKeyDisplay display) {
		long end = this.newest.get();
		long last = Math.max((number > end) ? 0 : number, Math.max(0, end - SIZE));
		List<EventDescriptor> events = new ArrayList<>();
		while (last < end) {
			Entry entry = this.entries.get(slot(last + 1));
			if (entry == null || entry.number <= last) {
				// Its thread is about to store it, so it belongs to the next response.
				break;
			}
			last++;
			if (entry.number == last) {
				events.add(entry.describe(display));
			}
		}
		return new LockEventsDescriptor(instance, this.clock.instant(), last, events);
	}

	private static final class Entry {

		private final Instant at;

		private final String type;

		private final String name;

		private final LockKey key;

		private final @Nullable Long token;

		private final @Nullable Duration waited;

		private final @Nullable Duration held;

		private final @Nullable String detail;

		private final @Nullable String holder;

		private long number;

		Entry(Instant at, String type, String name, LockKey key, @Nullable Long token, @Nullable Duration waited,
				@Nullable Duration held, @Nullable String detail, @Nullable String holder) {
			this.at = at;
			this.type = type;
			this.name = name;
			this.key = key;
			this.token = token;
			this.waited = waited;
			this.held = held;
			this.detail = detail;
			this.holder = holder;
		}

		static Entry newer(@Nullable Entry one, Entry other) {
			return (one == null || one.number < other.number) ? other : one;
		}

		EventDescriptor describe(LockKeyDisplay display) {
			return new EventDescriptor(this.number, this.at, this.type, this.name, display.text(this.key), this.token,
					this.waited, this.held,
					(this.holder != null) ? this.detail + ", held by " + this.holder : this.detail);
		}

	}

}
