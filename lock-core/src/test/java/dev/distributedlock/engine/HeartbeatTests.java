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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.Ticker;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests that an Error at any step of a call affects only that call, because the next
 * heartbeat finds what it has left behind.
 */
class HeartbeatTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42)
		.waitTime(Duration.ofMillis(50))
		.leaseTime(Duration.ofSeconds(30));

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	// Counts down on each reading of the clock, which most steps read once.
	private final AtomicInteger stepsToTheError = new AtomicInteger(-1);

	private final Ticker ticker = () -> {
		if (this.stepsToTheError.getAndUpdate((left) -> Math.max(-1, left - 1)) == 0) {
			throw new OutOfMemoryError("planned by test");
		}
		return this.time.nanos();
	};

	private final InMemoryLockStore memory = this.registries.store;

	private DefaultLockRegistry registry() {
		return registry(this.memory);
	}

	private DefaultLockRegistry registry(LockStore store) {
		return this.registries.create(store,
				(builder) -> builder.ticker(this.time.with(this.ticker)).commandTimeout(Duration.ofMillis(100)));
	}

	// A lease counts as closed before its lock is notified, and a heartbeat may be in
	// progress.
	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void holderThatIsClosingItsLeaseHasNotEnded(CapturedOutput output) {
		DefaultLockRegistry registry = registry();
		DefaultLockLease lease = (DefaultLockLease) registry.acquire(ORDER);
		CriticalSection section = lease.section();
		this.stepsToTheError.set(0);
		assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(lease::close);
		section.grant.dueAt = this.time.nanos();
		section.lock.dispatch((now, effects) -> section.renewer.collect(new ArrayList<>(), false, now, effects));
		this.time.advance(Duration.ofSeconds(1));
		assertThat(output).doesNotContain("has ended without");
	}

	@Test
	void leaseWhoseCloseFailedIsReleasedWithinASecond() {
		DefaultLockRegistry registry = registry();
		LockLease lease = registry.acquire(ORDER);
		this.stepsToTheError.set(0);
		assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(lease::close);
		assertThat(registry.held()).hasSize(1);
		this.time.advance(Duration.ofSeconds(1));
		assertNothingIsLeft(registry);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void errorAtAnyStepCostsItsCallOnly(boolean waited) {
		int errors = 0;
		for (int step = 0; step < 40; step++) {
			DefaultLockRegistry registry = registry();
			this.stepsToTheError.set(-1);
			List<CompletableFuture<LockLease>> waiters = new ArrayList<>();
			this.stepsToTheError.set(step);
			try (LockLease lease = registry.acquire(ORDER)) {
				if (waited) {
					// Not on this thread, which would re-enter the lock.
					CompletableFuture
						.runAsync(() -> waiters
							.add(registry.acquireAsync(ORDER.waitTime(Duration.ofSeconds(3))).toCompletableFuture()))
						.handle((done, failure) -> done)
						.join();
				}
			}
			catch (OutOfMemoryError | DistributedLockException ex) {
				errors++;
			}
			this.stepsToTheError.set(-1);
			this.time.advance(Duration.ofMillis(3_100));
			for (CompletableFuture<LockLease> waiter : waiters) {
				assertThat(waiter.handle((lease, failure) -> true)).as("within the budget, step %d", step)
					.succeedsWithin(Duration.ofSeconds(20));
			}
			this.time.advance(Duration.ofSeconds(12));
			for (CompletableFuture<LockLease> waiter : waiters) {
				assertThat(waiter.handle((lease, failure) -> lease)).as("step %d", step)
					.succeedsWithin(Duration.ofSeconds(20))
					.satisfies((lease) -> {
						if (lease != null) {
							lease.close();
						}
					});
			}
			// A response that could not be processed is abandoned after a minute.
			this.time.advance(Duration.ofSeconds(62));
			int at = step;
			assertThatNoException().as("step %d", at).isThrownBy(() -> assertNothingIsLeft(registry));
			registry.close();
		}
		assertThat(errors).isBetween(3, 39);
	}

	/** A log store does not count an outage toward the lease. */
	@Test
	void releaseWithoutAResponseIsDroppedTenMinutesAfterItsLease() {
		DefaultLockRegistry registry = registry(new DelegatingLockStore(this.memory) {

			@Override
			public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
				return new CompletableFuture<>();
			}

		});
		registry.acquire(ORDER).close();
		this.time.advance(Duration.ofMinutes(10));
		assertThat(Diagnostics.of(registry).pendingReleases()).isOne();
		this.time.advance(Duration.ofMinutes(2));
		assertThat(Diagnostics.of(registry).pendingReleases()).isZero();
	}

	@Test
	void closeEndsAlthoughAnErrorPreventedTheDeliveryOfItsOutcome() {
		FaultyStore line = new FaultyStore(this.memory);
		for (int step = 0; step < 3; step++) {
			// After a failure, a registry reads the clock more often.
			DefaultLockRegistry registry = registry(line);
			LockLease lease = registry.acquire(ORDER);
			this.memory.clear();
			line.next(Operation.RELEASE, Fault.REPLY_HELD_BACK);
			CompletableFuture<Void> closed = lease.closeAsync().toCompletableFuture();
			this.stepsToTheError.set(step);
			line.deliver();
			Awaitility.dontCatchUncaughtExceptions().await("the Error").until(() -> this.stepsToTheError.get() < 0);
			this.time.advance(Duration.ofMillis(1_200));
			assertThat(closed.handle((done, failure) -> true)).as("step %d", step)
				.succeedsWithin(Duration.ofSeconds(20));
			registry.close();
		}
	}

	private void assertNothingIsLeft(DefaultLockRegistry registry) {
		assertThat(registry.held()).isEmpty();
		assertThat(registry.waiting()).isEmpty();
		assertThat(this.memory.holder(ORDER.key()).toCompletableFuture().join()).isEmpty();
		registry.acquire(ORDER).close();
		assertThat(Diagnostics.of(registry).lines()).as("lines").isZero();
		this.time.advance(Duration.ofSeconds(2));
		assertThat(this.time.plannedTasks()).as("timers").isLessThanOrEqualTo(1);
	}

}
