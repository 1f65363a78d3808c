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
package dev.distributedlock.benchmarks.harness;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.benchmarks.harness.Rival.Hold;
import dev.distributedlock.benchmarks.harness.Rival.Lock;

/**
 * Counts the calls that an application would see fail. This library throws an exception
 * at the end of the wait time. The other rivals wait without a limit, so their calls
 * count as failed if they take longer than that time.
 */
public final class Failures {

	private final AtomicLong count = new AtomicLong();

	private final Duration waitTime;

	public Failures(Duration waitTime) {
		this.waitTime = waitTime;
	}

	/** Returns a lock that counts the failures of another, and retries failed calls. */
	public Lock of(Lock lock) {
		return (key) -> {
			Hold hold = acquire(lock, key);
			return () -> {
				try {
					hold.release();
				}
				catch (DistributedLockException ex) {
					count(ex);
				}
			};
		};
	}

	private Hold acquire(Lock lock, String key) throws InterruptedException {
		long first = System.nanoTime();
		for (long start = first;; start = System.nanoTime()) {
			try {
				Hold hold = lock.acquire(key);
				if (System.nanoTime() - start > this.waitTime.toNanos()) {
					this.count.incrementAndGet();
				}
				return hold;
			}
			catch (DistributedLockException ex) {
				// A store that never recovers must end the run.
				if (System.nanoTime() - first > Duration.ofMinutes(2).toNanos()) {
					throw ex;
				}
				count(ex);
			}
		}
	}

	private void count(DistributedLockException ex) {
		if (this.count.getAndIncrement() == 0) {
			System.err.println("A call failed: " + ex);
		}
	}

	/** Returns the number of failures, and resets the counter. */
	public long reset() {
		return this.count.getAndSet(0);
	}

}
