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
import java.util.concurrent.CountDownLatch;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.FaultyStore.Fault;
import dev.distributedlock.engine.FaultyStore.Operation;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a shutdown completes, whatever listeners and holders do.
 */
@ExtendWith(OutputCaptureExtension.class)
class ShutdownBoundsTests {

	private static final Duration BOUND = Duration.ofSeconds(20);

	private static final LockRequest SHORT = LockRequest.of("short").leaseTime(Duration.ofMillis(100)).renew(false);

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final CountDownLatch released = new CountDownLatch(1);

	private final List<LockLease> leases = new ArrayList<>();

	@AfterEach
	void letGo() {
		this.released.countDown();
		for (LockLease lease : this.leases) {
			assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
		}
	}

	private void hold(LockRegistry registry, LockRequest request) {
		this.leases.add(registry.acquire(request));
	}

	@Test
	void listenerMayCloseTheRegistryWhenALockIsLost() {
		CompletableFuture<DefaultLockRegistry> known = new CompletableFuture<>();
		CompletableFuture<Void> closed = new CompletableFuture<>();
		DefaultLockRegistry registry = registry(Duration.ofMillis(200), new LockListener() {

			@Override
			public void lost(LockLostEvent event) {
				known.join().close();
				// The shutdown revokes the other lock and publishes the loss before it
				// completes.
				if (event.name().equals(SHORT.name())) {
					closed.complete(null);
				}
			}

		});
		known.complete(registry);
		hold(registry, LockRequest.of("orders"));
		hold(registry, SHORT);
		assertThat(closed).succeedsWithin(BOUND);
		assertThat(this.store.size()).isZero();
	}

	@Test
	void listenerThatBlocksTheTimerDoesNotBlockTheShutdown() {
		CountDownLatch blocked = new CountDownLatch(1);
		DefaultLockRegistry registry = registry(Duration.ofMillis(200), blocking(blocked));
		hold(registry, LockRequest.of("orders"));
		hold(registry, SHORT);
		Awaitility.await("the listener blocks").until(() -> blocked.getCount() == 0);
		assertThat(CompletableFuture.runAsync(registry::close)).succeedsWithin(BOUND);
	}

	@Test
	void listenerThatBlocksOnAShutdownEventDoesNotBlockTheShutdown(CapturedOutput output) {
		DefaultLockRegistry registry = registry(Duration.ZERO, blocking(new CountDownLatch(1)));
		hold(registry, LockRequest.of("orders"));
		assertThat(CompletableFuture.runAsync(registry::close)).succeedsWithin(BOUND);
		assertThat(this.store.size()).as("released first").isZero();
		assertThat(output).contains("listener has not returned");
	}

	@Test
	void callersThatGotAResponseDoNotDelayTheShutdown() {
		DefaultLockRegistry other = registry(Duration.ZERO, new LockListener() {
		});
		LockLease held = other.acquire(LockRequest.of("orders"));
		DefaultLockRegistry registry = DefaultLockRegistry.builder(this.store)
			.commandTimeout(Duration.ofMinutes(1))
			.build();
		var waiting = registry.acquireAsync(LockRequest.of("orders").waitTime(Duration.ofMinutes(1)));
		Awaitility.await("it waits").until(() -> !registry.waiting().isEmpty());
		assertThat(CompletableFuture.runAsync(registry::close)).succeedsWithin(BOUND);
		assertThat(waiting).failsWithin(BOUND);
		held.close();
		other.close();
		assertThat(this.store.size()).isZero();
	}

	@Test
	void lostLocksAndLocksOfDeadThreadsAreNotWaitedFor() throws InterruptedException {
		DefaultLockRegistry registry = registry(Duration.ofMinutes(10), new LockListener() {
		});
		hold(registry, SHORT);
		Thread thread = new Thread(() -> registry.acquire(LockRequest.of("orders")));
		thread.start();
		thread.join();
		Awaitility.await("lost")
			.until(() -> registry.held()
				.stream()
				.anyMatch((held) -> held.name().equals("short") && held.remaining().isZero()));
		assertThat(CompletableFuture.runAsync(registry::close)).succeedsWithin(BOUND);
		assertThat(this.store.size()).isZero();
	}

	@Test
	void revokedLocksAreLoggedWithTheirThreads(CapturedOutput output) {
		DefaultLockRegistry registry = registry(Duration.ZERO, new LockListener() {
		});
		for (int i = 1; i <= 7; i++) {
			hold(registry, LockRequest.of("orders-" + i));
		}
		assertThat(CompletableFuture.runAsync(registry::close)).succeedsWithin(BOUND);
		assertThat(output).contains("7 lock(s) are still held")
			.contains("by thread '" + Thread.currentThread().getName() + "'")
			.contains("and 2 more");
	}

	@Test
	void locksThatCannotBeReleasedAreReportedOnlyIfTheyWereHeld(CapturedOutput output) {
		FaultyStore line = new FaultyStore(this.store);
		DefaultLockRegistry refused = DefaultLockRegistry.builder(line).build();
		line.always(Operation.ACQUIRE, Fault.REQUEST_LOST);
		line.always(Operation.RELEASE, Fault.REQUEST_LOST);
		assertThatExceptionOfType(LockStoreException.class)
			.isThrownBy(() -> refused.acquire(LockRequest.of("orders").waitTime(Duration.ZERO)));
		refused.close();
		assertThat(output).doesNotContain("Not all locks could be released");
		line.heal();
		DefaultLockRegistry holding = DefaultLockRegistry.builder(line).shutdownTimeout(Duration.ZERO).build();
		LockLease lease = holding.acquire(LockRequest.of("orders")).detach();
		line.always(Operation.RELEASE, Fault.REQUEST_LOST);
		holding.close();
		assertThat(output).contains("expire with their leases: no answer (planned by test)").doesNotContain("\tat ");
		this.leases.add(lease);
	}

	@Test
	void threadTerminationIsLoggedOncePerHold(CapturedOutput output) throws InterruptedException {
		ManualTime time = new ManualTime();
		DefaultLockRegistry registry = DefaultLockRegistry.builder(new InMemoryLockStore(time)).ticker(time).build();
		Thread thread = new Thread(() -> registry.acquire(LockRequest.of("orders").leaseTime(Duration.ofMillis(600))));
		thread.start();
		thread.join();
		time.advance(Duration.ofSeconds(1));
		assertThat(registry.held()).as("the hold is over").isEmpty();
		registry.close();
		assertThat(output.getOut().split("has ended without releasing", -1)).hasSize(2);
	}

	private LockListener blocking(CountDownLatch blocked) {
		return new LockListener() {

			@Override
			public void lost(LockLostEvent event) {
				blocked.countDown();
				try {
					ShutdownBoundsTests.this.released.await();
				}
				catch (InterruptedException ex) {
					Thread.currentThread().interrupt();
				}
			}

		};
	}

	private DefaultLockRegistry registry(Duration shutdownTimeout, LockListener listener) {
		return DefaultLockRegistry.builder(this.store)
			.shutdownTimeout(shutdownTimeout)
			.commandTimeout(Duration.ofMillis(500))
			.listener(listener)
			.build();
	}

}
