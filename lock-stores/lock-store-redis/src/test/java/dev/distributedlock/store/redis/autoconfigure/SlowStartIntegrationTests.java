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

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.testsupport.JavaProcess;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.TcpProxy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a first connection that times out while a new JVM is loading the client. Dropping
 * a request causes the timeout on a machine of any speed.
 */
@Tag("merge")
class SlowStartIntegrationTests {

	@ParameterizedTest
	@ValueSource(strings = { "redisson", "lettuce" })
	void applicationStartsAndLocksAfterItsFirstConnectionTimedOut(String client, @TempDir Path directory) {
		try (RedisServer server = RedisServer.start(); TcpProxy proxy = new TcpProxy(server.port())) {
			AtomicBoolean dropped = new AtomicBoolean();
			proxy.rewrite((request) -> dropped.getAndSet(true) ? request : "");
			try (JavaProcess application = JavaProcess.start(directory, client, 256, Application.class,
					List.of("distributed-lock.redis.client=" + client,
							"spring.data.redis.url=redis://127.0.0.1:" + proxy.port()))) {
				application.await("locked");
			}
			assertThat(dropped).isTrue();
		}
	}

	static final class Application {

		private Application() {
		}

		public static void main(String[] properties) {
			JavaProcess.endWithInput();
			new ApplicationContextRunner()
				.withConfiguration(
						AutoConfigurations.of(DataRedisAutoConfiguration.class, LettuceLockStoreAutoConfiguration.class,
								RedisLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class))
				.withPropertyValues(properties)
				.run((context) -> {
					context.getBean(LockRegistry.class)
						.acquire(LockRequest.of("orders", 1).waitTime(Duration.ofMinutes(1)))
						.close();
					System.out.println("locked");
				});
		}

	}

}
