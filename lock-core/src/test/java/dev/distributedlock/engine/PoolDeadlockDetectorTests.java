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
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.TooManyWaitersException;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.hook.HeldPool;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests callers that wait for a lock while they hold a connection of a pool of four.
 */
class PoolDeadlockDetectorTests {

	private static final Duration PATIENCE = Duration.ofMinutes(1);

	private static final LockRequest ORDER = LockRequest.of("orders", 1).waitTime(PATIENCE);

	private static final LockRequest STOCK = LockRequest.of("stock", 1).waitTime(PATIENCE);

	@RegisterExtension
	private final Registries registries = new Registries();

	private final CompletableFuture<Void> resumed = new CompletableFuture<>();

	private final List<CompletableFuture<Void>> calls = new ArrayList<>();

	private DefaultLockRegistry registry = registry(LockOptions.NONE, Map.of());

	@AfterEach
	void resume() {
		this.resumed.complete(null);
		this.calls.forEach((call) -> call.exceptionally((failure) -> null).join());
	}

	@Test
	void callersWithDefaultOptionsMayTakeTheWholePool() {
		hold(ORDER, this::work);
		for (int i = 0; i < 3; i++) {
			await(LockRequest.of("orders", 1));
		}
		assertThat(this.calls).noneMatch(CompletableFuture::isDone);
	}

	@Test
	void maxWaitingLeavesConnectionsForOtherCallers() {
		this.registry = registry(LockOptions.NONE, Map.of("orders", LockOptions.builder().maxWaiting(1).build()));
		hold(ORDER, this::work);
		await(ORDER);
		assertThatExceptionOfType(TooManyWaitersException.class).isThrownBy(() -> this.registry.acquire(ORDER))
			.withMessageContaining("distributed-lock.locks.orders.max-waiting");
		this.registry.acquire(LockRequest.of("orders", 2)).close();
	}

	@Test
	void slowHolderIsNotADeadlockButATimeoutMentionsThePool() {
		hold(ORDER, this::work);
		await(ORDER);
		await(ORDER);
		await(ORDER);
		pass();
		assertThat(this.registry.waiting()).hasSize(3);
		assertThatExceptionOfType(LockBusyException.class)
			.isThrownBy(() -> this.registry.acquire(ORDER.waitTime(Duration.ZERO)))
			.withMessageContaining("more than half of the 4 connections");
	}

	@Test
	void waiterOfAnotherHolderWillFreeItsConnection() {
		hold(ORDER, this::getConnection);
		hold(STOCK, this::work);
		await(ORDER);
		await(ORDER);
		await(STOCK);
		pass();
		assertThat(this.registry.waiting()).hasSize(3);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void oneWaiterFailsIfTheHolderCannotGetAConnection(boolean fair) {
		LockRequest order = fair ? ORDER.fair(true) : ORDER;
		hold(order, this::getConnection);
		await(order);
		await(order);
		assertDeadlocked(order);
	}

	@Test
	void deadlockThroughASecondLockIsDetected() {
		hold(ORDER, this::getConnection);
		hold(STOCK, () -> this.registry.acquire(ORDER).close());
		await(STOCK);
		assertDeadlocked(STOCK);
	}

	private void assertDeadlocked(LockRequest last) {
		pass();
		assertThat(this.registry.waiting()).hasSize(2);
		CompletableFuture<Void> newest = await(last);
		Awaitility.await().atMost(PATIENCE).until(() -> {
			this.registries.time.advance(Duration.ofMillis(100));
			return newest.isDone();
		});
		assertThat(newest).failsWithin(PATIENCE)
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(LockDeadlockException.class)
			.withMessageContaining("connection pool is deadlocked");
		pass();
		assertThat(this.registry.waiting()).hasSize(2);
	}

	private DefaultLockRegistry registry(LockOptions defaults, Map<String, LockOptions> byName) {
		return this.registries.create((builder) -> builder.settings(new LockSettings(defaults, byName))
			.ticker(new PatientTime(this.registries.time))
			.heldPools(() -> new HeldPool("pool", 4)));
	}

	private void pass() {
		for (int i = 0; i < 20; i++) {
			this.registries.time.advance(Duration.ofMillis(100));
		}
	}

	private void hold(LockRequest request, Runnable work) {
		CompletableFuture<Thread> holder = new CompletableFuture<>();
		call(request, () -> {
			holder.complete(Thread.currentThread());
			work.run();
		});
		Awaitility.await().atMost(PATIENCE).until(() -> holder.join().getState() != Thread.State.RUNNABLE);
	}

	private CompletableFuture<Void> await(LockRequest request) {
		int before = this.registry.waiting().size();
		CompletableFuture<Void> call = call(request, () -> {
		});
		Awaitility.await().atMost(PATIENCE).until(() -> this.registry.waiting().size() > before || call.isDone());
		return call;
	}

	private CompletableFuture<Void> call(LockRequest request, Runnable work) {
		CompletableFuture<Void> call = CompletableFuture.runAsync(() -> {
			try (LockLease lease = this.registry.acquire(request)) {
				work.run();
			}
		}, (task) -> new Thread(task).start());
		this.calls.add(call);
		return call;
	}

	private void work() {
		this.resumed.join();
	}

	/** Blocks like the method of an exhausted data source. */
	private void getConnection() {
		this.resumed.join();
	}

	/** Keeps the default wait time from elapsing in real time on a busy machine. */
	private record PatientTime(Timeline time) implements Timeline {

		@Override
		public long nanos() {
			return this.time.nanos();
		}

		@Override
		public Runnable after(long delayNanos, Runnable task) {
			return this.time.after(delayNanos, task);
		}

		@Override
		public boolean await(CompletableFuture<?> result, long nanos) throws InterruptedException {
			return this.time.await(result, PATIENCE.toNanos());
		}

	}

}
