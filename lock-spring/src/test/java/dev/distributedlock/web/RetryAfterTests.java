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
package dev.distributedlock.web;

import java.time.Duration;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockHolder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RetryAfterTests {

	@Test
	void isTheElapsedWaitTime() {
		assertThat(RetryAfter.seconds(busy(Duration.ofSeconds(5), null))).contains(5L);
		assertThat(RetryAfter.seconds(busy(Duration.ofSeconds(5), Duration.ofSeconds(27)))).contains(5L);
	}

	@Test
	void isNotLongerThanTheHoldersLease() {
		assertThat(RetryAfter.seconds(busy(Duration.ofSeconds(5), Duration.ofSeconds(3)))).contains(3L);
	}

	@Test
	void fractionsOfASecondAreRoundedUp() {
		assertThat(RetryAfter.seconds(busy(Duration.ofMillis(1001), null))).contains(2L);
		assertThat(RetryAfter.seconds(busy(Duration.ofSeconds(9), Duration.ofMillis(2500)))).contains(3L);
	}

	@Test
	void isAtLeastOneSecond() {
		assertThat(RetryAfter.seconds(busy(Duration.ZERO, Duration.ofSeconds(27)))).contains(1L);
		assertThat(RetryAfter.seconds(busy(Duration.ofSeconds(5), Duration.ofMillis(-2)))).contains(1L);
	}

	@Test
	void isAbsentIfTheWaitTimeIsUnknown() {
		assertThat(RetryAfter.seconds(new LockBusyException("busy"))).isEmpty();
	}

	private static LockBusyException busy(Duration waitTime, @Nullable Duration remaining) {
		LockHolder holder = (remaining != null) ? new LockHolder("other", 7, Duration.ZERO, remaining) : null;
		return new LockBusyException("Lock 'stock:secret' not acquired", "stock", waitTime, holder);
	}

}
