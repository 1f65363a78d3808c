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
package dev.distributedlock.testsupport;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.tck.Pauses;
import org.awaitility.Awaitility;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The faults of callers that had to wait, on a real store: a short pause and a short
 * stall when the method begins, and a waiting process that is killed.
 */
public final class ContendedFaults {

	/** Longer than a grant from the queue, and much shorter than the lease. */
	private static final Duration FAULT = Duration.ofSeconds(4);

	private static final Duration LEASE = Duration.ofSeconds(30);

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	/**
	 * Three seconds, a poll, and time for a busy machine. After ten seconds, a store
	 * forgets any silent waiter.
	 */
	private static final Duration MAX_DELAY = Duration.ofSeconds(7);

	private static final int WAITERS = 5;

	private static final Pauses PAUSES = new Pauses();

	private final LockStore store;

	private final DefaultLockRegistry locks;

	private ContendedFaults(LockStore store, String instance) {
		this.store = store;
		this.locks = DefaultLockRegistry.builder(store).instance(instance).build();
	}

	/**
	 * Injects the faults, and asserts that no lock is lost and no caller is delayed for
	 * long.
	 * @param store the store of this process
	 * @param stall is called with {@code true} to stall that store, and with
	 * {@code false} to resume it
	 * @param directory the directory for the output of the other process
	 * @param main its main class, which calls {@link #contend}
	 * @param arguments its arguments
	 */
	public static void check(LockStore store, Consumer<Boolean> stall, Path directory, Class<?> main,
			String... arguments) throws InterruptedException {
		ContendedFaults here = new ContendedFaults(store, "here");
		try (DefaultLockRegistry locks = here.locks) {
			LockLease first = locks.acquire(here.request("paused"));
			try (JavaProcess other = JavaProcess.start(directory, "waiter", 200, main, List.of(arguments))) {
				here.pauseNextHolder(first, other);
				here.killWaiters(other);
			}
			here.stallNextHolder(stall);
		}
	}

	/**
	 * Plays the other process until it is killed.
	 * @param store its store
	 */
	public static void contend(LockStore store) throws IOException, InterruptedException {
		// The threads of a client would keep this process alive after a failure.
		Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
			System.err.println(failure);
			Runtime.getRuntime().halt(1);
		});
		new ContendedFaults(store, "other").contend();
	}

	private void contend() throws IOException, InterruptedException {
		SelfPause pause = new SelfPause(FAULT);
		this.locks.acquire(request("warm-up")).close();
		CompletionStage<LockLease> call = this.locks.acquireAsync(request("paused"));
		awaitWaiters(1);
		System.out.println("waits");
		try (LockLease lease = call.toCompletableFuture().join()) {
			System.out.println("holds");
			pause.run();
			lease.ensureValid();
			awaitInput();
		}
		for (LockRequest held : heldBesideWaiters()) {
			for (int i = 0; i < WAITERS; i++) {
				// Each fair caller has its own place in the store's queue.
				var ignored = this.locks
					.acquireAsync(request(held.name()).fair(this.store.traits().has(StoreFeature.QUEUE)));
			}
		}
		awaitWaiters(WAITERS * heldBesideWaiters().size());
		System.out.println("all wait");
		awaitInput();
	}

	private void pauseNextHolder(LockLease first, JavaProcess other) {
		other.await("waits");
		first.close();
		other.await("holds");
		assertThat(this.locks.tryAcquire(request("paused").waitTime(FAULT.plusSeconds(1)))).as("a second holder")
			.isEmpty();
	}

	private void killWaiters(JavaProcess other) {
		List<LockLease> held = heldBesideWaiters().stream()
			.map((request) -> this.locks.acquire(request).detach())
			.toList();
		other.proceed();
		other.await("all wait");
		other.close();
		long start = System.nanoTime();
		held.get(0).close();
		List<CompletableFuture<Duration>> calls = heldBesideWaiters().stream()
			.map((request) -> this.locks.acquireAsync(request).thenApply((lease) -> {
				try (lease) {
					return PAUSES.timeWithout(start, System.nanoTime());
				}
			}).toCompletableFuture())
			.toList();
		List<Duration> delays = calls.stream().map(CompletableFuture::join).toList();
		System.out.println(this.store.name() + ": killed waiters delayed a writer, a reader and a permit by " + delays);
		assertThat(delays).allSatisfy((delay) -> assertThat(delay).isLessThan(MAX_DELAY));
		held.forEach(LockLease::close);
	}

	private void stallNextHolder(Consumer<Boolean> stall) throws InterruptedException {
		try (DefaultLockRegistry rival = DefaultLockRegistry.builder(this.store).instance("rival").build()) {
			LockLease first = rival.acquire(request("stalled"));
			CompletionStage<LockLease> call = this.locks.acquireAsync(request("stalled"));
			awaitWaiters(1);
			var ignored = first.closeAsync();
			try (LockLease lease = call.toCompletableFuture().join()) {
				stall.accept(true);
				TimeUnit.NANOSECONDS.sleep(FAULT.toNanos());
				stall.accept(false);
				rival.acquire(request("resumed")).close();
				assertThat(lease.isValid()).as("valid after the stall").isTrue();
				assertThat(rival.tryAcquire(request("stalled").waitTime(Duration.ofSeconds(1)))).as("a second holder")
					.isEmpty();
			}
		}
	}

	private List<LockRequest> heldBesideWaiters() {
		List<LockRequest> all = List.of(request("written"), request("read").shared(), request("limited").permits(2));
		return this.store.traits().has(StoreFeature.PERMITS) ? all : all.subList(0, 2);
	}

	private LockRequest request(String name) {
		return LockRequest.of(name, "contended")
			.waitTime(PATIENCE)
			.leaseTime(Collections.min(List.of(LEASE, this.store.traits().maxLease())));
	}

	/** The first waiter of an instance also has to subscribe to the store's messages. */
	private void awaitWaiters(int count) throws InterruptedException {
		Awaitility.await("the waiters").atMost(PATIENCE).until(() -> this.locks.waiting().size() == count);
		TimeUnit.SECONDS.sleep(1);
	}

	private static void awaitInput() throws IOException {
		if (System.in.read() < 0) {
			// The parent process has ended.
			Runtime.getRuntime().halt(1);
		}
	}

}
