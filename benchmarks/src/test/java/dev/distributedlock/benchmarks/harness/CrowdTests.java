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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

import dev.distributedlock.benchmarks.harness.Rival.Client;
import dev.distributedlock.benchmarks.harness.Rival.Lock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Crowd}.
 */
@Timeout(120)
class CrowdTests {

	private static final int SIZE = 200;

	private final ReentrantLock lock = new ReentrantLock(true);

	private final Lock locked = (key) -> {
		this.lock.lockInterruptibly();
		return this.lock::unlock;
	};

	@Test
	void everybodyGetsTheLockOnceItIsFree() throws InterruptedException {
		this.lock.lock();
		Crowd crowd = crowd(this.locked);
		crowd.awaitAsking();
		long start = System.nanoTime();
		this.lock.unlock();
		Crowd.Result result = crowd.await(start, Duration.ofSeconds(30));
		assertThat(result.failures()).isZero();
		assertThat(result.overlaps()).isZero();
		assertThat(result.failure()).isEmpty();
		assertThat(result.nanos()).isBetween(1L, TimeUnit.SECONDS.toNanos(30));
	}

	@Test
	void whoWaitsForTooLongIsSentAwayAndCountsAsAFailure() throws InterruptedException {
		this.lock.lock();
		Crowd.Result result = crowd(this.locked).await(System.nanoTime(), Duration.ofMillis(50));
		this.lock.unlock();
		assertThat(result.failures()).isEqualTo(SIZE);
		assertThat(result.failure()).hasValueSatisfying((text) -> assertThat(text).contains("InterruptedException"));
	}

	@Test
	void failureOfTheLockIsCountedWithItsReason() throws InterruptedException {
		Crowd.Result result = crowd((key) -> {
			throw new IllegalStateException("no connection for " + key);
		}).await(System.nanoTime(), Duration.ofSeconds(30));
		assertThat(result.failures()).isEqualTo(SIZE);
		assertThat(result.failure())
			.hasValueSatisfying((text) -> assertThat(text).contains("no connection for wanted"));
	}

	private static Crowd crowd(Lock lock) {
		return new Crowd(new Rival("tested", Client.NONE, lock), "wanted", SIZE);
	}

}
