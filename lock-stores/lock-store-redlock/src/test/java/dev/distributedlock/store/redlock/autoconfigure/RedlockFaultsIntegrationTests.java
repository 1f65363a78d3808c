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
package dev.distributedlock.store.redlock.autoconfigure;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.ContendedFaults;
import dev.distributedlock.testsupport.ContendedRun;
import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two instances compete for locks while servers are killed, which lose their data.
 */
@Tag("proof")
class RedlockFaultsIntegrationTests {

	private final List<RedisServer> servers = Stream.generate(() -> RedisServer.start()).limit(5).toList();

	private final String addresses = this.servers.stream().map(RedisServer::url).collect(Collectors.joining(","));

	private final ApplicationContextRunner instance = instance(this.addresses, "5s");

	/** The restart delay is also the longest lease. */
	private static ApplicationContextRunner instance(String addresses, String restartDelay) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(RedlockLockStoreAutoConfiguration.class))
			.withPropertyValues("distributed-lock.store=redlock",
					"distributed-lock.redlock.restart-delay=" + restartDelay,
					"distributed-lock.redlock.store-timeout=1s", "distributed-lock.redlock.fail-fast=false",
					"distributed-lock.redlock.addresses=" + addresses);
	}

	@AfterEach
	void stop() {
		this.servers.forEach(RedisServer::close);
	}

	@Test
	void contendedLocksSurviveAPauseAStallAndAKilledWaiter(@TempDir Path directory) throws Exception {
		instance(this.addresses, "15s").run((context) -> {
			LockStore store = context.getBean(LockStore.class);
			awaitAllVotes(store);
			ContendedFaults.check(store, (stalled) -> this.servers.forEach((server) -> server.stall(stalled)),
					directory, Contender.class, this.addresses);
		});
	}

	@Test
	@Tag("smoke")
	void noGrantIsWrongWhileTwoOfFiveServersAtATimeAreKilled() {
		this.instance.run((first) -> this.instance.run((second) -> {
			List<LockStore> stores = List.of(first.getBean(LockStore.class), second.getBean(LockStore.class));
			stores.forEach(RedlockFaultsIntegrationTests::awaitAllVotes);
			ContendedRun run = ContendedRun.of(stores.get(0), stores.get(1), () -> {
				for (int i = 0; i < 6; i += 2) {
					RedisServer one = this.servers.get(i % 5);
					RedisServer other = this.servers.get((i + 1) % 5);
					one.kill();
					other.kill();
					one.launch();
					other.launch();
					stores.forEach(RedlockFaultsIntegrationTests::awaitAllVotes);
				}
				return null;
			});
			assertThat(run.overlaps()).as(run.toString()).isZero();
			assertThat(run.falls()).as(run.toString()).isZero();
			assertThat(run.sections()).as(run.toString()).isGreaterThan(100);
		}));
	}

	private static void awaitAllVotes(LockStore store) {
		Awaitility.await("all servers vote")
			.atMost(Duration.ofMinutes(1))
			.ignoreExceptions()
			.until(() -> store.probe().toCompletableFuture().join().get("stores"), "5 of 5"::equals);
	}

	/** The other process of {@link ContendedFaults}. */
	static final class Contender {

		private Contender() {
		}

		public static void main(String[] arguments) throws Exception {
			instance(arguments[0], "15s").run((context) -> ContendedFaults.contend(context.getBean(LockStore.class)));
		}

	}

}
