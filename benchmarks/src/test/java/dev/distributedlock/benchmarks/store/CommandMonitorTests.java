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
package dev.distributedlock.benchmarks.store;

import dev.distributedlock.benchmarks.store.CommandMonitor.Count;
import dev.distributedlock.benchmarks.store.CommandMonitor.Line;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CommandMonitor}.
 */
@Tag("merge")
class CommandMonitorTests {

	@Test
	void commandOfAClientIsToldFromOneOfAScript() {
		assertThat(Line.parse("1700000000.123456 [0 127.0.0.1:50000] \"EVALSHA\" \"abc\" \"1\" \"[0 lua] \\\"x\\\"\""))
			.isEqualTo(new Line(false, "evalsha"));
		assertThat(Line.parse("1700000000.123456 [0 lua] \"hset\" \"key\"")).isEqualTo(new Line(true, "hset"));
		assertThat(Line.parse("1700000000.123456 [0 unix:/tmp/redis.sock] \"GET\" \"key\""))
			.isEqualTo(new Line(false, "get"));
	}

	@Test
	void whatIsNoCommandIsNone() {
		assertThat(Line.parse("OK")).isNull();
	}

	@Test
	void countIsPerOperation() {
		Count count = new Count(3001, 9000);
		assertThat(count.sentPer(1000)).isEqualTo(3.001);
		assertThat(count.executedPer(1000)).isEqualTo(9);
	}

}
