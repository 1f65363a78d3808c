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

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A run in which threads of two instances compete for a few locks while the store has
 * faults.
 *
 * @param sections how many sections there were
 * @param overlaps how many of them began while another one was valid
 * @param falls how many tokens were not larger than the previous one
 * @param lost how many grants were lost
 * @param kept whether a lock that was held throughout was never lost
 * @param failures the numbers of failed acquisitions, by message
 */
public record ContendedRun(int sections, int overlaps, int falls, int lost, boolean kept,
		Map<String, Integer> failures) {

	private static final int KEYS = 3;

	private static final int THREADS = 8;

	/** Fewer sections would not be meaningful. */
	private static final int ENOUGH = 100;

	/** The lease of the lock that is held throughout, unless the store has a limit. */
	private static final Duration KEPT = Duration.ofSeconds(60);

	/** The longest section, in nanoseconds. */
	private static final int LONGEST = 3_000_000;

	/**
	 * Runs until the faults are over, and then releases all locks.
	 * @param one the store of one instance
	 * @param two the store of the other
	 * @param faults causes the faults, on this thread
	 * @return the observations
	 */
	public static ContendedRun of(LockStore one, LockStore two, Callable<?> faults) throws Exception {
		return of(one, two, KEYS, THREADS, faults);
	}

	static ContendedRun of(LockStore one, LockStore two, int keys, int threads, Callable<?> faults) throws Exception {
		try (DefaultLockRegistry first = registry(one, "a"); DefaultLockRegistry second = registry(two, "b")) {
			Sections sections = new Sections(keys);
			LockLease held = first.acquire(kept(one.traits().maxLease()));
			ExecutorService executor = Executors.newFixedThreadPool(threads);
			AtomicBoolean over = new AtomicBoolean();
			CountDownLatch ended = new CountDownLatch(threads);
			for (int i = 0; i < threads; i++) {
				DefaultLockRegistry registry = (i % 2 == 0) ? first : second;
				Random random = new Random(i);
				executor.execute(() -> {
					try {
						while (!over.get()) {
							sections.run(registry, random.nextInt(keys), random.nextInt(LONGEST));
						}
					}
					finally {
						ended.countDown();
					}
				});
			}
			try {
				faults.call();
				sections.awaitEnough();
			}
			finally {
				over.set(true);
				executor.shutdown();
			}
			if (!ended.await(60, TimeUnit.SECONDS)) {
				throw new AssertionError("Threads do not end");
			}
			for (int key = 0; key < keys; key++) {
				// The lock must be available again; the store may still be recovering.
				second.acquire(request(key).waitTime(Duration.ofSeconds(120))).close();
			}
			boolean kept = held.isValid();
			if (kept) {
				held.close();
			}
			return sections.result(kept);
		}
	}

	/**
	 * Asserts that the locks were exclusive, with rising tokens, and that there were
	 * sections.
	 */
	public void assertSafe() {
		assertThat(this.overlaps).as("overlaps in %s", this).isZero();
		assertThat(this.falls).as("tokens that fell in %s", this).isZero();
		assertThat(this.sections).as("sections in %s", this).isGreaterThan(ENOUGH);
	}

	private static DefaultLockRegistry registry(LockStore store, String instance) {
		return DefaultLockRegistry.builder(store).instance(instance).build();
	}

	private static LockRequest kept(Duration maxLease) {
		return LockRequest.of("kept")
			.waitTime(Duration.ofSeconds(120))
			.leaseTime((KEPT.compareTo(maxLease) < 0) ? KEPT : maxLease);
	}

	private static LockRequest request(int key) {
		return LockRequest.of("run", key).waitTime(Duration.ofSeconds(20)).leaseTime(Duration.ofSeconds(4));
	}

	/** The sections of the threads, and the observations in them. */
	private static final class Sections {

		private final List<List<LockLease>> inside = new ArrayList<>();

		private final List<List<Long>> tokens = new ArrayList<>();

		private final AtomicInteger count = new AtomicInteger();

		private final AtomicInteger overlaps = new AtomicInteger();

		private final AtomicInteger lost = new AtomicInteger();

		private final Map<String, Integer> failures = new ConcurrentHashMap<>();

		private Sections(int keys) {
			for (int i = 0; i < keys; i++) {
				this.inside.add(new ArrayList<>());
				this.tokens.add(Collections.synchronizedList(new ArrayList<>()));
			}
		}

		/** On a slow machine, there may be few until the faults are over. */
		private void awaitEnough() throws InterruptedException {
			for (int look = 0; look < 600 && this.count.get() <= ENOUGH; look++) {
				TimeUnit.MILLISECONDS.sleep(100);
			}
		}

		private void run(DefaultLockRegistry registry, int key, long nanos) {
			try (LockLease lease = registry.acquire(request(key))) {
				enter(key, lease);
				this.count.incrementAndGet();
				LockSupport.parkNanos(nanos);
				leave(key, lease);
			}
			catch (LockLostException ex) {
				this.lost.incrementAndGet();
			}
			catch (DistributedLockException ex) {
				this.failures.merge(String.valueOf(ex.getMessage()).replaceAll("\\d+", "#"), 1, Integer::sum);
			}
		}

		/**
		 * Only valid leases exclude each other. One may end within its section while this
		 * JVM is paused.
		 */
		private void enter(int key, LockLease lease) {
			List<LockLease> others = this.inside.get(key);
			synchronized (others) {
				if (lease.isValid()) {
					if (others.stream().anyMatch(LockLease::isValid)) {
						this.overlaps.incrementAndGet();
					}
					this.tokens.get(key).add(lease.token());
				}
				others.add(lease);
			}
		}

		private void leave(int key, LockLease lease) {
			List<LockLease> others = this.inside.get(key);
			synchronized (others) {
				others.remove(lease);
			}
		}

		private ContendedRun result(boolean kept) {
			int falls = 0;
			for (List<Long> all : this.tokens) {
				for (int i = 1; i < all.size(); i++) {
					if (all.get(i) <= all.get(i - 1)) {
						falls++;
					}
				}
			}
			return new ContendedRun(this.count.get(), this.overlaps.get(), falls, this.lost.get(), kept,
					new TreeMap<>(this.failures));
		}

	}

}
