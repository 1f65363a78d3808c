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
package dev.distributedlock.store.redis;

import java.util.concurrent.TimeUnit;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class PulseTests {

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			frozen until the gate has expired      | 1 |  5 |  1 | true
			frozen twice with a tick in between    | 1 |  5 |  2 | true
			frozen, and then slow to reconnect     | 1 | 60 | 10 | true
			frozen for a part of a long period     | 8 | 12 |  8 | true
			frozen too briefly for the gate        | 1 |  4 |  0 | false
			the same in a cluster                  | 8 | 11 |  1 | false
			running during an outage               | 1 |  6 |  5 | false
			busy during a long outage              | 8 | 60 | 55 | false
			""")
	void onlyAPauseThatExplainsAnExpiredGateCounts(String situation, long period, long elapsed, long awake,
			boolean paused) {
		Pulse now = new Pulse(TimeUnit.SECONDS.toNanos(elapsed), TimeUnit.SECONDS.toNanos(awake));
		assertThat(now.isPausedSince(new Pulse(0, 0), TimeUnit.SECONDS.toNanos(period))).isEqualTo(paused);
	}

}
