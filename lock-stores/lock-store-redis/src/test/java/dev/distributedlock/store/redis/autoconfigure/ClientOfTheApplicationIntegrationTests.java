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

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisTimeoutException;
import org.redisson.config.Config;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Locks on the server of the application's client, whatever happens to that client.
 */
@Tag("merge")
class ClientOfTheApplicationIntegrationTests {

	private static final int POOL = 4;

	private final RedisServer server = RedisServer.start();

	private final AtomicReference<RedissonClient> client = new AtomicReference<>(connect());

	private final ApplicationContextRunner contexts = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(RedisLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class))
		.withPropertyValues("distributed-lock.command-timeout=5s", "distributed-lock.redis.connect-timeout=5s")
		.withBean("redisson", RedissonClient.class, this::scoped, (bean) -> bean.setDestroyMethodName(null));

	@AfterEach
	void stop() {
		this.client.get().shutdown();
		this.server.close();
	}

	/** As a refresh scope does. */
	@Test
	void clientThatIsReplacedDoesNotEndTheLocks() {
		this.contexts.run((context) -> {
			LockRegistry locks = context.getBean(LockRegistry.class);
			LockLease held = locks.acquire(LockRequest.of("held"));
			this.client.getAndSet(connect()).shutdown();
			locks.acquire(LockRequest.of("replaced")).close();
			held.extend(Duration.ofMinutes(1));
			held.close();
		});
	}

	@Test
	void poolThatTheApplicationHasExhaustedStopsNeitherRenewalsNorLocks() {
		this.contexts.run((context) -> {
			LockRegistry locks = context.getBean(LockRegistry.class);
			LockLease held = locks.acquire(LockRequest.of("held").leaseTime(Duration.ofSeconds(6)));
			List<CompletionStage<?>> takers = new ArrayList<>();
			for (int i = 0; i < 4 * POOL; i++) {
				takers.add(this.client.get().getBlockingQueue("queue-" + i).takeAsync());
			}
			assertThatExceptionOfType(RedisTimeoutException.class).as("the pool is exhausted")
				.isThrownBy(() -> this.client.get().getBucket("other").get());
			locks.acquire(LockRequest.of("other")).close();
			Awaitility.await("more than a lease passes")
				.atMost(Duration.ofSeconds(30))
				.pollDelay(Duration.ofSeconds(7))
				.until(() -> true);
			assertThat(held.isValid()).isTrue();
			held.close();
			takers.forEach((taker) -> taker.toCompletableFuture().cancel(true));
		});
	}

	private RedissonClient scoped() {
		return (RedissonClient) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { RedissonClient.class },
				(proxy, method, arguments) -> method.invoke(this.client.get(), arguments));
	}

	private RedissonClient connect() {
		Config config = new Config();
		config.setThreads(2).setNettyThreads(2);
		config.useSingleServer()
			.setAddress(this.server.url())
			.setConnectionMinimumIdleSize(1)
			.setConnectionPoolSize(POOL)
			.setTimeout(1000)
			.setRetryAttempts(0);
		return Redisson.create(config);
	}

}
