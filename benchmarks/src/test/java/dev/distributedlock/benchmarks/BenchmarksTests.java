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
package dev.distributedlock.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Benchmarks}, in processes of their own.
 */
@Tag("proof")
@Timeout(360)
@Tag("merge")
class BenchmarksTests {

	@TempDir
	private Path directory;

	@Test
	void failureEndsTheProcessAndWhatItHasStarted() throws IOException, InterruptedException {
		Path output = this.directory.resolve("output");
		// The last one is unknown: Redis and the clients of the others are there by then.
		Process process = start(output, "-Drivals=ours,RLock,Lettuce,Jedis", "parallel");
		try {
			assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
			assertThat(process.exitValue()).isEqualTo(1);
			assertThat(output).content().contains("'Jedis'");
			assertThat(process.descendants()).isEmpty();
		}
		finally {
			process.destroyForcibly();
		}
	}

	private static Process start(Path output, String setting, String word) throws IOException {
		String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
		List<String> command = List.of(java, setting, "-cp", System.getProperty("java.class.path"),
				Benchmarks.class.getName(), word);
		return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile()).start();
	}

}
