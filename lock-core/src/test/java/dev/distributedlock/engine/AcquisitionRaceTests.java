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
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Races between the line, the store and callers that time out.
 */
class AcquisitionRaceTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42)
		.leaseTime(Duration.ofSeconds(30))
		.waitTime(Duration.ofSeconds(5));

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final InMemoryLockStore store = this.registries.store;

	private final FaultyStore line = this.registries.line;

	private final DefaultLockRegistry registry = this.registries.create();

	private CompletableFuture<LockLease> async() {
		return this.registry.acquireAsync(ORDER).toCompletableFuture();
	}

	@Test
	void callerThatTriesOnceGetsBusyEvenIfItBecomesFirstInLine() throws Exception {
		int threads = 4;
		ExecutorService executor = Executors.newFixedThreadPool(threads);
		try (DefaultLockRegistry contended = DefaultLockRegistry.builder(new InMemoryLockStore()).build()) {
			AtomicInteger granted = new AtomicInteger();
			List<Future<?>> workers = new ArrayList<>();
			for (int i = 0; i < threads; i++) {
				workers.add(executor.submit(() -> {
					for (int n = 0; n < 50_000; n++) {
						contended.tryAcquire(ORDER.waitTime(Duration.ZERO)).ifPresent((lease) -> {
							granted.incrementAndGet();
							lease.close();
						});
					}
				}));
			}
			for (Future<?> worker : workers) {
				// Fails if tryAcquire has thrown an exception.
				worker.get(60, TimeUnit.SECONDS);
			}
			assertThat(granted).hasPositiveValue();
		}
		finally {
			executor.shutdownNow();
		}
	}

	@Test
	void callerThatBecomesFirstJustBeforeItsTimeoutGetsBusy() {
		LockLease holder = async().join();
		CompletableFuture<LockLease> waiter = async();
		this.time.advance(Duration.ofMillis(4_999));
		this.line.next(Operation.ACQUIRE, Fault.REPLY_HELD_BACK);
		// Neither handed over nor exchanged: the waiter becomes first in line because of
		// a loss.
		this.store.clear();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> holder.extend(Duration.ofMinutes(1)));
		assertThatExceptionOfType(LockLostException.class).isThrownBy(holder::close);
		this.time.advance(Duration.ofMillis(2));
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> waiter.orTimeout(20, TimeUnit.SECONDS).join())
			.withCauseInstanceOf(LockBusyException.class);
		this.line.deliver();
		assertThat(this.store.size()).isZero();
	}

	@Test
	void callThatFailedBeforeItJoinedTheLineLeavesNoTimer() {
		AtomicInteger timers = new AtomicInteger();
		DefaultLockRegistry failing = this.registries.create((builder) -> builder.ticker(new Timeline() {

			@Override
			public long nanos() {
				return AcquisitionRaceTests.this.time.nanos();
			}

			@Override
			public Runnable after(long delayNanos, Runnable task) {
				if (timers.incrementAndGet() == 1) {
					throw new OutOfMemoryError("planted");
				}
				return AcquisitionRaceTests.this.time.after(delayNanos, task);
			}

		}));
		assertThat(failing.acquireAsync(ORDER)).failsWithin(Duration.ofSeconds(20))
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(OutOfMemoryError.class);
		this.time.advance(Duration.ofSeconds(10));
		assertThat(this.time.plannedTasks()).isZero();
	}

	@Test
	void completingTheFutureEndsTheWait() {
		LockLease holder = async().join();
		CompletableFuture<LockLease> waiter = async();
		waiter.completeExceptionally(new java.util.concurrent.TimeoutException("as orTimeout does"));
		assertThat(this.registry.waiting()).isEmpty();
		holder.close();
		assertThat(this.store.size()).isZero();
	}

	@Test
	void asyncAcquisitionStartsOverAfterAManuallyAcquiredLeaseIsLost() {
		LockLease lost = this.registry.acquire(ORDER.renew(false));
		this.time.advance(Duration.ofSeconds(31));
		LockLease next = async().join();
		assertThat(next.token()).isGreaterThan(lost.token());
		next.close();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lost::close);
		assertThat(LockContext.find()).isEmpty();
	}

	@Test
	void nestedAsyncLeaseIsStillRenewedAfterTheThreadEnds() throws InterruptedException {
		List<LockLease> leases = new ArrayList<>();
		Thread thread = new Thread(() -> {
			try (LockLease outer = this.registry.acquire(ORDER); LockContext.Scope passed = LockContext.attach(outer)) {
				leases.add(async().join());
			}
		});
		thread.start();
		thread.join();
		this.time.advance(Duration.ofMinutes(5));
		assertThat(leases).singleElement().satisfies((lease) -> assertThat(lease.isValid()).isTrue());
		leases.get(0).close();
	}

	@Test
	void releaseIsRetriedForTheDurationOfTheExtendedLease() {
		LockLease lease = async().join();
		lease.extend(Duration.ofHours(1));
		this.line.always(Operation.RELEASE, Fault.REQUEST_LOST);
		lease.close();
		this.time.advance(Duration.ofMinutes(10));
		assertThat(this.store.size()).isOne();
		this.line.heal();
		this.time.advance(Duration.ofSeconds(5));
		assertThat(this.store.size()).isZero();
		assertThat(Diagnostics.of(this.registry).pendingReleases()).isZero();
	}

}
