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

package dev.distributedlock.benchmarks.scenario;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;

/**
 * Callers that are spread over the instances of a fleet. Each acquires a lock, holds it
 * for a while, releases it and starts again.
 */
final class FleetLoad {

	private final AtomicInteger calls = new AtomicInteger();

	private final AtomicInteger failures = new AtomicInteger();

	private final AtomicInteger holders = new AtomicInteger();

	private final AtomicInteger peakHolders = new AtomicInteger();

	private final List<LockRegistry> registries;

	private final long workNanos;

	/**
	 * Creates a load.
	 * @param fleet the instances
	 * @param work the mean time for which a lock is held
	 */
	FleetLoad(Fleet fleet, Duration work) {
		this.registries = fleet.registries();
		this.workNanos = work.toNanos();
	}

	/**
	 * Starts calls for the given time, and waits for their end. Each caller makes at
	 * least one.
	 */
	void run(int callers, IntFunction<LockRequest> requestOfCaller, Duration length) throws InterruptedException {
		long start = System.nanoTime();
		Fleet.inThreads(callers, (caller) -> {
			// The callers of a real application do not arrive in step.
			TimeUnit.NANOSECONDS.sleep(this.workNanos * caller / callers);
			do {
				call(this.registries.get(caller % this.registries.size()), requestOfCaller.apply(caller));
			}
			while (System.nanoTime() - start < length.toNanos());
		});
	}

	private void call(LockRegistry registry, LockRequest request) throws InterruptedException {
		this.calls.incrementAndGet();
		try (LockLease lease = registry.acquire(request)) {
			this.peakHolders.accumulateAndGet(this.holders.incrementAndGet(), Math::max);
			work();
			this.holders.decrementAndGet();
		}
		catch (DistributedLockException ex) {
			if (this.failures.getAndIncrement() == 0) {
				System.err.println("A call failed: " + ex);
			}
			// Calls that fail immediately would otherwise outnumber all others.
			work();
		}
	}

	private void work() throws InterruptedException {
		TimeUnit.NANOSECONDS.sleep((long) (this.workNanos * ThreadLocalRandom.current().nextDouble(0.5, 1.5)));
	}

	int calls() {
		return this.calls.get();
	}

	int failures() {
		return this.failures.get();
	}

	/** Returns the largest number of callers that held a lock at the same time. */
	int peakHolders() {
		return this.peakHolders.get();
	}

}
