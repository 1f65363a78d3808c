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

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RedisClientLifecycle}.
 */
@Tag("merge")
class RedisClientLifecycleIntegrationTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private static final LockRequest ORDER = LockRequest.of("order").waitTime(PATIENCE);

	private final RedisServer server = RedisServer.start();

	@AfterEach
	void stop() {
		this.server.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "lettuce", "redisson" })
	void stoppedContextHasConnectionsOnlyWhileLocksAreUsed(String client) {
		contexts(client).run((context) -> {
			LockRegistry locks = context.getBean(LockRegistry.class);
			context.stop();
			awaitNoConnection();
			context.start();
			assertThat(connections()).isPositive();
			LockLease held = locks.acquire(ORDER.leaseTime(Duration.ofSeconds(6)));
			context.stop();
			String name = String.valueOf(((List<?>) this.server.send("KEYS", "*:lock:order")).get(0));
			long[] remaining = { Long.MAX_VALUE };
			Awaitility.await("a renewal").atMost(PATIENCE).until(() -> {
				long before = remaining[0];
				remaining[0] = (Long) this.server.send("PTTL", name);
				return remaining[0] > before;
			});
			held.close();
			awaitNoConnection();
			locks.acquire(ORDER).close();
			awaitNoConnection();
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "lettuce", "redisson" })
	void subscriptionSurvivesAPauseAndIsRestoredAfterAStop(String client) {
		contexts(client).run((context) -> contexts(client).run((other) -> {
			LockLease held = other.getBean(LockRegistry.class).acquire(ORDER);
			CompletionStage<LockLease> waiter = context.getBean(LockRegistry.class).acquireAsync(ORDER);
			Awaitility.await("the subscription").atMost(PATIENCE).until(() -> !channels().isEmpty());
			held.close();
			waiter.toCompletableFuture().join().close();
			other.close();
			Object before = context.getBean(LockRedisClient.class).client();
			context.pause();
			context.restart();
			assertThat(context.getBean(LockRedisClient.class).client()).isSameAs(before);
			context.stop();
			awaitNoConnection();
			context.start();
			Awaitility.await("the new subscription").atMost(PATIENCE).until(() -> channels().size() == 1);
		}));
	}

	private ApplicationContextRunner contexts(String client) {
		return new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(DataRedisAutoConfiguration.class, LettuceLockStoreAutoConfiguration.class,
							RedisLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class))
			.withPropertyValues("spring.data.redis.url=" + this.server.url(), "distributed-lock.redis.client=" + client,
					// The first connection takes long on a busy machine.
					"distributed-lock.command-timeout=15s", "distributed-lock.redis.connect-timeout=15s");
	}

	private List<?> channels() {
		return (List<?>) this.server.send("PUBSUB", "CHANNELS");
	}

	private void awaitNoConnection() {
		Awaitility.await("no connection").atMost(PATIENCE).until(() -> connections() == 0);
	}

	private long connections() {
		// Without the connection that runs this command.
		return String.valueOf(this.server.send("CLIENT", "LIST")).lines().count() - 1;
	}

}
