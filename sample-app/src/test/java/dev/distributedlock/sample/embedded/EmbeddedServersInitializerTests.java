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
package dev.distributedlock.sample.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

class EmbeddedServersInitializerTests {

	@TempDir
	private Path directory = Path.of("");

	@Test
	void redisOfTheUserIsUsedButNotManaged() {
		try (RedisServer redis = RedisServer.start()) {
			shop(redis.port()).run((context) -> {
				assertThat(context).doesNotHaveBean(EmbeddedServer.class);
				assertThat(store(context)).isEqualTo("redis");
			});
		}
	}

	@Test
	void processIdOfAnEarlierRunIsNotTakenForTheServer() throws IOException {
		try (RedisServer redis = RedisServer.start()) {
			Files.writeString(serverFile(redis.port() + ".pid"), ProcessHandle.current().pid() + "\n");
			shop(redis.port()).run((context) -> assertThat(context).doesNotHaveBean(EmbeddedServer.class));
		}
	}

	@Test
	void redisOfAnotherInstanceIsJoined() {
		EmbeddedServerTests.assumeRedis();
		int port = RedisServer.freePort();
		shop(port).run((first) -> shop(port).run((second) -> {
			assertThat(first).hasSingleBean(EmbeddedServer.class);
			assertThat(second).hasSingleBean(EmbeddedServer.class);
		}));
		Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> !new RedisProgram(port, false).responds());
	}

	@Test
	void redisWithAPasswordIsOnlyUsedIfThePasswordIsSet() {
		try (RedisServer redis = RedisServer.start("--requirepass", "secret")) {
			shop(redis.port()).run((context) -> {
				assertThat(store(context)).isEqualTo("jdbc");
				assertThat(context.getEnvironment().getProperty("info.shop.without-redis"))
					.contains("SPRING_DATA_REDIS_PASSWORD");
			});
			shop(redis.port()).withPropertyValues("spring.data.redis.password=secret")
				.run((context) -> assertThat(store(context)).isEqualTo("redis"));
		}
	}

	@Test
	void databaseIsUsedIfNoNamedPipeCanBeCreated() throws IOException {
		int port = RedisServer.freePort();
		Files.createFile(serverFile(port + ".pipe"));
		shop(port).run((context) -> assertThat(store(context)).isEqualTo("jdbc"));
	}

	private Path serverFile(String name) throws IOException {
		return Files.createDirectories(this.directory.resolve("servers")).resolve(name);
	}

	private ApplicationContextRunner shop(int redisPort) {
		return new ApplicationContextRunner().withInitializer(new EmbeddedServersInitializer())
			.withPropertyValues("shop.data-dir=" + this.directory, "spring.data.redis.port=" + redisPort);
	}

	private static String store(ApplicationContext context) {
		return context.getEnvironment().getProperty("distributed-lock.store", "redis");
	}

}
