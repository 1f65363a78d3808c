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
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StoredLock;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the log messages about locks: their text, level and frequency.
 */
@ExtendWith(OutputCaptureExtension.class)
class LoggingListenerTests {

	private static final String LOGGER = "dev.distributedlock.locks";

	private static final LockRequest ORDER = LockRequest.of("orders", 42)
		.leaseTime(Duration.ofSeconds(30))
		.waitTime(Duration.ofSeconds(5));

	private final LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final FaultyStore line = this.registries.line;

	private final DefaultLockRegistry registry = this.registries
		.create((builder) -> builder.instance("here").commandTimeout(Duration.ofSeconds(2)));

	@BeforeEach
	@AfterEach
	void usualLevel() {
		this.logging.setLogLevel(LOGGER, null);
	}

	@Test
	void acquireAndReleaseAreLoggedAtDebug(CapturedOutput output) {
		this.logging.setLogLevel(LOGGER, LogLevel.DEBUG);
		LockLease lease = this.registry.acquire(ORDER);
		this.time.advance(Duration.ofNanos(1_234_567_891));
		lease.close();
		assertThat(output).containsPattern("DEBUG .*" + LOGGER)
			.contains("Acquired lock 'orders' (key sha256/8a5f217d) after 0s",
					"Released lock 'orders' (key sha256/8a5f217d) after 1.234s, with token " + lease.token());
	}

	@Test
	void contentionIsLoggedAtTrace(CapturedOutput output) {
		this.logging.setLogLevel(LOGGER, LogLevel.TRACE);
		try (LockLease lease = this.registry.acquire(ORDER)) {
			// Its wait ends by the clock of the test. A thread would wait in real time.
			CompletionStage<LockLease> waiting = this.registry.acquireAsync(ORDER);
			this.time.advance(Duration.ofSeconds(5));
			assertThat(waiting).failsWithin(60, TimeUnit.SECONDS);
			assertThat(lease.isValid()).isTrue();
		}
		assertThat(output).containsPattern("TRACE .*" + LOGGER)
			.contains("Waiting for lock 'orders' (key sha256/8a5f217d) (exclusive)");
		assertThat(output)
			.contains("not acquired within 5s (faulty, held by this instance for 5s). The holder is here (thread "
					+ Thread.currentThread().getName() + ")");
	}

	@Test
	void ordinaryCallsLogNothing(CapturedOutput output) {
		this.registry.acquire(ORDER).close();
		assertThat(output).isEmpty();
	}

	@Test
	void timeoutNamesTheHolderOfThisInstance() {
		LockLease lease = this.registry.acquire(ORDER);
		this.time.advance(Duration.ofMillis(300));
		CompletableFuture<Void> other = CompletableFuture
			.runAsync(() -> assertThatExceptionOfType(LockBusyException.class)
				.isThrownBy(() -> this.registry.acquire(ORDER.waitTime(Duration.ZERO)))
				.withMessageEndingWith("held by this instance for 0.3s)")
				.withStackTraceContaining("The holder is here (thread main)")
				.satisfies((failure) -> assertThat(failure.holder()).hasValueSatisfying((holder) -> {
					assertThat(holder.token()).isEqualTo(lease.token());
					assertThat(holder.instance()).isEqualTo("here");
				})));
		assertThat(other).succeedsWithin(10, TimeUnit.SECONDS);
		lease.close();
	}

	@Test
	void storeAndRenewalFailuresAreLoggedWhenTheyBeginAndEnd(CapturedOutput output) {
		LockLease lease = this.registry.acquire(ORDER);
		this.line.always(Operation.RENEW, Fault.REQUEST_LOST);
		this.time.advance(Duration.ofSeconds(25));
		this.line.heal();
		this.time.advance(Duration.ofSeconds(20));
		assertThat(lease.isValid()).isTrue();
		lease.close();
		assertThat(output).containsOnlyOnce("The store 'faulty' is failing: no answer")
			.containsOnlyOnce("lock 'orders' (key sha256/8a5f217d) failed; its lease is valid for another 19.698s")
			.containsOnlyOnce("The store 'faulty' works again after")
			.containsOnlyOnce("Lock 'orders' (key sha256/8a5f217d) is renewed again");
	}

	@Test
	void intermittentlyFailingStoreDoesNotFloodTheLog(CapturedOutput output) {
		for (int i = 0; i < 50; i++) {
			this.line.next(Operation.RELEASE, Fault.REPLY_LOST);
			this.registry.acquire(LockRequest.of("orders", i)).close();
			this.time.advance(Duration.ofMillis(100));
		}
		assertThat(output).containsOnlyOnce("is failing").doesNotContain("works again");
	}

	@Test
	void successfulReleaseDoesNotEndAnOutageOfAcquisitions(CapturedOutput output) {
		this.line.always(Operation.ACQUIRE, Fault.REFUSED);
		for (int i = 0; i < 50; i++) {
			assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> this.registry.acquire(ORDER));
			this.time.advance(Duration.ofSeconds(4));
		}
		assertThat(this.line.count(Operation.RELEASE)).isGreaterThan(50);
		assertThat(output).containsOnlyOnce("is failing").doesNotContain("works again");
		this.line.heal();
		this.registry.acquire(ORDER).close();
		this.time.advance(Duration.ZERO);
		assertThat(output).containsOnlyOnce("The store 'faulty' works again after 50 failed commands within 3m16s");
	}

	@Test
	void successfulAcquisitionDoesNotEndAnOutageOfRenewals(CapturedOutput output) {
		LockLease lease = this.registry.acquire(ORDER);
		this.line.always(Operation.RENEW, Fault.REQUEST_LOST);
		for (int i = 0; i < 25; i++) {
			this.time.advance(Duration.ofSeconds(1));
			this.registry.acquire(LockRequest.of("orders", i)).close();
		}
		assertThat(output).containsOnlyOnce("is failing").doesNotContain("works again");
		this.line.heal();
		this.time.advance(Duration.ofSeconds(20));
		lease.close();
		assertThat(output).containsOnlyOnce("works again");
	}

	@Test
	void denialDoesNotEndAnOutageOfAcquisitions(CapturedOutput output) {
		LockLease lease = this.registry.acquire(ORDER);
		DefaultLockRegistry other = this.registries.create((builder) -> builder);
		this.line.always(Operation.PROBE, Fault.REFUSED);
		this.line.next(Operation.ACQUIRE, Fault.REFUSED);
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> other.acquire(ORDER));
		for (int i = 0; i < 30; i++) {
			this.time.advance(Duration.ofSeconds(4));
			assertThat(other.tryAcquire(ORDER.waitTime(Duration.ZERO))).isEmpty();
		}
		assertThat(output).containsOnlyOnce("is failing").doesNotContain("works again");
		lease.close();
	}

	@Test
	void probeDetectsTheRecoveryOfAnIdleStore(CapturedOutput output) {
		this.line.always(Operation.PROBE, Fault.REFUSED);
		this.line.next(Operation.ACQUIRE, Fault.REFUSED);
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> this.registry.acquire(ORDER));
		this.time.advance(Duration.ofMinutes(10));
		assertThat(output).containsOnlyOnce("is failing").doesNotContain("works again");
		this.line.heal();
		this.time.advance(Duration.ofMinutes(1));
		assertThat(output).containsOnlyOnce("The store 'faulty' works again after 1 failed command")
			.doesNotContain("1 failed commands");
		long probes = this.line.count(Operation.PROBE);
		this.time.advance(Duration.ofMinutes(10));
		assertThat(this.line.count(Operation.PROBE)).isEqualTo(probes);
	}

	@Test
	void closedRegistryProbesNothing(CapturedOutput output) {
		this.line.always(Operation.PROBE, Fault.REFUSED);
		this.line.next(Operation.ACQUIRE, Fault.REFUSED);
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> this.registry.acquire(ORDER));
		this.time.advance(Duration.ofSeconds(10));
		this.registry.close();
		this.time.advance(Duration.ofMinutes(10));
		assertThat(this.line.count(Operation.PROBE)).isZero();
		assertThat(output).doesNotContain("works again");
	}

	@Test
	void failureToListLocksIsNotAnOutage(CapturedOutput output) {
		LockStore large = new DelegatingLockStore(new InMemoryLockStore(this.time)) {

			@Override
			public CompletionStage<List<StoredLock>> list(@Nullable LockKey within, int limit) {
				return CompletableFuture.failedStage(new LockStoreException("too much data", null, true));
			}

		};
		DefaultLockRegistry other = this.registries.create(large, (builder) -> builder);
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> other.stored(null, 10))
			.withMessage("too much data");
		assertThat(output).doesNotContain("is failing");
	}

	@Test
	void lossIsLoggedWithReasonThreadAndTime(CapturedOutput output) {
		LockLease lease = this.registry.acquire(ORDER.renew(false));
		this.time.advance(Duration.ofSeconds(31));
		assertThat(output).containsOnlyOnce("was lost")
			.containsPattern("WARN .*" + LOGGER)
			.contains("Lock 'orders' (key sha256/8a5f217d) was lost after 29.698s: its lease of 30s",
					"Its token is " + lease.token(), "acquired by thread " + Thread.currentThread().getName());
		this.time.advance(Duration.ofSeconds(60));
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close)
			.withMessageContaining("was lost after 29.698s");
	}

}
