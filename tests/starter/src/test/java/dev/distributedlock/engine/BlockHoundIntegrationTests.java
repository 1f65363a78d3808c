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

import java.nio.file.Path;
import java.util.List;

import dev.distributedlock.testsupport.JavaProcess;
import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that reactive calls do not block an event loop, from the first call on.
 * BlockHound cannot be uninstalled, so it runs in a separate JVM.
 */
@Tag("merge")
class BlockHoundIntegrationTests {

	private static final List<String> OPTIONS = List.of("-Xmx256m", "-XX:+AllowRedefinitionToAddDeleteMethods",
			"-XX:+EnableDynamicAgentLoading", "-Djdk.attach.allowAttachSelf=true");

	@Test
	void onlyThePlantedCallBlocks(@TempDir Path directory) {
		try (RedisServer redis = RedisServer.start();
				JavaProcess process = JavaProcess.start(directory, "calls", OPTIONS, ReactiveCalls.class,
						List.of(redis.url(), "in-memory", "redisson", "lettuce"))) {
			process.await("done");
			assertThat(process.lines()).as(String.join("\n", process.lines()))
				.filteredOn((line) -> line.startsWith("Blocking call"))
				.containsOnly("Blocking call in: planted");
		}
	}

}
