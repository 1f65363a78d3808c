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
package dev.distributedlock.engine;

import java.time.Duration;
import java.util.Random;

import dev.distributedlock.LockHolder;
import dev.distributedlock.store.StoreTraits;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the polling interval of waiters.
 */
class BackoffTests {

	@Test
	void lockWithoutAnExpiryIsNotPolledConstantly() {
		Backoff backoff = new Backoff(/* signals= */ true, new Random()::nextLong);
		LockHolder holder = new LockHolder("there", 1, Duration.ofSeconds(5), Duration.ZERO);
		Duration pauses = Duration.ZERO;
		for (int i = 0; i < 12; i++) {
			pauses = pauses.plusNanos(backoff.afterDenial(holder));
		}
		assertThat(pauses).isGreaterThan(Duration.ofSeconds(1));
	}

	@Test
	void leaseExpiryIsNotMissed() {
		Backoff backoff = new Backoff(/* signals= */ true, new Random()::nextLong);
		LockHolder holder = new LockHolder("there", 1, Duration.ofSeconds(5), Duration.ofMillis(100));
		assertThat(Duration.ofNanos(backoff.afterDenial(holder))).isBetween(Duration.ofMillis(100),
				Duration.ofMillis(110));
	}

	@Test
	void endlessLeaseIsPolledLikeALongLease() {
		Backoff backoff = new Backoff(/* signals= */ true, new Random()::nextLong);
		LockHolder holder = new LockHolder("there", 1, Duration.ofSeconds(5), StoreTraits.UNLIMITED);
		assertThat(Duration.ofNanos(backoff.afterDenial(holder))).isBetween(Duration.ofMillis(500),
				Duration.ofSeconds(1));
	}

	@Test
	void leaseOfUnknownLengthIsNotTreatedAsExpired() {
		Backoff backoff = new Backoff(/* signals= */ true, new Random()::nextLong);
		LockHolder holder = new LockHolder("there", 1, null, null);
		assertThat(Duration.ofNanos(backoff.afterDenial(holder))).isBetween(Duration.ofMillis(500),
				Duration.ofSeconds(1));
		assertThat(LockMessages.held(holder, false)).isEqualTo(", held by another caller");
	}

}
