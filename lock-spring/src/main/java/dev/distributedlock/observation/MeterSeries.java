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
package dev.distributedlock.observation;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.distributedlock.LockLostEvent;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;

/**
 * All meters of one lock name. They are registered on creation, because an alert misses
 * the event with which a series first appears. Outcomes are tags of counters only: a
 * timer costs three series for each tag value, and one more for each bucket. Recording
 * allocates nothing.
 */
final class MeterSeries {

	private final Attempts attempts;

	private final Timer hold;

	private final Counter unconfirmed;

	private final Map<LockLostEvent.Reason, Counter> lost;

	private final Counter renewed;

	private final Counter renewalFailed;

	private final Counter deadlocks;

	private final LongAdder active = new LongAdder();

	private final LongAdder waiting = new LongAdder();

	MeterSeries(MeterRegistry registry, String name, String store, Supplier<Number> overdue) {
		Tags tags = Tags.of("lock.name", name, "lock.store", store);
		this.attempts = new Attempts(registry, name, store);
		this.hold = Timer.builder("distributed.lock.hold")
			.description("Time for which a lock was held")
			.tags(tags)
			.register(registry);
		this.unconfirmed = Counter.builder("distributed.lock.releases.unconfirmed")
			.description("Releases that the store did not confirm")
			.tags(tags)
			.register(registry);
		this.lost = each(LockLostEvent.Reason.class,
				(reason) -> Counter.builder("distributed.lock.lost")
					.description("Locks lost while they were held")
					.tags(tags.and("reason", lowerCase(reason)))
					.register(registry));
		this.renewed = renewals(registry, tags.and("outcome", "success"));
		this.renewalFailed = renewals(registry, tags.and("outcome", "failure"));
		this.deadlocks = Counter.builder("distributed.lock.deadlocks")
			.description("Callers that waited for each other's locks")
			.tags(tags)
			.register(registry);
		gauge(registry, "distributed.lock.active", "Locks currently held", this.active, tags);
		gauge(registry, "distributed.lock.waiting", "Acquisitions currently waiting", this.waiting, tags);
		Gauge.builder("distributed.lock.overdue", overdue)
			.description("Locks currently held for too long")
			.tags(tags)
			.register(registry);
	}

	LongAdder active() {
		return this.active;
	}

	LongAdder waiting() {
		return this.waiting;
	}

	Attempts attempts() {
		return this.attempts;
	}

	void hold(Duration held) {
		this.hold.record(held);
	}

	void releaseUnconfirmed() {
		this.unconfirmed.increment();
	}

	void lost(LockLostEvent.Reason reason) {
		of(this.lost, reason).increment();
	}

	void renewal(boolean success) {
		(success ? this.renewed : this.renewalFailed).increment();
	}

	void deadlocked() {
		this.deadlocks.increment();
	}

	private static <E extends Enum<E>, M> M of(Map<E, M> meters, E value) {
		return Objects.requireNonNull(meters.get(value));
	}

	private static <E extends Enum<E>, M> Map<E, M> each(Class<E> type, Function<E, M> meter) {
		Map<E, M> meters = new EnumMap<>(type);
		for (E value : type.getEnumConstants()) {
			meters.put(value, meter.apply(value));
		}
		return meters;
	}

	private static Counter renewals(MeterRegistry registry, Tags tags) {
		return Counter.builder("distributed.lock.renewals")
			.description("Lease renewal attempts")
			.tags(tags)
			.register(registry);
	}

	private static void gauge(MeterRegistry registry, String name, String description, LongAdder value, Tags tags) {
		Gauge.builder(name, value, LongAdder::doubleValue).description(description).tags(tags).register(registry);
	}

	private static String lowerCase(Enum<?> value) {
		return value.name().toLowerCase(Locale.ROOT);
	}

	/**
	 * The meters of acquisitions. A transaction-scoped lock has no others, because they
	 * would show a zero that is not true.
	 */
	static final class Attempts {

		private final Map<AcquireOutcome, Counter> outcomes;

		private final Timer acquire;

		Attempts(MeterRegistry registry, String name, String store) {
			Tags tags = Tags.of("lock.name", name, "lock.store", store);
			this.outcomes = each(AcquireOutcome.class,
					(outcome) -> Counter.builder("distributed.lock.attempts")
						.description("Attempts to acquire a lock")
						.tags(tags.and("outcome", lowerCase(outcome)))
						.register(registry));
			this.acquire = Timer.builder("distributed.lock.acquire")
				.description("Time until a lock was acquired")
				.tags(tags)
				.register(registry);
		}

		void record(AcquireOutcome outcome, Duration waited) {
			of(this.outcomes, outcome).increment();
			if (outcome == AcquireOutcome.ACQUIRED) {
				this.acquire.record(waited);
			}
		}

	}

}
