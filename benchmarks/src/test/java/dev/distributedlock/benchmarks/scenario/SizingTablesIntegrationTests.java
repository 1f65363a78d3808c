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

package dev.distributedlock.benchmarks.scenario;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

import dev.distributedlock.benchmarks.harness.Report;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs {@link SizingTables} with a tiny fleet.
 */
@Tag("merge")
@Timeout(360)
class SizingTablesIntegrationTests {

	private static final Map<String, String> SETTINGS = Map.of("stores", "redis", "idle", "100ms", "candidates", "2",
			"window", "100ms", "instances", "2", "callers", "1,4", "work", "10ms", "slice", "100ms");

	@AfterEach
	void clearSettings() {
		SETTINGS.keySet().forEach(System::clearProperty);
	}

	@Test
	void eachTableHasARowWithCounts() throws Exception {
		SETTINGS.forEach(System::setProperty);
		ByteArrayOutputStream output = new ByteArrayOutputStream();
		new SizingTables(new Report(new PrintStream(output, true, StandardCharsets.UTF_8))).run();
		assertThat(output.toString(StandardCharsets.UTF_8).replace(" |", ";"))
			.containsPattern("redis; [1-9]; \\d+; \\d+; [1-9]\\d*;")
			.containsPattern("redis; [1-9]; [\\d.]+; [\\d.]+; \\d+\\.\\d;")
			.containsPattern("redis; [\\d.]+ / [\\d.]+; [\\d.]+ / [\\d.]+; 0% / 0%; 1 / [1-4];");
	}

}
