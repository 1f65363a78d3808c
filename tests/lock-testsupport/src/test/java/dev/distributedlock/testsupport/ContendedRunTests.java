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
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ContendedRunTests {

	@Test
	void storeThatExcludesBothInstancesHasNoOverlap() throws Exception {
		try (InMemoryLockStore store = new InMemoryLockStore()) {
			ContendedRun seen = ContendedRun.of(store, store, ContendedRunTests::aWhile);
			assertThat(seen.overlaps()).isZero();
			assertThat(seen.falls()).isZero();
			assertThat(seen.kept()).isTrue();
		}
	}

	@Test
	void storesThatDoNotKnowEachOtherAreFound() throws Exception {
		try (InMemoryLockStore one = new InMemoryLockStore(); InMemoryLockStore two = new InMemoryLockStore()) {
			ContendedRun seen = ContendedRun.of(one, two, ContendedRunTests::aWhile);
			assertThat(seen.overlaps()).isPositive();
			assertThat(seen.falls()).isPositive();
		}
	}

	/** Counts polls instead of time, which also passes while this process is paused. */
	private static Void aWhile() {
		AtomicInteger looks = new AtomicInteger();
		Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> looks.incrementAndGet() > 5);
		return null;
	}

}
