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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;

import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;

/**
 * Threads that lock each of many keys once, in all possible ways: most of them
 * synchronously, some asynchronously, some with a timeout, some cancelled, some
 * interrupted.
 */
final class ManyKeys {

	private static final int THREADS = 16;

	private final DefaultLockRegistry registry;

	private final AtomicReferenceArray<Thread> interruptible = new AtomicReferenceArray<>(THREADS);

	final AtomicInteger done = new AtomicInteger();

	final AtomicInteger busy = new AtomicInteger();

	final AtomicInteger cancelled = new AtomicInteger();

	final AtomicInteger interrupted = new AtomicInteger();

	ManyKeys(DefaultLockRegistry registry) {
		this.registry = registry;
	}

	void lock(int from, int to) throws Exception {
		ExecutorService threads = Executors.newFixedThreadPool(THREADS);
		try {
			List<Future<?>> workers = new ArrayList<>();
			for (int i = 0; i < THREADS; i++) {
				int number = i;
				workers.add(threads.submit(() -> {
					for (int key = from + number; key < to; key += THREADS) {
						lockInSomeWay(number, key);
					}
				}));
			}
			while (workers.stream().anyMatch((worker) -> !worker.isDone())) {
				Thread caller = this.interruptible.getAndSet(ThreadLocalRandom.current().nextInt(THREADS), null);
				if (caller != null) {
					caller.interrupt();
				}
				LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(200));
			}
			for (Future<?> worker : workers) {
				worker.get(1, TimeUnit.SECONDS);
			}
		}
		finally {
			threads.shutdownNow();
		}
	}

	private void lockInSomeWay(int number, int key) {
		LockRequest request = LockRequest.of("bounds", "key-" + key).waitTime(Duration.ofSeconds(10));
		switch (key % 10) {
			case 0 -> async(request).join().close();
			case 1 -> cancel(request);
			case 2 -> lockInVain(request);
			case 3 -> beInterrupted(number, request, /* before= */ key % 20 == 3);
			default -> this.registry.acquire(request).close();
		}
		this.done.incrementAndGet();
	}

	private CompletableFuture<LockLease> async(LockRequest request) {
		return this.registry.acquireAsync(request).toCompletableFuture();
	}

	private void cancel(LockRequest request) {
		CompletableFuture<LockLease> lease = async(request);
		if (lease.cancel(false)) {
			this.cancelled.incrementAndGet();
		}
		else {
			lease.join().close();
		}
	}

	private void lockInVain(LockRequest request) {
		try (LockLease holder = async(request).join()) {
			// One attempt that does not wait, and one that waits and times out.
			Duration patience = Duration.ofMillis(ThreadLocalRandom.current().nextInt(2));
			if (this.registry.tryAcquire(request.waitTime(patience)).isEmpty()) {
				this.busy.incrementAndGet();
			}
		}
	}

	/**
	 * Interrupts a caller before its request or at any later moment, possibly after it
	 * has acquired the lock.
	 */
	private void beInterrupted(int number, LockRequest request, boolean before) {
		Thread self = Thread.currentThread();
		if (before) {
			self.interrupt();
		}
		else {
			this.interruptible.set(number, self);
		}
		try (LockLease lease = this.registry.acquire(request)) {
			lease.ensureValid();
		}
		catch (LockInterruptedException ex) {
			this.interrupted.incrementAndGet();
		}
		if (before || this.interruptible.getAndSet(number, null) != self) {
			// The interrupt has arrived or is about to arrive, and must not affect the
			// next call.
			while (!Thread.interrupted()) {
				Thread.onSpinWait();
			}
		}
	}

}
