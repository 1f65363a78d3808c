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

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.benchmarks.harness.Rival.Hold;
import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.benchmarks.store.StoreUnderTest;

/**
 * Two instances that hand a lock over to each other, with one thread each.
 */
final class Relay implements AutoCloseable {

	private final List<ExecutorService> threads = List.of(Executors.newSingleThreadExecutor(),
			Executors.newSingleThreadExecutor());

	/**
	 * Hands a lock over.
	 * @param instances the two instances
	 * @param key the key
	 * @param times how often
	 * @param waitMillis how long the next holder waits, up to twice as long; random, so
	 * that a rival that polls sees the release at any point of its polling interval
	 * @return how long each hand-over took: from the start of the release until the other
	 * instance had the lock, in nanoseconds
	 * @throws InterruptedException if interrupted
	 */
	long[] run(List<Lock> instances, String key, int times, long waitMillis) throws InterruptedException {
		long[] nanos = new long[times];
		Hold held = StoreUnderTest.answer(on(0, () -> instances.get(0).acquire(key)));
		for (int i = 0; i < times; i++) {
			int holder = i % 2;
			int next = 1 - holder;
			Future<Entry> entry = on(next, () -> new Entry(instances.get(next).acquire(key), System.nanoTime()));
			TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextLong(waitMillis, 2 * waitMillis));
			long left = StoreUnderTest.answer(on(holder, release(held)));
			held = StoreUnderTest.answer(entry).hold();
			nanos[i] = StoreUnderTest.answer(entry).nanos() - left;
		}
		StoreUnderTest.answer(on(times % 2, release(held)));
		return nanos;
	}

	private static Callable<Long> release(Hold hold) {
		return () -> {
			long start = System.nanoTime();
			hold.release();
			return start;
		};
	}

	private <T> Future<T> on(int instance, Callable<T> action) {
		return this.threads.get(instance).submit(action);
	}

	@Override
	public void close() {
		this.threads.forEach(ExecutorService::shutdownNow);
	}

	/**
	 * A lock that was acquired.
	 *
	 * @param hold the lock
	 * @param nanos when it was acquired
	 */
	private record Entry(Hold hold, long nanos) {
	}

}
