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
package dev.distributedlock.benchmarks.interfaces;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import dev.distributedlock.benchmarks.harness.ChildProcess;
import dev.distributedlock.benchmarks.harness.Report;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Runs {@link InterfacesBenchmark} with a few calls. It fails if a row does not lock.
 */
@Tag("merge")
@Timeout(360)
class InterfacesBenchmarkIntegrationTests {

	private static final Map<String, String> SETTINGS = Map.of("threads", "1", "rounds", "2", "calls", "2",
			"warmup-calls", "1", "cold-rounds", "1", "cold-calls", "3", "jvm", ChildProcess.QUICK_COMPILER);

	@AfterEach
	void clearSettings() {
		SETTINGS.keySet().forEach(System::clearProperty);
		List.of("phases", "rows").forEach(System::clearProperty);
	}

	@Test
	void eachRowOnRedisIsMeasuredAfterWarmUp() {
		List<String> rows = Arrays.stream(Api.values()).filter((api) -> api != Api.JOB).map(Api::label).toList();
		String output = run("warm", String.join(",", rows));
		assertThat(rows)
			.allSatisfy((row) -> assertThat(output).containsPattern("; " + row + "[^;]*;[^;]+; 2 × [12]; \\d"));
		assertThat(output).contains("; keys-10;", "; keys-100;", "; flow-20000, per element;");
	}

	@Test
	void jobIsMeasuredWithAndWithoutItsFirstCall() {
		assertThat(run("cold", "job")).contains("; job; ShedLock; 1 × 3;", "; job; ShedLock; 1 × 2;");
	}

	@Test
	void unknownRowIsRejected() {
		assertThatIllegalArgumentException().isThrownBy(() -> run("warm", "mutex"))
			.withMessageContainingAll("mutex", "annotation");
	}

	private static String run(String phase, String rows) {
		SETTINGS.forEach(System::setProperty);
		System.setProperty("phases", phase);
		System.setProperty("rows", rows);
		ByteArrayOutputStream output = new ByteArrayOutputStream();
		new InterfacesBenchmark(new Report(new PrintStream(output, true, StandardCharsets.UTF_8))).run();
		return output.toString(StandardCharsets.UTF_8).replaceAll(" ?\\|", ";");
	}

}
