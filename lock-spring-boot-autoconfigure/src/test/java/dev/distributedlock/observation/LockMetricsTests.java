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
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import dev.distributedlock.Deadlock;
import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener.Outcome;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.testsupport.FixedLease;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockMetrics}.
 */
@ExtendWith(OutputCaptureExtension.class)
class LockMetricsTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final LockRequest orders = LockRequest.of("orders", "alice@example.com");

	private final LockLease lease = FixedLease.of("orders", "alice@example.com", 1);

	private final MeterRegistry registry = new SimpleMeterRegistry();

	private final Set<String> declared = ConcurrentHashMap.newKeySet();

	private final LockMetrics metrics = new LockMetrics(() -> "memory", () -> this.declared);

	@Test
	void allSeriesOfDeclaredNamesStartWithZero() {
		this.declared.addAll(List.of("orders", "stock"));
		this.metrics.bindTo(this.registry);
		for (String name : this.declared) {
			assertThat(series(name)).containsExactlyInAnyOrder("attempts acquired", "attempts timeout",
					"attempts skipped", "attempts rejected", "attempts interrupted", "attempts error",
					"attempts shutdown", "acquire", "hold", "releases.unconfirmed", "active", "overdue", "waiting",
					"lost expired", "lost not_held", "lost revoked", "lost shutdown", "renewals success",
					"renewals failure", "deadlocks");
		}
		assertThat(this.registry.getMeters()).allSatisfy((meter) -> {
			assertThat(meter.measure()).allSatisfy((measured) -> assertThat(measured.getValue()).isZero());
			assertThat(meter.getId().getTag("lock.store")).isEqualTo("memory");
		});
	}

	@Test
	void grantIsTimedAndActiveUntilItsEnd() {
		this.metrics.bindTo(this.registry);
		this.metrics.acquired(this.lease, SECOND);
		assertThat(gauge("active")).isEqualTo(1);
		assertThat(seconds("acquire")).isEqualTo(1);
		this.metrics.ended(this.lease, SECOND.multipliedBy(3), Outcome.RELEASED);
		assertThat(gauge("active")).isZero();
		assertThat(seconds("hold")).isEqualTo(3);
		this.metrics.acquired(this.lease, SECOND);
		this.metrics.ended(this.lease, SECOND.multipliedBy(5), Outcome.LOST);
		assertThat(seconds("hold")).isEqualTo(8);
		assertThat(count("releases.unconfirmed")).isZero();
		this.metrics.acquired(this.lease, SECOND);
		this.metrics.ended(this.lease, SECOND, Outcome.UNCONFIRMED);
		assertThat(count("releases.unconfirmed")).isOne();
		assertThat(count("attempts", "outcome", "acquired")).isEqualTo(3);
	}

	@Test
	void failureIsCountedByItsKind() {
		this.metrics.bindTo(this.registry);
		fail(new LockBusyException("busy"), 1);
		fail(new LockInterruptedException("interrupted"), 2);
		fail(new LockStoreException("gone", null, true), 4);
		fail(new LockDeadlockException("circle"), 8);
		fail(new LockShutdownException("closed"), 16);
		assertThat(count("attempts", "outcome", "timeout")).isEqualTo(1);
		assertThat(count("attempts", "outcome", "interrupted")).isEqualTo(2);
		assertThat(count("attempts", "outcome", "error")).isEqualTo(12);
		assertThat(count("attempts", "outcome", "shutdown")).isEqualTo(16);
		assertThat(seconds("acquire")).isZero();
	}

	@Test
	void claimHasNoSeriesButItsStoreFailuresCountForItsJob() {
		this.metrics.bindTo(this.registry);
		LockKey key = LockKey.of("orders", "@ScheduledLock", "standby");
		LockRequest request = new LockRequest("orders.claim", key, LockOptions.NONE).waitTime(Duration.ZERO);
		LockLease claim = new FixedLease("orders.claim", key, 1);
		this.metrics.waitStarted(request);
		this.metrics.waitEnded(request);
		this.metrics.notAcquired(request, new LockBusyException("busy"), SECOND);
		this.metrics.notAcquired(request, new LockStoreException("gone", null, true), SECOND);
		this.metrics.acquired(claim, SECOND);
		this.metrics.renewed(claim);
		this.metrics.renewalFailed(claim, new IllegalStateException());
		this.metrics.lost(new LockLostEvent("orders.claim", key, 1, LockLostEvent.Reason.EXPIRED));
		this.metrics.ended(claim, SECOND, Outcome.UNCONFIRMED);
		assertThat(series("orders.claim")).isEmpty();
		assertThat(List.of(count("attempts", "outcome", "skipped"), count("attempts", "outcome", "error"),
				count("renewals", "outcome", "failure"), count("releases.unconfirmed")))
			.containsOnly(1.0);
		assertThat(List.of(count("attempts", "outcome", "acquired"), count("lost", "reason", "expired"),
				seconds("acquire"), seconds("hold"), gauge("active"), gauge("waiting")))
			.containsOnly(0.0);
	}

	@Test
	void lockWithOnlyTheNameOrOnlyTheKeyOfAClaimKeepsItsSeries() {
		this.metrics.bindTo(this.registry);
		this.metrics.acquired(FixedLease.of("orders.claim", 42, 1), SECOND);
		this.metrics.acquired(new FixedLease("orders", LockKey.of("orders", "@ScheduledLock", 42), 1), SECOND);
		assertThat(this.registry.get("distributed.lock.active").gauges()).hasSize(2).allMatch((it) -> it.value() == 1);
	}

	@Test
	void waitersAreCountedWhileTheyWait() {
		this.metrics.bindTo(this.registry);
		this.metrics.waitStarted(this.orders);
		this.metrics.waitStarted(this.orders);
		assertThat(gauge("waiting")).isEqualTo(2);
		this.metrics.waitEnded(this.orders);
		assertThat(gauge("waiting")).isEqualTo(1);
	}

	@Test
	void lossesRenewalsAndDeadlocksAreCounted() {
		this.metrics.bindTo(this.registry);
		this.metrics.renewed(this.lease);
		this.metrics.renewed(this.lease);
		this.metrics.renewalFailed(this.lease, new IllegalStateException());
		this.metrics.lost(new LockLostEvent("orders", this.orders.key(), 1, LockLostEvent.Reason.NOT_HELD));
		this.metrics.deadlocked(this.orders);
		assertThat(count("renewals", "outcome", "success")).isEqualTo(2);
		assertThat(count("renewals", "outcome", "failure")).isEqualTo(1);
		assertThat(count("lost", "reason", "not_held")).isEqualTo(1);
		assertThat(this.registry.get("distributed.lock.deadlocks").counter().count()).isEqualTo(1);
		assertThat(count("lost", "reason", "expired")).isZero();
	}

	@Test
	void deadlockIsCountedOnceAndNamesItsLocksAndInstancesInALimitedNumberOfSeries() {
		this.metrics.bindTo(this.registry);
		for (int i = 0; i < LockMetrics.MAX_NAMES + 10; i++) {
			this.metrics.deadlocked(this.orders,
					new Deadlock(Duration.ZERO, List.of(new Deadlock.Member("orders", "sha256/01", "shop-a"),
							new Deadlock.Member("stock", "sha256/02", "pod-" + i))));
		}
		assertThat(this.registry.get("distributed.lock.deadlocks").counter().count()).isEqualTo(1010);
		assertThat(members("orders", "shop-a")).isEqualTo(1010);
		assertThat(members("stock", "pod-0")).isOne();
		assertThat(members("other", "other")).isEqualTo(11);
	}

	private double members(String name, String holder) {
		return this.registry.get("distributed.lock.deadlock.members")
			.tags("lock.name", name, "holder", holder)
			.counter()
			.count();
	}

	@Test
	void gaugesIncludeStateFromBeforeBinding() {
		this.metrics.waitStarted(this.orders);
		this.metrics.acquired(this.lease, SECOND);
		this.metrics.bindTo(this.registry);
		assertThat(gauge("waiting")).isEqualTo(1);
		assertThat(gauge("active")).isEqualTo(1);
	}

	@Test
	void registryThatIsBoundTwiceRecordsOnce() {
		this.metrics.bindTo(this.registry);
		this.metrics.acquired(this.lease, SECOND);
		this.metrics.bindTo(this.registry);
		this.metrics.acquired(this.lease, SECOND);
		assertThat(seconds("acquire")).isEqualTo(2);
	}

	@Test
	void everyBoundRegistryIsServed() {
		MeterRegistry second = new SimpleMeterRegistry();
		this.metrics.bindTo(this.registry);
		this.metrics.acquired(this.lease, SECOND);
		this.metrics.bindTo(second);
		this.metrics.acquired(this.lease, SECOND);
		assertThat(seconds("acquire")).isEqualTo(2);
		assertThat(second.get("distributed.lock.active").gauge().value()).isEqualTo(2);
	}

	@Test
	void namesBeyondTheLimitShareOneSeriesAndWarnOnce(CapturedOutput output) {
		this.metrics.bindTo(this.registry);
		for (int i = 0; i < LockMetrics.MAX_NAMES + 50; i++) {
			this.metrics.waitStarted(LockRequest.of("name-" + i));
		}
		Set<String> names = ConcurrentHashMap.newKeySet();
		this.registry.getMeters().forEach((meter) -> names.add(String.valueOf(meter.getId().getTag("lock.name"))));
		assertThat(names).hasSize(LockMetrics.MAX_NAMES + 1).contains("name-0", "name-999", LockMetrics.OVERFLOW_NAME);
		assertThat(this.registry.get("distributed.lock.waiting").tag("lock.name", "other").gauge().value())
			.isEqualTo(50);
		assertThat(output).containsOnlyOnce("LockRequest.of(\"orders\", id)");
	}

	@Test
	void metersAreLookedUpOnceAndNotForEachEvent() {
		AtomicInteger lookups = new AtomicInteger();
		this.registry.config().meterFilter(new MeterFilter() {

			@Override
			public Meter.Id map(Meter.Id id) {
				lookups.incrementAndGet();
				return id;
			}

		});
		this.metrics.bindTo(this.registry);
		this.metrics.acquired(this.lease, SECOND);
		this.metrics.ended(this.lease, SECOND, Outcome.RELEASED);
		assertThat(lookups.getAndSet(0)).isPositive();
		for (int i = 0; i < 1000; i++) {
			this.metrics.acquired(this.lease, SECOND);
			this.metrics.ended(this.lease, SECOND, Outcome.LOST);
			fail(new LockBusyException("busy"), 1);
			this.metrics.renewed(this.lease);
		}
		assertThat(lookups).hasValue(0);
		assertThat(count("renewals", "outcome", "success")).isEqualTo(1000);
	}

	@Test
	void noTagOrNameContainsTheKey() {
		this.metrics.bindTo(this.registry);
		List<Consumer<LockMetrics>> events = List.of((it) -> it.waitStarted(this.orders),
				(it) -> it.waitEnded(this.orders), (it) -> it.acquired(this.lease, SECOND),
				(it) -> it.notAcquired(this.orders, new LockBusyException("busy"), SECOND),
				(it) -> it.renewed(this.lease), (it) -> it.renewalFailed(this.lease, new IllegalStateException()),
				(it) -> it.lost(new LockLostEvent("orders", this.orders.key(), 1, LockLostEvent.Reason.EXPIRED)),
				(it) -> it.ended(this.lease, SECOND, Outcome.UNCONFIRMED));
		events.forEach((event) -> event.accept(this.metrics));
		assertThat(this.registry.getMeters()).isNotEmpty()
			.allSatisfy((meter) -> assertThat(meter.getId().toString()).contains("orders").doesNotContain("alice"));
	}

	private void fail(DistributedLockException failure, int times) {
		for (int i = 0; i < times; i++) {
			this.metrics.notAcquired(this.orders, failure, SECOND);
		}
	}

	private List<String> series(String name) {
		return this.registry.getMeters()
			.stream()
			.map(Meter::getId)
			.filter((id) -> name.equals(id.getTag("lock.name")))
			.map((id) -> id.getName().substring("distributed.lock.".length()) + id.getTags()
				.stream()
				.filter((tag) -> !tag.getKey().startsWith("lock."))
				.map(Tag::getValue)
				.reduce("", (left, right) -> left + " " + right))
			.toList();
	}

	private double gauge(String name) {
		return this.registry.get("distributed.lock." + name).tag("lock.name", "orders").gauge().value();
	}

	private double seconds(String name) {
		return this.registry.get("distributed.lock." + name)
			.tags("lock.name", "orders")
			.timer()
			.totalTime(TimeUnit.SECONDS);
	}

	private double count(String name, String... tags) {
		return this.registry.get("distributed.lock." + name).tags("lock.name", "orders").tags(tags).counter().count();
	}

}
