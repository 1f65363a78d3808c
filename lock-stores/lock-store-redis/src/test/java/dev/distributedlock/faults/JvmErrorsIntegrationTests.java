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
package dev.distributedlock.faults;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A stack overflow fails its call, and the lock is free afterwards.
 */
@Tag("proof")
class JvmErrorsIntegrationTests {

	@Test
	void infiniteRecursionThroughOneLockReleasesIt() throws Exception {
		run("-Xmx128m", "nested");
	}

	// The first call that ever finishes is at the top of the full stack, where there is
	// no room to load classes and link call sites.
	@Test
	void infiniteRecursionReleasesItsLockInAJvmThatHasNeverReleasedOne() throws Exception {
		run("-Xmx128m", "cold");
	}

	private static List<String> run(String option, String... arguments) throws Exception {
		List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", option,
				"-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
				JvmErrors.class.getName()));
		command.addAll(List.of(arguments));
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		CompletableFuture.delayedExecutor(5, TimeUnit.MINUTES).execute(process::destroyForcibly);
		List<String> said = new ArrayList<>();
		List<String> all = new ArrayList<>();
		try (BufferedReader output = new BufferedReader(
				new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
			for (String line = output.readLine(); line != null; line = output.readLine()) {
				all.add(line);
				if (line.startsWith("right: ") || line.startsWith("wrong: ") || line.equals("through")) {
					said.add(line);
				}
			}
		}
		finally {
			process.destroyForcibly();
		}
		assertThat(said).as(() -> String.join("\n", all.subList(Math.max(0, all.size() - 40), all.size())))
			.noneMatch((line) -> line.startsWith("wrong"))
			.endsWith("through")
			.hasSizeGreaterThan(1);
		return all;
	}

}
