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
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests with callers whose thread is paused, by the garbage collector or the scheduler,
 * between the grant and their first instruction under the lock. The pause happens in the
 * clock, which is read at that point.
 */
class CallerPauseTests {

	private static final Duration LEASE = Duration.ofSeconds(30);

	private static final LockRequest ORDER = LockRequest.of("orders", 42)
		.leaseTime(LEASE)
		.waitTime(Duration.ofMinutes(5));

	@RegisterExtension
	private final Registries registries = new Registries();

	private final ManualTime time = this.registries.time;

	private final InMemoryLockStore store = this.registries.store;

	private final FaultyStore line = this.registries.line;

	private final DefaultLockRegistry registry = this.registries
		.create((builder) -> builder.ticker(this.time.with(this::nanos)).listener(new LockListener() {

			@Override
			public void acquired(LockLease lease, Duration waited) {
				CallerPauseTests.this.told.add("acquired");
			}

			@Override
			public void lost(LockLostEvent event) {
				CallerPauseTests.this.told.add("lost");
			}

			@Override
			public void ended(LockLease lease, Duration held, Outcome outcome) {
				CallerPauseTests.this.told.add("ended");
			}

		}));

	private final List<String> told = new CopyOnWriteArrayList<>();

	private volatile @Nullable Thread caller;

	private volatile boolean asynchronous;

	private volatile BooleanSupplier moment = () -> false;

	private long nanos() {
		Thread thread = Thread.currentThread();
		if ((thread == this.caller || thread.getName().startsWith("distributed-lock-future-") && this.asynchronous)
				&& this.moment.getAsBoolean()) {
			this.caller = null;
			this.asynchronous = false;
			// Nothing runs in the meantime, because the whole process is paused.
			this.time.stall(LEASE.multipliedBy(2));
		}
		return this.time.nanos();
	}

	@Test
	void grantThatExpiresBeforeItsCallerWakesIsNotReturned() {
		this.moment = () -> Diagnostics.of(this.registry).watched() == 1;
		this.caller = Thread.currentThread();
		try (LockLease lease = this.registry.acquire(ORDER)) {
			assertThat(this.caller).as("the thread was paused").isNull();
			assertThat(lease.isValid()).isTrue();
			assertThat(lease.remaining()).isGreaterThan(Duration.ofSeconds(29));
			assertThat(this.line.count(Operation.ACQUIRE)).isEqualTo(2);
		}
		assertThat(this.told).as("nobody is told of a grant that nobody got").containsExactly("acquired", "ended");
	}

	@Test
	void handedOverGrantThatExpiresBeforeItsReceiverWakesIsNotReturned() throws Exception {
		LockLease first = this.registry.acquireAsync(ORDER).toCompletableFuture().join();
		AtomicReference<Duration> remaining = new AtomicReference<>();
		Thread receiver = new Thread(() -> {
			try (LockLease lease = this.registry.acquire(ORDER)) {
				remaining.set(lease.remaining());
			}
		});
		receiver.start();
		// It reads the clock once more between joining the line and waiting.
		Awaitility.await("the receiver waits")
			.until(() -> !this.registry.waiting().isEmpty() && receiver.getState() == Thread.State.TIMED_WAITING);
		this.moment = () -> true;
		this.caller = receiver;
		first.close();
		receiver.join(10_000);
		assertThat(this.caller).as("the receiver was paused").isNull();
		assertThat(remaining.get()).isGreaterThan(Duration.ofSeconds(29));
	}

	@Test
	void grantThatExpiresBeforeItsFutureCompletesIsNotDelivered() {
		this.moment = () -> true;
		this.asynchronous = true;
		try (LockLease lease = this.registry.acquireAsync(ORDER).toCompletableFuture().join()) {
			assertThat(this.asynchronous).as("the thread was to be paused").isFalse();
			assertThat(lease.isValid()).isTrue();
			assertThat(this.line.count(Operation.ACQUIRE)).isEqualTo(2);
		}
	}

	@Test
	void futureFailsIfItsWaitTimeAndItsGrantBothExpire() {
		this.moment = () -> true;
		this.asynchronous = true;
		CompletableFuture<LockLease> late = this.registry.acquireAsync(ORDER.waitTime(LEASE)).toCompletableFuture();
		assertThatExceptionOfType(CompletionException.class).isThrownBy(late::join)
			.havingCause()
			.isInstanceOf(LockBusyException.class)
			.withMessageContaining("its lease expired before the caller could run");
	}

	@Test
	void retryEndsWithItsWaitTimeAndDoesNotBlameTheStore() {
		this.moment = () -> {
			this.line.always(Operation.ACQUIRE, FaultyStore.Fault.REPLY_HELD_BACK);
			return true;
		};
		this.asynchronous = true;
		LockRequest request = ORDER.waitTime(LEASE.multipliedBy(2).plusMillis(100));
		CompletableFuture<LockLease> call = this.registry.acquireAsync(request).toCompletableFuture();
		Awaitility.await("the second attempt").until(this.line::isHoldingBack);
		// The caller's thread may not have set its timer yet.
		Awaitility.await("the end of the wait").until(() -> {
			this.time.advance(Duration.ofMillis(10));
			return call.isDone();
		});
		this.line.heal();
		this.line.deliver();
		assertThatExceptionOfType(CompletionException.class).isThrownBy(call::join)
			.withCauseInstanceOf(LockBusyException.class);
	}

	@Test
	void continuationRunsOnAThreadThatNobodyElseNeeds() {
		LockLease holder = this.registry.acquireAsync(ORDER).toCompletableFuture().join();
		CompletableFuture<String> thread = this.registry.acquireAsync(ORDER)
			.toCompletableFuture()
			.thenApply((lease) -> {
				lease.close();
				return Thread.currentThread().getName();
			});
		holder.close();
		assertThat(thread).succeedsWithin(10, TimeUnit.SECONDS).asString().startsWith("distributed-lock-future-");
	}

}
