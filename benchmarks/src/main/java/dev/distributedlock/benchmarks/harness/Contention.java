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
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Threads of one JVM that repeatedly compete for the same keys, or lock a key each.
 */
public final class Contention implements AutoCloseable {

	private final ExecutorService executor;

	private final int threads;

	private final Section section = new Section();

	private final long sectionNanos;

	/**
	 * Creates the threads.
	 * @param threads how many
	 * @param length how long they hold the lock
	 */
	public Contention(int threads, Duration length) {
		this.executor = Executors.newFixedThreadPool(threads);
		this.threads = threads;
		this.sectionNanos = length.toNanos();
	}

	/**
	 * Competes until a given time. A thread that is still waiting then gets the lock
	 * afterwards. This does not count as served, but its wait is recorded, so that
	 * starvation is visible.
	 * @param rival how to lock
	 * @param key the key to lock
	 * @param start when to start, on the monotonic clock
	 * @param end when to stop
	 * @return the observations of the threads
	 * @throws InterruptedException if interrupted
	 */
	public Tally run(Rival rival, String key, long start, long end) throws InterruptedException {
		return run(rival, List.of(rival.lock()), key, start, end);
	}

	/**
	 * Competes in the same way, with the threads spread over several instances.
	 * @param rival the rival, for messages
	 * @param instances how each instance locks
	 * @param key the key to lock
	 * @param start when to start, on the monotonic clock
	 * @param end when to stop
	 * @return the observations of the threads
	 * @throws InterruptedException if interrupted
	 */
	public Tally run(Rival rival, List<Rival.Lock> instances, String key, long start, long end)
			throws InterruptedException {
		Key shared = new Key(key, this.section);
		return run(rival, instances, (who) -> () -> shared, start, end);
	}

	/**
	 * Competes in the same way for several keys. Each call chooses one by Zipf's law: the
	 * n-th key is requested n times less often than the first.
	 * @param rival the rival, for messages
	 * @param instances how each instance locks
	 * @param prefix the prefix of the keys
	 * @param count the number of keys
	 * @param start when to start, on the monotonic clock
	 * @param end when to stop
	 * @return the observations of the threads
	 * @throws InterruptedException if interrupted
	 */
	public Tally runOnPopularKeys(Rival rival, List<Rival.Lock> instances, String prefix, int count, long start,
			long end) throws InterruptedException {
		NavigableMap<Double, Key> keys = new TreeMap<>();
		double weights = 0;
		for (int rank = 1; rank <= count; rank++) {
			keys.put(weights, new Key(prefix + "-" + rank, new Section()));
			weights += 1.0 / rank;
		}
		double total = weights;
		Supplier<Key> any = () -> Objects.requireNonNull(keys.floorEntry(ThreadLocalRandom.current().nextDouble(total)))
			.getValue();
		return run(rival, instances, (who) -> any, start, end);
	}

	/**
	 * Runs in the same way, but each thread has its own key and its own section.
	 * @param rival the rival, for messages
	 * @param instances how each instance locks
	 * @param prefix the prefix of the keys
	 * @param start when to start, on the monotonic clock
	 * @param end when to stop
	 * @return the observations of the threads
	 * @throws InterruptedException if interrupted
	 */
	public Tally runOnDistinctKeys(Rival rival, List<Rival.Lock> instances, String prefix, long start, long end)
			throws InterruptedException {
		return run(rival, instances, (who) -> {
			Key own = new Key(prefix + "-" + who, new Section());
			return () -> own;
		}, start, end);
	}

	private Tally run(Rival rival, List<Rival.Lock> instances, IntFunction<Supplier<Key>> keysOfThread, long start,
			long end) throws InterruptedException {
		List<Callable<Tally>> work = new ArrayList<>();
		for (int thread = 1; thread <= this.threads; thread++) {
			Worker worker = new Worker(thread, keysOfThread.apply(thread));
			Rival.Lock lock = instances.get((thread - 1) % instances.size());
			work.add(() -> worker.run(lock, start, end));
		}
		List<Tally> tallies = new ArrayList<>();
		for (Future<Tally> worker : this.executor.invokeAll(work)) {
			try {
				tallies.add(worker.get());
			}
			catch (ExecutionException ex) {
				throw new IllegalStateException("'" + rival + "' failed", ex.getCause());
			}
		}
		return Tally.merge(tallies);
	}

	private static void sleepUntil(long time) {
		for (long left = time - System.nanoTime(); left > 0; left = time - System.nanoTime()) {
			LockSupport.parkNanos(left);
		}
	}

	@Override
	public void close() {
		this.executor.shutdownNow();
	}

	private record Key(String name, Section section) {
	}

	private final class Worker {

		private final long who;

		private final Supplier<Key> keys;

		private final Samples waits = new Samples();

		private long served;

		private long finished;

		private long overlaps;

		Worker(long who, Supplier<Key> keys) {
			this.who = who;
			this.keys = keys;
		}

		Tally run(Rival.Lock lock, long start, long end) throws InterruptedException {
			sleepUntil(start);
			for (long asked = System.nanoTime(); asked < end; asked = System.nanoTime()) {
				Key key = this.keys.get();
				Rival.Hold hold = lock.acquire(key.name());
				long left;
				try {
					left = stay(key.section(), asked);
				}
				finally {
					hold.release();
				}
				this.finished++;
				if (left < end) {
					this.served++;
				}
			}
			return new Tally(new long[] { this.served }, this.waits.toArray(), this.finished, this.overlaps);
		}

		private long stay(Section section, long asked) {
			boolean alone = section.enter(this.who);
			long entered = System.nanoTime();
			this.waits.add(entered - asked);
			if (Contention.this.sectionNanos > 0) {
				sleepUntil(entered + Contention.this.sectionNanos);
			}
			long left = System.nanoTime();
			if (!section.leave(this.who) || !alone) {
				this.overlaps++;
			}
			return left;
		}

	}

}
