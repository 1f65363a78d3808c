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
package dev.distributedlock.store.kubernetes;

import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Throttle}.
 */
class ThrottleTests {

	private final AtomicLong clock = new AtomicLong(-7);

	private final Throttle throttle = new Throttle(this.clock::get);

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			429 | 8                             | 8
			429 | 0                             | 1
			429 |                               | 1
			429 | soon                          | 1
			429 | 999999999999                  | 300
			429 | Sat, 26 Dec 2026 10:00:20 GMT | 20
			503 | 5                             | 5
			503 |                               | 0
			200 | 5                             | 0
			""")
	void pauseIsWhatTheResponseAsksFor(int status, String retryAfter, int seconds) {
		observe(status, retryAfter);
		assertThat(Duration.ofNanos(this.throttle.remainingNanos())).hasSeconds(seconds);
	}

	@Test
	void laterResponseDoesNotShortenThePause() {
		observe(429, "8");
		this.clock.addAndGet(Duration.ofSeconds(3).toNanos());
		observe(429, "1");
		observe(200, null);
		assertThat(Duration.ofNanos(this.throttle.remainingNanos())).hasSeconds(5);
		this.clock.addAndGet(Duration.ofSeconds(6).toNanos());
		assertThat(this.throttle.remainingNanos()).isZero();
	}

	private void observe(int status, String retryAfter) {
		this.throttle.observe(status, HttpHeaders.of(Map.of("date", List.of("Sat, 26 Dec 2026 10:00:00 GMT"),
				"retry-after", (retryAfter != null) ? List.of(retryAfter) : List.of()), (name, value) -> true));
	}

}
