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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import dev.distributedlock.DeadlockDetection;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.concurrent.EventQueue;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.hook.LockTracer;
import dev.distributedlock.internal.hook.RequestThreads;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that overload ends when the load ends. The store is as unhelpful as possible: it
 * has one unbounded queue for all commands, and also executes those that have timed out.
 */
@Tag("merge")
class OverloadTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private final VirtualTime clock = new VirtualTime(1);

	private final Timeline time = new Timeline() {

		@Override
		public long nanos() {
			return OverloadTests.this.clock.now();
		}

		@Override
		public Runnable after(long delayNanos, Runnable task) {
			CompletableFuture<Runnable> planned = new CompletableFuture<>();
			planned.thenAccept(Runnable::run);
			OverloadTests.this.clock.after(delayNanos, () -> planned.complete(task));
			return () -> planned.cancel(false);
		}

	};

	private final SlowStore store = new SlowStore();

	private final Engine engine = engine();

	private final Acquirer acquirer = this.engine.newAcquirer(
			new LockSettings(LockOptions.builder().maxWaiting(10_000).build(), Map.of()),
			this.engine.newDeadlockDetector(DeadlockDetection.OFF), () -> null);

	private int keys;

	private Engine engine() {
		Rejections rejections = new Rejections(LockKeyDisplay.PLAIN, "slow", TIMEOUT, () -> "");
		EventDispatcher listeners = new EventDispatcher(List.of(), new EventQueue(this.time), this::soon);
		StoreGateway gateway = new StoreGateway(this.store, "slow", this.time, TIMEOUT, rejections, listeners);
		Policy policy = new Policy("shop", new HandOver(0, Duration.ZERO, false), TIMEOUT.toNanos(), gateway.traits(),
				this.clock.random::nextLong, null);
		return new Engine(policy, this.time, gateway, rejections, new WaitLimits(RequestThreads.Lookup.NONE), listeners,
				this::soon, this::soon, () -> "shop");
	}

	private void soon(Runnable task) {
		this.clock.after(0, task);
	}

	@ParameterizedTest
	@ValueSource(ints = { 20, 80, 800 })
	void burstCostsNoHeldLockAndEndsWithTheLoad(int capacity) {
		this.store.serve(capacity);
		LockLease held = hold();
		List<CompletableFuture<?>> burst = load("orders", capacity * 5 / 2, 10, Duration.ZERO);
		load("orders", capacity / 3, 5, Duration.ZERO);
		assertThat(load("orders", capacity / 3, 10, Duration.ZERO)).allMatch(this::succeeds);
		assertThat(held.isValid()).isTrue();
		assertThat(burst.stream().filter(this::succeeds)).as("served in the burst").hasSizeGreaterThan(capacity * 4);
	}

	@Test
	void tenThousandConcurrentCallsLoseNoHeldLock() {
		this.store.serve(80);
		LockLease held = hold();
		List<CompletableFuture<?>> calls = calls(10_000, Duration.ZERO);
		pass(Duration.ofSeconds(5));
		assertThat(load("orders", 25, 10, Duration.ZERO)).allMatch(this::succeeds);
		assertThat(held.isValid()).isTrue();
		assertThat(this.store.commands).isLessThan(1_500);
		assertThat(calls).filteredOn(CompletableFuture::isCompletedExceptionally)
			.hasSizeGreaterThan(9_000)
			.allSatisfy((call) -> assertThat(failure(call)).isInstanceOf(LockStoreException.class));
	}

	@Test
	void callersWithEnoughTimeAreAllServedHoweverSlowTheStoreIs() {
		this.store.serve(80);
		LockLease held = hold();
		assertThat(calls(3_000, Duration.ofSeconds(50))).allMatch(this::succeeds);
		assertThat(held.isValid()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 30 })
	void serviceIsNormalTenSecondsAfterHalfAMinuteOfSilence(int waitSeconds) {
		Duration waitTime = Duration.ofSeconds(waitSeconds);
		this.store.serve(80);
		this.store.pausedUntil = this.clock.now() + Duration.ofSeconds(30).toNanos();
		load("orders", 25, 40, waitTime);
		assertThat(load("orders", 25, 20, waitTime)).allMatch(this::succeeds);
		load("orders", 25, 10, waitTime);
		assertThat(this.engine.pendingReleases()).isEmpty();
		assertThat(this.store.memory.list(null, 100).toCompletableFuture().join()).hasSizeLessThan(5);
	}

	/** Like the JDBC store, whose workers prioritize releases over attempts. */
	@ParameterizedTest
	@ValueSource(ints = { 0, 30 })
	void cleanupDoesNotStarveAttemptsInAStoreThatPrefersReleases(int silentSeconds) {
		this.store.serve(40);
		this.store.prefersReleases = true;
		this.store.pausedUntil = this.clock.now() + Duration.ofSeconds(silentSeconds).toNanos();
		load("orders", (silentSeconds > 0) ? 20 : 100, Math.max(10, silentSeconds), Duration.ZERO);
		load("orders", 20, 10, Duration.ZERO);
		assertThat(load("orders", 20, 20, Duration.ZERO)).allMatch(this::succeeds);
	}

	@Test
	void storeThatRefusesConnectionsGetsFewReleaseRetriesAndMemoryStaysBounded() {
		this.store.refusing = true;
		load("orders", 500, 30, Duration.ZERO);
		this.store.commands = 0;
		pass(Duration.ofSeconds(10));
		assertThat(this.store.commands).isLessThan(1_000);
		assertThat(this.engine.pendingReleases()).hasSizeLessThan(10_500);
	}

	@Test
	void silentNodeOfAClusterDoesNotThrottleTheKeysOfOtherNodes() {
		this.store.silent = (key) -> key.value().startsWith("silent");
		for (int i = 0; i < 300; i++) {
			acquire(LockRequest.of("silent", i).waitTime(Duration.ofMinutes(1)));
		}
		pass(Duration.ofSeconds(10));
		assertThat(load("orders", 1_000, 10, Duration.ZERO)).allMatch(this::succeeds);
	}

	@Test
	void highLatencyStoreWithSpareCapacityServesThousandsOfConcurrentCalls() {
		this.store.roundTrip = Duration.ofMillis(100);
		assertThat(calls(5_000, Duration.ZERO)).allMatch(this::succeeds);
	}

	@Test
	void burstIsServedIfThereIsTimeForItsLastRoundTrip() {
		this.store.roundTrip = Duration.ofMillis(450);
		this.store.serve(400);
		assertThat(calls(400, Duration.ZERO)).allMatch(this::succeeds);
	}

	@Test
	@Tag("proof")
	void fairCallersKeepTheirOrderAlthoughTheyWaitForAdmission() {
		List<Integer> order = new ArrayList<>();
		for (int i = 0; i < 400; i++) {
			int number = i;
			acquire(LockRequest.of("orders").fair(true).waitTime(Duration.ofHours(1))).thenAccept((lease) -> {
				order.add(number);
				lease.closeAsync();
			});
		}
		pass(Duration.ofMinutes(7));
		assertThat(order).hasSize(400).isSorted();
	}

	/** Each of them retries on its own, which is more than the store can serve. */
	@Test
	void thousandWaitersForASharedLockDoNotBlockLocksWithOtherNames() {
		this.store.serve(80);
		LockRequest seats = LockRequest.of("seats").permits(2).waitTime(Duration.ofMinutes(5));
		assertThat(List.of(acquire(seats), acquire(seats))).allMatch(this::succeeds);
		List<CompletableFuture<LockLease>> waits = IntStream.range(0, 1_000).mapToObj((i) -> acquire(seats)).toList();
		assertThat(load("orders", 10, 20, Duration.ofSeconds(5))).allMatch(this::succeeds);
		assertThat(waits).noneMatch(CompletableFuture::isDone);
	}

	@Test
	@Tag("proof")
	void manyCallersOfBusyLocksFindThemBusy() {
		this.store.roundTrip = Duration.ofMillis(50);
		List<CompletableFuture<?>> calls = new ArrayList<>();
		for (int i = 0; i < 2_000; i++) {
			LockRequest request = LockRequest.of("orders", i).waitTime(Duration.ofSeconds(3));
			this.store.memory.acquire(new AcquireCommand(request.key(), "o" + i, "other", Duration.ofHours(1), false));
			calls.add(acquire(request));
		}
		assertThat(calls).allSatisfy((call) -> assertThat(failure(call)).isInstanceOf(LockBusyException.class));
	}

	private LockLease hold() {
		CompletableFuture<LockLease> lease = acquire(LockRequest.of("held").leaseTime(Duration.ofSeconds(10)));
		assertThat(succeeds(lease)).isTrue();
		return lease.join();
	}

	private CompletableFuture<LockLease> acquire(LockRequest request) {
		return this.acquirer.acquireAsync(request, null, Call.detached(request), LockTracer.NONE).toCompletableFuture();
	}

	private CompletableFuture<?> call(String name, Duration waitTime) {
		return acquire(LockRequest.of(name, this.keys++).waitTime(waitTime)).thenAccept(LockLease::closeAsync);
	}

	private List<CompletableFuture<?>> calls(int count, Duration waitTime) {
		return IntStream.range(0, count).<CompletableFuture<?>>mapToObj((i) -> call("orders", waitTime)).toList();
	}

	private List<CompletableFuture<?>> load(String name, int perSecond, int seconds, Duration waitTime) {
		List<CompletableFuture<?>> calls = new ArrayList<>();
		for (int i = 0; i < perSecond * seconds; i++) {
			calls.add(call(name, waitTime));
			pass(Duration.ofSeconds(1).dividedBy(perSecond));
		}
		return calls;
	}

	private boolean succeeds(CompletableFuture<?> call) {
		while (!call.isDone()) {
			pass(Duration.ofMillis(10));
		}
		return !call.isCompletedExceptionally();
	}

	private Throwable failure(CompletableFuture<?> call) {
		assertThat(succeeds(call)).isFalse();
		Throwable failure = call.handle((result, thrown) -> thrown).join();
		return (failure.getCause() instanceof LockStoreException cause) ? cause : failure;
	}

	private void pass(Duration duration) {
		long end = this.clock.now() + duration.toNanos();
		while (this.clock.step(end)) {
			// Runs the tasks that are due.
		}
	}

	private final class SlowStore implements LockStore {

		private final InMemoryLockStore memory = new InMemoryLockStore(OverloadTests.this.time);

		private Predicate<LockKey> silent = (key) -> false;

		private Duration roundTrip = Duration.ofMillis(2);

		private long serviceTime;

		private final Queue<Runnable> preferred = new ArrayDeque<>();

		private final Queue<Runnable> queue = new ArrayDeque<>();

		private boolean prefersReleases;

		private boolean busy;

		private long pausedUntil;

		private boolean refusing;

		private int commands;

		/** Sets the capacity. A lock takes two commands. */
		void serve(int locksPerSecond) {
			this.serviceTime = Duration.ofSeconds(1).dividedBy(2L * locksPerSecond).toNanos();
		}

		private <T> CompletionStage<T> send(LockKey key, boolean release, Supplier<CompletionStage<T>> command) {
			this.commands++;
			VirtualTime clock = OverloadTests.this.clock;
			CompletableFuture<T> response = new CompletableFuture<>();
			clock.after(this.refusing ? VirtualTime.MS : TIMEOUT.toNanos(),
					() -> response.completeExceptionally(new LockStoreException("No response", null, true)));
			if (!this.refusing && !this.silent.test(key)) {
				((release && this.prefersReleases) ? this.preferred : this.queue).add(() -> clock
					.after(this.roundTrip.toNanos(), () -> command.get().thenAccept(response::complete)));
				serveNext();
			}
			return response;
		}

		private void serveNext() {
			VirtualTime clock = OverloadTests.this.clock;
			if (!this.busy && !(this.preferred.isEmpty() && this.queue.isEmpty())) {
				Runnable next = (this.preferred.isEmpty() ? this.queue : this.preferred).remove();
				this.busy = true;
				clock.after(Math.max(0, this.pausedUntil - clock.now()) + this.serviceTime, () -> {
					next.run();
					this.busy = false;
					serveNext();
				});
			}
		}

		@Override
		public String name() {
			return "slow";
		}

		@Override
		public StoreTraits traits() {
			return StoreTraits.of(StoreFeature.QUEUE, StoreFeature.SHARED, StoreFeature.PERMITS);
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			return send(command.key(), false, () -> this.memory.acquire(command));
		}

		@Override
		public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
			return send(key, false, () -> this.memory.renew(key, owner, token, lease));
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			return send(key, true, () -> this.memory.release(key, owner, token));
		}

	}

}
