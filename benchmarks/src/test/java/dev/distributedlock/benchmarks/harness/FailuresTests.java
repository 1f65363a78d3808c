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
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.benchmarks.harness.Rival.Hold;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Failures}.
 */
class FailuresTests {

	private static final Hold HOLD = () -> {
	};

	private final Failures failures = new Failures(Duration.ofHours(1));

	@Test
	void callInTimeIsNoFailure() throws InterruptedException {
		this.failures.of((key) -> HOLD).acquire("key").release();
		assertThat(this.failures.reset()).isZero();
	}

	@Test
	void callThatTakesLongerThanTheWaitTimeIsAFailure() throws InterruptedException {
		Failures impatient = new Failures(Duration.ofNanos(-1));
		impatient.of((key) -> HOLD).acquire("key").release();
		assertThat(impatient.reset()).isEqualTo(1);
		assertThat(impatient.reset()).isZero();
	}

	@Test
	void exceptionsOfAcquisitionsAndReleasesAreCounted() throws InterruptedException {
		AtomicInteger attempts = new AtomicInteger();
		this.failures.of((key) -> {
			if (attempts.incrementAndGet() < 3) {
				throw failure();
			}
			return () -> {
				throw failure();
			};
		}).acquire("key").release();
		assertThat(this.failures.reset()).isEqualTo(3);
	}

	private static LockStoreException failure() {
		return new LockStoreException("out of order", null, true);
	}

}
