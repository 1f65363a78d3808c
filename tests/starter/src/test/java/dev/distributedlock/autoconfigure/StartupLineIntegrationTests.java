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
package dev.distributedlock.autoconfigure;

import java.time.Duration;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.store.redis.autoconfigure.RedisLockStoreAutoConfiguration;
import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the line that is logged at startup.
 */
@ExtendWith(OutputCaptureExtension.class)
class StartupLineIntegrationTests {

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, DataRedisAutoConfiguration.class,
				RedisLockStoreAutoConfiguration.class, InMemoryLockStoreAutoConfiguration.class,
				DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class))
		.withBean(Orders.class)
		.withPropertyValues("distributed-lock.instance-name=shop-1", "distributed-lock.redis.fail-fast=false");

	@Test
	void storeInstanceAndLocksAreNamed(CapturedOutput output) {
		RedisServer server = RedisServer.shared();
		this.application
			.withPropertyValues("spring.data.redis.url=" + server.url(), "distributed-lock.key-prefix=startup",
					// The first connection is slow on a busy machine.
					"distributed-lock.command-timeout=15s", "distributed-lock.redis.connect-timeout=15s")
			.run((context) -> Awaitility.await()
				.atMost(Duration.ofSeconds(60))
				.untilAsserted(() -> assertThat(output).containsOnlyOnce("Distributed locks: redis ")
					.contains(" (master) at redis://127.0.0.1:" + server.port(), "prefix 'startup'",
							"instance 'shop-1', 2 declared: orders, stock")));
	}

	@Test
	void unresponsiveStoreIsReported(CapturedOutput output) {
		this.application.withPropertyValues("spring.data.redis.port=1")
			.run((context) -> Awaitility.await()
				.atMost(Duration.ofSeconds(60))
				.untilAsserted(() -> assertThat(output).contains("Distributed locks: redis (not responding) at ")));
	}

	@Test
	void storeWithoutDetailsIsNamed(CapturedOutput output) {
		this.application.withPropertyValues("distributed-lock.store=in-memory")
			.run((context) -> assertThat(output)
				.contains("Distributed locks: in-memory, instance 'shop-1', 2 declared: orders, stock"));
	}

	@Test
	void misspelledNameInTheConfigurationIsReported(CapturedOutput output) {
		this.application
			.withPropertyValues("distributed-lock.store=in-memory", "distributed-lock.locks.order.wait-time=1s",
					"distributed-lock.locks.exports.wait-time=1s")
			.run((context) -> assertThat(output)
				.contains("distributed-lock.locks.order has no effect (did you mean 'orders'?)")
				.doesNotContain("exports"));
	}

	static class Orders {

		@DistributedLock(name = "orders", key = "#id")
		void change(String id) {
		}

		@DistributedLock(name = "stock", key = "#id")
		void take(String id) {
		}

		@DistributedLock(name = "stock", key = "#id")
		void put(String id) {
		}

	}

}
