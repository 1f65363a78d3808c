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
import java.util.PrimitiveIterator;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import dev.distributedlock.DeadlockDetection;
import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Callers of three instances hold several locks at a time and wait for a long time, but
 * always lock in the same order. Meanwhile, an operator revokes grants, and threads are
 * interrupted. None of them may be reported as a deadlock. {@code -Dchaos.seconds} sets
 * the duration, and {@code -Dchaos.seed} the order.
 */
@Tag("proof")
@Tag("smoke")
class ChaosDeadlockWatchTests {

	private static final int LOCKS = 6;

	private static final int THREADS = 18;

	private final long seed = Long.getLong("chaos.seed", System.nanoTime());

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final AtomicLong sections = new AtomicLong();

	private final AtomicLong revoked = new AtomicLong();

	private final Queue<LockDeadlockException> reports = new ConcurrentLinkedQueue<>();

	private final List<DefaultLockRegistry> instances = IntStream.range(0, 3).mapToObj(this::instance).toList();

	private volatile boolean ended;

	private DefaultLockRegistry instance(int number) {
		return DefaultLockRegistry.builder(this.store)
			.instance("instance-" + number)
			.deadlockDetection(DeadlockDetection.FAIL)
			.build();
	}

	@Test
	void orderedCallersAreNeverReportedAndOthersAre() throws Exception {
		long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.getLong("chaos.seconds", 60));
		long limit = end + TimeUnit.MINUTES.toNanos(2);
		List<Thread> threads = new ArrayList<>();
		ExecutorService executor = Executors.newCachedThreadPool((task) -> {
			Thread thread = new Thread(task);
			threads.add(thread);
			return thread;
		});
		List<Future<?>> callers = new ArrayList<>();
		for (int i = 0; i < THREADS; i++) {
			int number = i;
			callers.add(executor.submit(() -> call(number)));
		}
		Random random = new Random(this.seed);
		// Some seeds revoke nothing in a short run.
		while (System.nanoTime() - ((this.revoked.get() > 0) ? end : limit) < 0) {
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300));
			interfere(random, threads.get(random.nextInt(threads.size())));
		}
		this.ended = true;
		for (Future<?> caller : callers) {
			caller.get(5, TimeUnit.MINUTES);
		}
		System.out.println("chaos: seed " + this.seed + ", sections " + this.sections + ", revoked " + this.revoked);
		assertThat(this.reports).as("seed " + this.seed).isEmpty();
		assertThat(this.revoked).as("revoked grants").hasPositiveValue();

		CyclicBarrier both = new CyclicBarrier(2);
		List<Future<?>> crossing = List.of(executor.submit(() -> cross(0, 1, both)),
				executor.submit(() -> cross(1, 0, both)));
		for (Future<?> caller : crossing) {
			caller.get(5, TimeUnit.MINUTES);
		}
		assertThat(this.reports).as("a real deadlock").hasSize(1);
		executor.shutdown();
		Awaitility.await("nothing is left").until(() -> this.store.size() == 0);
		for (DefaultLockRegistry instance : this.instances) {
			Awaitility.await("nothing is left").until(() -> Diagnostics.of(instance).equals(Diagnostics.IDLE));
			instance.close();
		}
	}

	private void interfere(Random random, Thread thread) {
		if (random.nextInt(4) == 0) {
			thread.interrupt();
		}
		DefaultLockRegistry operator = this.instances.get(random.nextInt(this.instances.size()));
		List<StoredLock> held = operator.stored(null, 100)
			.stream()
			.filter((lock) -> !lock.holders().isEmpty())
			.toList();
		if (random.nextInt(4) == 0 && !held.isEmpty()) {
			StoredLock lock = held.get(random.nextInt(held.size()));
			if (operator.revokeGrant(lock.key(), lock.holders().get(0).token())) {
				this.revoked.incrementAndGet();
			}
		}
	}

	private void call(int number) {
		Random random = new Random(this.seed + number);
		while (!this.ended) {
			int[] locks = random.ints(0, LOCKS).distinct().limit(1 + random.nextInt(4)).sorted().toArray();
			hold(number, IntStream.of(locks).iterator(), random);
			Thread.interrupted();
		}
	}

	/** Acquires the next lock, and the others under it. */
	private void hold(int number, PrimitiveIterator.OfInt locks, Random random) {
		if (!locks.hasNext()) {
			this.sections.incrementAndGet();
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt((random.nextInt(4) == 0) ? 4000 : 50)));
			return;
		}
		LockRequest request = request(locks.nextInt(), random.nextInt(30));
		try (LockLease lease = this.instances.get(number % this.instances.size())
			.acquire((random.nextInt(4) == 0) ? request.shared() : request)) {
			hold(number, locks, random);
		}
		catch (LockDeadlockException ex) {
			this.reports.add(ex);
		}
		catch (DistributedLockException ex) {
			// It timed out, or it was interrupted or revoked.
		}
	}

	private static LockRequest request(int lock, int seconds) {
		return LockRequest.of("lock-" + lock).waitTime(Duration.ofSeconds(seconds));
	}

	private Void cross(int first, int second, CyclicBarrier both) throws Exception {
		DefaultLockRegistry instance = this.instances.get(0);
		try (LockLease outer = instance.acquire(request(first, 30))) {
			both.await();
			try (LockLease inner = instance.acquire(request(second, 60))) {
				inner.ensureValid();
			}
			catch (LockDeadlockException ex) {
				this.reports.add(ex);
			}
		}
		return null;
	}

}
