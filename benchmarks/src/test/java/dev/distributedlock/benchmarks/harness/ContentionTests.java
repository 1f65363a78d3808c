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
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

import dev.distributedlock.benchmarks.harness.Rival.Client;
import dev.distributedlock.benchmarks.harness.Rival.Lock;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link Contention}.
 */
@Tag("merge")
class ContentionTests {

	private static final Lock NO_LOCK = (key) -> () -> {
	};

	private static final Predicate<Tally> SERVED = (tally) -> tally.acquisitions() > 0;

	private static final Predicate<Tally> OVERLAP = (tally) -> tally.overlaps() > 0;

	private final ReentrantLock lock = new ReentrantLock(true);

	private final Lock locked = (key) -> {
		this.lock.lockInterruptibly();
		return this.lock::unlock;
	};

	@Test
	void lockExcludesAndItsFiguresAddUp() {
		Tally tally = runUntil(SERVED, this.locked, Duration.ofMillis(1), 300);
		assertThat(tally.overlaps()).isZero();
		assertThat(tally.acquisitions()).isBetween(1L, 300L);
		assertThat(tally.finished()).isBetween(tally.acquisitions(), tally.acquisitions() + 4);
		assertThat(tally.waits()).hasSize((int) tally.finished());
	}

	@Test
	void overlapIsNoticedInALongSection() {
		assertThat(runUntil(OVERLAP, NO_LOCK, Duration.ofMillis(1), 100).overlaps()).isPositive();
	}

	@Test
	void overlapIsNoticedInAnEmptySection() {
		assertThat(runUntil(OVERLAP, NO_LOCK, Duration.ZERO, 500).overlaps()).isPositive();
	}

	@Test
	void lockThatLeaksNowAndThenIsNoticed() {
		ThreadLocal<Integer> count = ThreadLocal.withInitial(() -> 0);
		Lock leaky = (key) -> {
			count.set(count.get() + 1);
			return (count.get() % 50 == 0) ? NO_LOCK.acquire(key) : this.locked.acquire(key);
		};
		assertThat(runUntil(OVERLAP, leaky, Duration.ofMillis(1), 1000).overlaps()).isPositive();
	}

	@Test
	void popularKeysFollowZipfsLawAndEachHasItsOwnSection() throws InterruptedException {
		Map<String, ReentrantLock> locks = new ConcurrentHashMap<>();
		Map<String, Double> calls = new ConcurrentHashMap<>();
		Lock byKey = (key) -> {
			calls.merge(key, 1.0, Double::sum);
			ReentrantLock own = locks.computeIfAbsent(key, (same) -> new ReentrantLock());
			own.lockInterruptibly();
			return own::unlock;
		};
		while (calls.getOrDefault("key-4", 0.0) < 5_000) {
			assertThat(runOnPopularKeys(byKey).overlaps()).isZero();
		}
		assertThat(calls).containsOnlyKeys("key-1", "key-2", "key-3", "key-4");
		assertThat(calls.getOrDefault("key-1", 0.0) / calls.getOrDefault("key-4", 0.0)).isBetween(3.5, 4.5);
		Awaitility.await().atMost(1, TimeUnit.MINUTES).until(() -> runOnPopularKeys(NO_LOCK), OVERLAP);
	}

	private static Tally runOnPopularKeys(Lock lock) throws InterruptedException {
		try (Contention contention = new Contention(4, Duration.ZERO)) {
			long start = System.nanoTime();
			return contention.runOnPopularKeys(new Rival("tested", Client.NONE, lock), List.of(lock), "key", 4, start,
					start + TimeUnit.MILLISECONDS.toNanos(100));
		}
	}

	@Test
	void failureOfALockNamesTheRival() {
		assertThatIllegalStateException().isThrownBy(() -> run((key) -> {
			throw new IllegalArgumentException("out of order");
		}, Duration.ZERO, 60_000)).withMessageContaining("tested").havingRootCause().withMessage("out of order");
	}

	/** The JVM may be paused for a whole run, which then shows nothing. */
	private static Tally runUntil(Predicate<Tally> enough, Lock lock, Duration section, long millis) {
		return Awaitility.await("a run that shows something")
			.atMost(1, TimeUnit.MINUTES)
			.until(() -> run(lock, section, millis), enough);
	}

	private static Tally run(Lock lock, Duration section, long millis) throws InterruptedException {
		try (Contention contention = new Contention(4, section)) {
			long start = System.nanoTime();
			return contention.run(new Rival("tested", Client.NONE, lock), "key", start,
					start + TimeUnit.MILLISECONDS.toNanos(millis));
		}
	}

}
