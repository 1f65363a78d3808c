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

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.PropertyTable;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.RedisServer;
import io.lettuce.core.RedisClient;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * Each Redis property reaches the client or the store.
 */
class RedisPropertyEffectsIntegrationTests {

	private static final String REDISSON = "redis.client=redisson";

	private static final String LETTUCE = "redis.client=lettuce";

	private static final Function<AssertableApplicationContext, ?> STARTS = (
			context) -> context.getStartupFailure() == null;

	private final PropertyTable<AssertableApplicationContext> table = new PropertyTable<>(
			(properties, test) -> runner().withPropertyValues(properties).run(test::accept));

	@TestFactory
	Stream<DynamicTest> eachPropertyTakesEffect() {
		this.table.row(REDISSON, client().andThen(RedissonClient.class::isInstance), true);
		this.table.row("redis.threads=3", config(Config::getThreads), 3, REDISSON);
		this.table.row("redis.netty-threads=3", config(Config::getNettyThreads), 3, REDISSON);
		this.table.row("redis.connection-pool-size=3", config((it) -> it.useSingleServer().getConnectionPoolSize()), 3,
				REDISSON);
		this.table.row("redis.connection-minimum-idle-size=3",
				config((it) -> it.useSingleServer().getConnectionMinimumIdleSize()), 3, REDISSON);
		this.table.row("redis.connect-timeout=27s", config((it) -> it.useSingleServer().getConnectTimeout()), 27_000,
				REDISSON);
		this.table.row("redis.connect-timeout=27s",
				client().andThen((it) -> ((RedisClient) it).getOptions().getSocketOptions().getConnectTimeout()),
				"PT27S", LETTUCE);
		this.table.row("command-timeout=27s", config((it) -> it.useSingleServer().getTimeout()), 27_000, REDISSON);
		this.table.row("redis.replicas=1", store("transport.delegate.transport.replicated.replicas"), 1, REDISSON,
				"redis.fail-fast=false");
		String nowhere = "redis.url=redis://127.0.0.1:" + RedisServer.freePort();
		for (String client : List.of(REDISSON, LETTUCE)) {
			this.table.row(nowhere, STARTS, false, client);
			this.table.row("redis.fail-fast=false", STARTS, true, client, nowhere);
			this.table.row("redis.recovery.enabled=false", store("recovery.mode.enabled"), false, client);
			this.table.row("redis.recovery.grace-period=7s", store("recovery.commands.gracePeriod"), "PT7S", client);
		}
		return this.table.tests();
	}

	private static Function<AssertableApplicationContext, ?> client() {
		return (context) -> context.getBean(LockRedisClient.class).client();
	}

	private static Function<AssertableApplicationContext, ?> config(Function<Config, ?> setting) {
		return client().andThen((client) -> setting.apply(((RedissonClient) client).getConfig()));
	}

	private static Function<AssertableApplicationContext, ?> store(String path) {
		return (context) -> new DirectFieldAccessor(context.getBean(LockStore.class)).getPropertyValue(path);
	}

	private static ApplicationContextRunner runner() {
		return new ApplicationContextRunner()
			.withPropertyValues("spring.data.redis.url=" + RedisServer.shared().url(),
					"distributed-lock.key-prefix=" + new RedisKeys().prefix(), "distributed-lock.command-timeout=20s",
					"distributed-lock.redis.connect-timeout=20s")
			.withConfiguration(
					AutoConfigurations.of(DataRedisAutoConfiguration.class, LettuceLockStoreAutoConfiguration.class,
							RedisLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class));
	}

}
