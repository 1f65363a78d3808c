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
package dev.distributedlock;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.internal.call.LockSequence;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for acquiring several locks together, in code and by annotation: one order, one
 * deadline, all or none.
 */
class AcquireAllTests {

	private static final LockRequest A = LockRequest.of("a");

	private static final LockRequest B = LockRequest.of("b");

	private static final LockRequest C = LockRequest.of("c");

	private static final Duration LONG = Duration.ofMinutes(1);

	// The configured wait time of this name is long, but must not extend a deadline.
	private final DefaultLockRegistry locks = DefaultLockRegistry.builder(new InMemoryLockStore())
		.settings(new LockSettings(LockOptions.builder().waitTime(LONG).build(),
				Map.of("c", LockOptions.builder().waitTime(LONG).build())))
		.build();

	@AfterEach
	void nothingIsLeft() {
		assertThat(this.locks.held()).isEmpty();
		assertThat(this.locks.waiting()).isEmpty();
		assertThat(LockContext.leases()).isEmpty();
		this.locks.close();
	}

	@Test
	void locksAreAcquiredInOneOrderEachOnce() {
		try (LockLeases held = this.locks.acquireAll(List.of(C, A, B, A))) {
			assertThat(held.all()).extracting(LockLease::key).containsExactly(A.key(), B.key(), C.key());
			assertThat(held.areValid()).isTrue();
			assertThat(this.locks.held()).hasSize(3);
			try (LockLease nested = this.locks.acquire(B)) {
				assertThat(nested.token()).isEqualTo(held.all().get(1).token());
			}
		}
	}

	@Test
	void busyLockLeavesNothingLocked() {
		try (LockLease other = byOthers(B)) {
			List<LockRequest> wanted = List.of(A, B.waitTime(Duration.ZERO));
			assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> this.locks.acquireAll(wanted));
			assertThat(this.locks.acquireAllAsync(wanted)).failsWithin(LONG)
				.withThrowableThat()
				.withCauseInstanceOf(LockBusyException.class);
			Awaitility.await("the others").until(() -> this.locks.held().size() == 1);
			assertThat(other.isValid()).isTrue();
		}
	}

	@Test
	void leaseClosedByAListenerLeavesNothingLocked() {
		DefaultLockRegistry closing = DefaultLockRegistry.builder(new InMemoryLockStore()).listener(new LockListener() {

			@Override
			public void acquired(LockLease lease, Duration waited) {
				if (lease.name().equals("b")) {
					lease.close();
				}
			}

		}).build();
		List<LockRequest> wanted = List.of(A.waitTime(Duration.ofMillis(20)), B.waitTime(Duration.ofMillis(20)));
		assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> closing.acquireAll(wanted));
		assertThat(closing.held()).isEmpty();
		closing.close();
	}

	/** A registry of the application may be in Kotlin. */
	@Test
	void undeclaredExceptionLeavesNothingLocked() {
		LockRegistry failing = new FailingForB(this.locks);
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> failing.acquireAll(List.of(A, B)));
		assertThat(this.locks.held()).isEmpty();
		assertThat(failing.acquireAllAsync(List.of(A, B))).failsWithin(LONG)
			.withThrowableThat()
			.withCauseInstanceOf(IOException.class);
	}

	@Test
	void waitLimitAppliesRegardlessOfConfiguration() {
		try (LockLease other = byOthers(C)) {
			assertThatExceptionOfType(LockBusyException.class)
				.isThrownBy(() -> this.locks.acquire(C, Duration.ofMillis(20)));
			assertThat(this.locks.acquireAsync(C, Duration.ofMillis(20))).failsWithin(LONG.dividedBy(2));
			assertThat(other.isValid()).isTrue();
		}
	}

	@Test
	void callWithTooManyLocksIsRejectedBeforeItAcquiresAny() {
		List<LockRequest> requests = IntStream.rangeClosed(0, 100).mapToObj((i) -> LockRequest.of("stock", i)).toList();
		assertThatExceptionOfType(InvalidLockKeyException.class).isThrownBy(() -> this.locks.acquireAll(requests))
			.withMessageContaining("101")
			.withMessageContaining("distributed-lock.locks.stock.max-keys");
		this.locks.acquireAll(requests.subList(1, 101)).close();
	}

	@ParameterizedTest
	@CsvSource({ "0, 6", "5, 12" })
	void slowStoreDoesNotKeepTheFirstLocksHeldForLong(int waitTime, int expected) {
		AtomicLong nanos = new AtomicLong();
		LockSettings settings = new LockSettings(LockOptions.builder().waitTime(Duration.ofSeconds(waitTime)).build(),
				Map.of());
		DefaultLockRegistry slow = DefaultLockRegistry.builder(new InMemoryLockStore()).listener(new LockListener() {

			@Override
			public void acquired(LockLease lease, Duration waited) {
				nanos.addAndGet(TimeUnit.SECONDS.toNanos(2));
			}

		}).build();
		List<LockRequest> requests = IntStream.range(0, 10).mapToObj((i) -> LockRequest.of("stock", i)).toList();
		assertThatExceptionOfType(LockBusyException.class)
			.isThrownBy(() -> new LockSequence(slow, requests).limitedBy(settings, nanos::get).acquire());
		assertThat(nanos).hasValue(TimeUnit.SECONDS.toNanos(expected));
		assertThat(slow.held()).isEmpty();
		slow.close();
	}

	@Test
	void cancellationReleasesGrantedLocks() throws Exception {
		try (LockLease other = byOthers(B)) {
			CompletableFuture<LockLeases> call = this.locks.acquireAllAsync(List.of(A, B)).toCompletableFuture();
			Awaitility.await("the first").until(() -> this.locks.held().size() == 2);
			assertThat(call.cancel(true)).isTrue();
			Awaitility.await("its release").until(() -> this.locks.held().size() == 1);
			assertThat(other.isValid()).isTrue();
		}
		this.locks.acquireAllAsync(List.of(B, A)).toCompletableFuture().get(10, TimeUnit.SECONDS).close();
	}

	@Test
	void callerMayModifyItsListDuringAcquisition() {
		List<LockRequest> requests = new ArrayList<>(List.of(A));
		LockLease other = byOthers(A);
		CompletableFuture<LockLeases> call = this.locks.acquireAllAsync(requests).toCompletableFuture();
		requests.clear();
		other.close();
		assertThat(call).succeedsWithin(Duration.ofSeconds(10));
		call.join().close();
	}

	@Test
	void asynchronousCallerReentersWhatWasAttachedAndNotWhatItsThreadAcquired() {
		try (LockLease outer = this.locks.acquire(B)) {
			assertThat(this.locks.acquireAllAsync(List.of(A, B.waitTime(Duration.ZERO)))).failsWithin(LONG);
			try (LockContext.Scope scope = LockContext.attach(outer)) {
				LockLeases nested = this.locks.acquireAllAsync(List.of(A, B.waitTime(Duration.ZERO)))
					.toCompletableFuture()
					.join();
				assertThat(nested.all().get(1).token()).isEqualTo(outer.token());
				nested.close();
			}
		}
	}

	private LockLease byOthers(LockRequest request) {
		return this.locks.acquireAsync(request).toCompletableFuture().join();
	}

	private record FailingForB(LockRegistry locks) implements LockRegistry {

		@Override
		public LockLease acquire(LockRequest request) {
			check(request);
			return this.locks.acquire(request);
		}

		@Override
		public Optional<LockLease> tryAcquire(LockRequest request) {
			check(request);
			return this.locks.tryAcquire(request);
		}

		@Override
		public CompletionStage<LockLease> acquireAsync(LockRequest request) {
			check(request);
			return this.locks.acquireAsync(request);
		}

		private static void check(LockRequest request) {
			if (request.key().equals(B.key())) {
				UndeclaredFailure.occurs();
			}
		}

	}

}
