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
package dev.distributedlock.store.redis.autoconfigure;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.StartupFailure;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the startup with a server that restricts scripts, as managed services do.
 */
@Tag("merge")
class RejectedScriptsIntegrationTests {

	@ParameterizedTest
	@ValueSource(strings = { "redisson", "lettuce" })
	void everyCommandThatAScriptRequiresIsTriedAtStartup(String client) throws IOException {
		try (RedisServer server = RedisServer.start()) {
			for (String command : requiredCommands()) {
				server.send("ACL", "SETUSER", "default", "+@all", "-" + command);
				assertRejected(server, client, command, "can't run this command|no permissions to run");
				server.send("ACL", "SETUSER", "default", "+@all");
				assertThat((List<?>) server.send("KEYS", "*")).as("keys without " + command)
					.noneMatch((key) -> Long.valueOf(-1).equals(server.send("PTTL", key.toString())));
				server.send("FLUSHALL");
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "redisson,TIME", "lettuce,TIME", "redisson,HSET", "lettuce,HSET", "redisson,EVAL", "lettuce,EVAL",
			"redisson,EVALSHA", "lettuce,EVALSHA" })
	void commandThatTheServerLacksFailsAtStartup(String client, String command) {
		try (RedisServer server = RedisServer.start("--rename-command", command, "")) {
			assertRejected(server, client, command, "(?i)unknown (\\w+ )?command");
		}
	}

	/** Scripts call optional commands with {@code redis.pcall}. */
	private static Set<String> requiredCommands() throws IOException {
		Set<String> commands = new TreeSet<>();
		for (Resource script : new PathMatchingResourcePatternResolver()
			.getResources("classpath*:dev/distributedlock/store/redis/*.lua")) {
			Pattern.compile("redis\\.call\\('(\\w+)")
				.matcher(script.getContentAsString(StandardCharsets.UTF_8))
				.results()
				.forEach((call) -> commands.add(call.group(1)));
		}
		assertThat(commands).contains("TIME", "HGETALL");
		return commands;
	}

	private static void assertRejected(RedisServer server, String client, String command, String error) {
		new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(DataRedisAutoConfiguration.class, LettuceLockStoreAutoConfiguration.class,
							RedisLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class))
			.withPropertyValues("spring.data.redis.url=" + server.url(), "distributed-lock.redis.client=" + client,
					"distributed-lock.command-timeout=15s", "distributed-lock.redis.connect-timeout=15s")
			.run((context) -> {
				assertThat(context).as("without " + command).hasFailed();
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).as("without " + command).containsPattern(error);
				assertThat(analysis.getAction()).contains("reference/stores/redis.md#managed-services");
			});
	}

}
