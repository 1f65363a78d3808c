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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.CallTransaction;
import dev.distributedlock.internal.call.DecoratedRegistry;
import dev.distributedlock.internal.call.Enclosing;
import dev.distributedlock.internal.call.LeaseEnding;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.StoreSleep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for a registry whose store sleeps.
 */
class WakeUpGateTests {

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final LockRequest ORDER = order(42);

	@RegisterExtension
	private final Registries registries = new Registries();

	private final Sleep sleep = new Sleep();

	private final DefaultLockRegistry registry = this.registries.create(new DelegatingLockStore(this.registries.line) {

		@Override
		public StoreSleep sleepState() {
			return WakeUpGateTests.this.sleep;
		}

	}, (builder) -> builder);

	private static LockRequest order(int id) {
		return LockRequest.of("orders", id).waitTime(Duration.ZERO);
	}

	private void wakeUpSlowly() {
		this.registries.time.advance(Duration.ofSeconds(15));
		assertThat(this.registries.line.count(Operation.ACQUIRE)).isZero();
		this.sleep.awake.complete(true);
	}

	@Test
	void wakeUpDoesNotUseUpTheLease() {
		var call = this.registry.acquireAsync(ORDER.leaseTime(Duration.ofSeconds(20)).renew(false));
		wakeUpSlowly();
		try (LockLease lease = Registries.granted(call)) {
			assertThat(lease.remaining()).isGreaterThan(Duration.ofSeconds(19));
		}
	}

	@Test
	void parallelCallsOfATransactionTakeTurnsAfterAWakeUp() {
		List<LockLease> kept = new CopyOnWriteArrayList<>();
		CompletionStage<LockLease> first = this.registry.acquireAsync(ORDER);
		CallTransaction transaction = () -> kept;
		CompletionStage<LockLease> second = DecoratedRegistry.acquireAsync(this.registry,
				ORDER.waitTime(Duration.ofMinutes(1)), Call.ofMethod(List.of(ORDER), Enclosing.NONE, transaction));
		wakeUpSlowly();
		try (LockLease lease = Registries.granted(first)) {
			kept.add(lease);
			LeaseEnding.of(lease).keepBy(transaction);
			Registries.granted(second).close();
		}
	}

	@Test
	void burstOfRequestsIsServed() {
		var calls = IntStream.range(0, 300).mapToObj((id) -> this.registry.acquireAsync(order(id))).toList();
		wakeUpSlowly();
		calls.forEach((call) -> Registries.granted(call).close());
	}

	@Test
	void callersOfOneLockKeepTheirOrderAndTheirWaitTimes() {
		var calls = IntStream.range(0, 20)
			.mapToObj((i) -> this.registry.acquireAsync(ORDER.waitTime(Duration.ofSeconds(5))))
			.toList();
		wakeUpSlowly();
		calls.forEach((call) -> Registries.granted(call).close());
	}

	@Test
	void callbacksMayBlockBecauseNoneRunsOnTheThreadThatBeginsTheCalls() {
		var calls = IntStream.range(0, 2000)
			.mapToObj((i) -> this.registry.acquireAsync(ORDER.holdAtLeast(Duration.ofMinutes(1)))
				.handle((lease, failure) -> {
					Optional.ofNullable(lease).ifPresent(LockLease::close);
					return StackWalker.getInstance()
						.walk((frames) -> frames
							.anyMatch((frame) -> frame.getClassName().equals(WakeUpGate.class.getName())));
				})
				.toCompletableFuture())
			.toList();
		wakeUpSlowly();
		calls.forEach((call) -> assertThat(call).succeedsWithin(PATIENCE).isEqualTo(false));
	}

	@Test
	void severalLocksAreGranted() {
		var call = this.registry
			.acquireAllAsync(IntStream.range(0, 5).mapToObj((id) -> order(id).waitTime(Duration.ofSeconds(1))).toList())
			.toCompletableFuture();
		wakeUpSlowly();
		assertThat(call).succeedsWithin(PATIENCE);
		call.join().close();
	}

	@Test
	void canceledCallSendsNothing() {
		this.registry.acquireAsync(order(1)).toCompletableFuture().cancel(true);
		var next = this.registry.acquireAsync(ORDER);
		wakeUpSlowly();
		Registries.granted(next).close();
		assertThat(this.registries.line.count(Operation.ACQUIRE)).isOne();
	}

	@Test
	void interruptEndsTheWait() {
		Thread.currentThread().interrupt();
		assertThatExceptionOfType(LockInterruptedException.class)
			.isThrownBy(() -> this.registry.acquire(ORDER).close());
		assertThat(Thread.interrupted()).isTrue();
	}

	@Test
	void shutdownEndsTheWait() {
		var call = this.registry.acquireAsync(ORDER);
		this.registry.close();
		assertThat(call).failsWithin(PATIENCE).withThrowableThat().withCauseInstanceOf(LockShutdownException.class);
	}

	@Test
	void holderKeepsTheStoreAwakeButAMinimumHoldTimeDoesNot() {
		wakeUpSlowly();
		LockLease lease = this.registry.acquire(ORDER.holdAtLeast(Duration.ofMinutes(5)));
		this.sleep.asleep = true;
		this.registries.time.advance(Duration.ofSeconds(1));
		assertThat(this.sleep.asleep).isFalse();
		lease.close();
		this.sleep.asleep = true;
		this.registries.time.advance(Duration.ofMinutes(5));
		assertThat(this.sleep.asleep).isTrue();
		assertThat(this.registries.line.count(Operation.RELEASE)).isZero();
		this.registry.acquire(ORDER).close();
	}

	private static final class Sleep implements StoreSleep {

		private final CompletableFuture<Boolean> awake = new CompletableFuture<>();

		private volatile boolean asleep = true;

		@Override
		public boolean isAsleep() {
			return this.asleep;
		}

		@Override
		public CompletableFuture<?> wake() {
			this.asleep = false;
			return this.awake;
		}

	}

}
