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
package dev.distributedlock.store.redis;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.redis.autoconfigure.RedisLockStoreAutoConfiguration;
import dev.distributedlock.testsupport.Twemproxy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Locks behind a proxy that sends each script to the shard of its first key.
 */
@Tag("merge")
class ShardingProxyIntegrationTests {

	private static final int LOCKS = 200;

	private static final Duration LEASE = Duration.ofMinutes(2);

	@ParameterizedTest
	@CsvSource({ "true,true", "true,false", "false,true", "false,false" })
	void concurrentCommandsReachTheShardOfEachLock(boolean hashTags, boolean probed) {
		try (Twemproxy proxy = new Twemproxy(hashTags)) {
			Config config = new Config().setThreads(2).setNettyThreads(2);
			// Twemproxy does not know SCRIPT LOAD.
			config.setUseScriptCache(false);
			config.useSingleServer().setAddress(proxy.url()).setConnectionMinimumIdleSize(1).setTimeout(15_000);
			RedissonClient client = Redisson.create(config);
			try (LockStore one = new RedissonLockStore(client, "lock");
					LockStore other = new RedissonLockStore(client, "lock")) {
				if (probed) {
					await(one.probe());
				}
				assertThat(together((i) -> one.acquire(attempt(i, "one-"))))
					.allMatch(AcquireResult.Acquired.class::isInstance);
				assertThat(IntStream.range(0, LOCKS).mapToObj((i) -> await(other.acquire(attempt(i, "other-")))))
					.allMatch(AcquireResult.Denied.class::isInstance);
				List<CompletionStage<Boolean>> renewed = one.renewAll(IntStream.range(0, LOCKS)
					.mapToObj((i) -> new RenewCommand(key(i), "one-" + i, LockStore.ANY_GRANT, LEASE))
					.toList());
				assertThat(together(renewed::get)).containsOnly(true);
				assertThat(together((i) -> one.release(key(i), "one-" + i))).containsOnly(true);
			}
			finally {
				client.shutdown();
			}
		}
	}

	@Test
	void applicationStartsWithTheDefaultsOfTheStarter() {
		try (Twemproxy proxy = new Twemproxy(true)) {
			new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(RedisLockStoreAutoConfiguration.class,
						DistributedLockAutoConfiguration.class))
				.withPropertyValues("spring.data.redis.url=" + proxy.url(), "distributed-lock.command-timeout=15s")
				.run((context) -> context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", 1)).close());
		}
	}

	private static LockKey key(int number) {
		return LockKey.of("orders", number);
	}

	private static AcquireCommand attempt(int number, String owner) {
		return new AcquireCommand(key(number), owner + number, "shop", LEASE, false);
	}

	private static <T> List<T> together(IntFunction<CompletionStage<T>> command) {
		List<CompletionStage<T>> sent = IntStream.range(0, LOCKS).mapToObj(command).toList();
		return sent.stream().map(ShardingProxyIntegrationTests::await).toList();
	}

	private static <T> T await(CompletionStage<T> stage) {
		return stage.toCompletableFuture().join();
	}

}
