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

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link LogThrottle}. */
class LogThrottleTests {

	private final AtomicLong seconds = new AtomicLong(-100);

	private final LogThrottle throttle = new LogThrottle(() -> TimeUnit.SECONDS.toNanos(this.seconds.get()));

	@Test
	void eachSubjectIsLoggedOnceAMinute() {
		assertThat(this.throttle.tryAcquire("orders")).isTrue();
		this.seconds.addAndGet(59);
		assertThat(this.throttle.tryAcquire("orders")).isFalse();
		assertThat(this.throttle.tryAcquire("stock")).isTrue();
		this.seconds.addAndGet(1);
		assertThat(this.throttle.tryAcquire("orders")).isTrue();
	}

	@Test
	void numberOfSubjectsIsLimited() {
		assertThat(IntStream.range(0, 1000).filter((i) -> this.throttle.tryAcquire("order-" + i))).hasSize(20);
	}

}
