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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Threads that all acquire one key, once each.
 */
public final class Crowd {

	private static final long STACK_BYTES = 256 * 1024;

	private final Rival rival;

	private final String key;

	private final CountDownLatch asking;

	private final CountDownLatch done;

	/** Threads stay until all are done, because ending one among thousands takes time. */
	private final CountDownLatch over = new CountDownLatch(1);

	private final List<Thread> threads = new ArrayList<>();

	private final Section section = Section.inMemory();

	private final AtomicLong overlaps = new AtomicLong();

	private final AtomicLong failures = new AtomicLong();

	private final AtomicReference<Throwable> failure = new AtomicReference<>();

	/**
	 * Starts the threads.
	 * @param rival how they lock
	 * @param key the key that they acquire
	 * @param size how many there are
	 */
	public Crowd(Rival rival, String key, int size) {
		this.rival = rival;
		this.key = key;
		this.asking = new CountDownLatch(size);
		this.done = new CountDownLatch(size);
		for (int i = 1; i <= size; i++) {
			long who = i;
			Thread thread = new Thread(null, () -> run(who), "waiter-" + i, STACK_BYTES);
			this.threads.add(thread);
			thread.start();
		}
	}

	public void awaitAsking() throws InterruptedException {
		this.asking.await();
	}

	/**
	 * Waits until all threads have had the lock. Interrupts the threads that wait for too
	 * long.
	 * @param start when the lock was released
	 * @param limit how long to wait
	 * @return the result
	 * @throws InterruptedException if interrupted
	 */
	public Result await(long start, Duration limit) throws InterruptedException {
		boolean all = this.done.await(limit.toNanos(), TimeUnit.NANOSECONDS);
		long nanos = System.nanoTime() - start;
		if (!all) {
			this.threads.forEach(Thread::interrupt);
		}
		this.done.await();
		this.over.countDown();
		for (Thread thread : this.threads) {
			thread.join();
		}
		return new Result(nanos, this.failures.get(), this.overlaps.get(),
				Optional.ofNullable(this.failure.get()).map(Throwable::toString));
	}

	private void run(long who) {
		lockOnce(who);
		try {
			this.over.await();
		}
		catch (InterruptedException ex) {
			// This thread was interrupted after it was done, and ends here.
		}
	}

	private void lockOnce(long who) {
		this.asking.countDown();
		try {
			Rival.Hold hold = this.rival.lock().acquire(this.key);
			boolean alone = this.section.enter(who);
			if (!this.section.leave(who, System.nanoTime()) || !alone) {
				this.overlaps.incrementAndGet();
			}
			hold.release();
		}
		catch (InterruptedException ex) {
			// This thread was interrupted while it waited, and ends here.
			fail(ex);
		}
		catch (RuntimeException ex) {
			fail(ex);
		}
		finally {
			this.done.countDown();
		}
	}

	private void fail(Exception ex) {
		this.failures.incrementAndGet();
		this.failure.compareAndSet(null, ex);
	}

	/**
	 * The result of a run.
	 *
	 * @param nanos the time since the release of the lock
	 * @param failures how many threads did not get the lock
	 * @param overlaps how many had it at the same time as another one
	 * @param failure the reason of the first failure
	 */
	public record Result(long nanos, long failures, long overlaps, Optional<String> failure) {

	}

}
