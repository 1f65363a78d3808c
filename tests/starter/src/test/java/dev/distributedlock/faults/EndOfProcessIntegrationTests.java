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

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.leader.LeadershipEvent;
import dev.distributedlock.store.redis.autoconfigure.RedisLockStoreAutoConfiguration;
import dev.distributedlock.testsupport.JavaProcess;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a locked method may shut down the application, which then exits just like
 * one without locks. The shutdown timeout is too long to wait for.
 */
@Tag("merge")
class EndOfProcessIntegrationTests {

	private final RedisKeys keys = new RedisKeys();

	@TempDir
	private Path directory;

	@ParameterizedTest
	@EnumSource(names = { "EXITS", "CLOSES", "LEADER_EXITS" })
	void applicationWithoutAServerEndsInTime(Way way) {
		end(way, List.of("--distributed-lock.store=in-memory"));
	}

	@ParameterizedTest
	@EnumSource
	void applicationWithRedisEndsInTime(Way way) {
		RedisServer redis = RedisServer.shared();
		end(way, List.of("--spring.data.redis.url=" + redis.url(),
				"--distributed-lock.key-prefix=" + this.keys.prefix()));
		// System.exit() does not return to the method, whose lock the closed context left
		// alone.
		if (way != Way.CLOSES_AND_EXITS) {
			this.keys.assertNoneLeft(redis);
		}
	}

	private void end(Way way, List<String> store) {
		List<String> arguments = new ArrayList<>(
				List.of(way.name(), "--spring.main.banner-mode=off", "--distributed-lock.shutdown-timeout=10m"));
		arguments.addAll(store);
		if (way == Way.LEADER_EXITS) {
			arguments.add("--distributed-lock.leader.elections=settlements");
		}
		try (JavaProcess process = JavaProcess.start(this.directory, way.name(), 128, Job.class, arguments)) {
			assertThat(process.awaitEnd()).as("exit code: %s", process.lines()).isEqualTo(way.code);
			assertThat(process.lines()).contains("done").noneMatch((line) -> line.contains("WARN"));
		}
	}

	/** What a locked method, or an election listener, does at its end. */
	enum Way {

		EXITS(3), CLOSES(0), CLOSES_AND_EXITS(0), LEADER_EXITS(4);

		private final int code;

		Way(int code) {
			this.code = code;
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ AopAutoConfiguration.class, DataRedisAutoConfiguration.class,
			InMemoryLockStoreAutoConfiguration.class, RedisLockStoreAutoConfiguration.class,
			DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class })
	static class Job {

		public static void main(String[] arguments) {
			JavaProcess.endWithInput();
			ConfigurableApplicationContext context = new SpringApplicationBuilder(Job.class)
				.properties("spring.main.web-application-type=none")
				.run(arguments);
			Way way = Way.valueOf(arguments[0]);
			if (way == Way.LEADER_EXITS) {
				new CompletableFuture<>().join();
			}
			context.getBean(Settlement.class).run(way);
			context.close();
		}

		@Bean
		Settlement settlement(ConfigurableApplicationContext context) {
			return new Settlement(context);
		}

	}

	static class Settlement {

		private final ConfigurableApplicationContext context;

		Settlement(ConfigurableApplicationContext context) {
			this.context = context;
		}

		@DistributedLock(name = "settlement")
		public void run(Way way) {
			System.out.println("done");
			switch (way) {
				case EXITS -> System.exit(3);
				case CLOSES -> this.context.close();
				case CLOSES_AND_EXITS -> System.exit(SpringApplication.exit(this.context));
				case LEADER_EXITS -> throw new IllegalArgumentException("done by the listener");
			}
		}

		@EventListener
		public void leads(LeadershipEvent event) {
			System.out.println("done");
			System.exit(Way.LEADER_EXITS.code);
		}

	}

}
