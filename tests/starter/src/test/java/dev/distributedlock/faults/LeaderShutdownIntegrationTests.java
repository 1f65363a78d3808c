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

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.leader.LeadershipEvent;
import dev.distributedlock.store.redis.autoconfigure.RedisLockStoreAutoConfiguration;
import dev.distributedlock.testsupport.JavaProcess;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the example of the leader guide with two processes. The leader gets SIGTERM
 * during a step. The lease and the shutdown timeout are too long to wait for.
 */
@Tag("merge")
class LeaderShutdownIntegrationTests {

	private final RedisKeys keys = new RedisKeys();

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void nextLeaderWaitsForTheRunningStep(boolean awaitTermination) throws Exception {
		Path endOfStep = this.directory.resolve("end-of-step");
		List<String> arguments = List.of("--end-of-step=" + endOfStep, "--spring.main.web-application-type=none",
				"--spring.data.redis.url=" + RedisServer.shared().url(),
				"--spring.task.scheduling.shutdown.await-termination=" + awaitTermination,
				"--spring.task.scheduling.shutdown.await-termination-period=1m",
				"--distributed-lock.key-prefix=" + this.keys.prefix(), "--distributed-lock.leader.elections=price-feed",
				"--distributed-lock.locks.price-feed.lease-time=10m", "--distributed-lock.shutdown-timeout=10m");
		try (JavaProcess leader = JavaProcess.start(this.directory, "leader", 128, PriceFeed.class, arguments)) {
			leader.await("step begins");
			try (JavaProcess next = JavaProcess.start(this.directory, "next", 128, PriceFeed.class, arguments)) {
				next.await("started");
				leader.signal("-TERM");
				leader.await("leads: false");
				Awaitility.await("no second leader")
					.during(Duration.ofSeconds(2))
					.until(() -> !next.lines().contains("leads: true"));
				Files.createFile(endOfStep);
				next.await("step begins");
				leader.awaitEnd();
				assertThat(leader.lines()).contains("step ends").noneMatch((line) -> line.contains("WARN"));
				next.signal("-TERM");
				next.awaitEnd();
			}
		}
		this.keys.assertNoneLeft(RedisServer.shared());
	}

	/** The example, with a step that lasts until a file exists. */
	@EnableScheduling
	@ImportAutoConfiguration({ TaskSchedulingAutoConfiguration.class, DataRedisAutoConfiguration.class,
			RedisLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class })
	static class PriceFeed {

		private final LeaderElection leader;

		private final Path endOfStep;

		PriceFeed(@Qualifier("price-feed") LeaderElection leader, @Value("${end-of-step}") String endOfStep) {
			this.leader = leader;
			this.endOfStep = Path.of(endOfStep);
		}

		public static void main(String[] arguments) {
			JavaProcess.endWithInput();
			SpringApplication.run(PriceFeed.class, arguments);
			System.out.println("started");
		}

		@Scheduled(fixedDelay = 1, timeUnit = TimeUnit.SECONDS)
		public void read() {
			this.leader.attach().ifPresent((step) -> {
				try (step) {
					System.out.println("step begins");
					Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> Files.exists(this.endOfStep));
					System.out.println("step ends");
				}
			});
		}

		@EventListener
		void changed(LeadershipEvent event) {
			System.out.println("leads: " + event.leads());
		}

	}

}
