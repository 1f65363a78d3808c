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
package dev.distributedlock.neighbors;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.cache.Caching;

import dev.distributedlock.LockOperations;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.redisson.config.Config;
import org.redisson.jcache.JCache;
import org.redisson.jcache.configuration.RedissonConfiguration;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.cache.autoconfigure.JCacheManagerCustomizer;
import org.springframework.boot.cache.autoconfigure.RedisCacheManagerBuilderCustomizer;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.connection.RedisConnectionFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for applications that have both locks and caches.
 */
@ExtendWith(OutputCaptureExtension.class)
class CacheIntegrationTests {

	private static final AtomicInteger balance = new AtomicInteger();

	@Test
	void cachesInRedissonNeverBecomeLocal() {
		assertThatExceptionOfType(StoreStartupException.class).isThrownBy(() -> start(InRedisson.class).run())
			.withMessageContaining("spring.cache.type=jcache");
		try (ConfigurableApplicationContext context = start(InRedisson.class).run("--spring.cache.type=jcache")) {
			assertThat(context.getBean(CacheManager.class).getCache("balance").getNativeCache())
				.isInstanceOf(JCache.class);
		}
	}

	@Test
	void cachesThatCodeCreatesInRedissonNeverBecomeLocal() {
		assertThatExceptionOfType(StoreStartupException.class).isThrownBy(() -> start(ByName.class).run())
			.withMessageContaining("spring.cache.type=jcache");
		Caching.getCachingProvider().close();
	}

	@Test
	void missingJCacheManagerIsExplained(CapturedOutput output) {
		assertThatException().isThrownBy(() -> start(SecondLevel.class).run());
		assertThat(output).containsSubsequence("APPLICATION FAILED TO START", "Set spring.cache.type");
	}

	@Test
	void caffeineIsStillDetected(CapturedOutput output) {
		try (ConfigurableApplicationContext context = start(Deposits.class)
			.run("--spring.autoconfigure.exclude=" + DataRedisAutoConfiguration.class.getName())) {
			assertThat(context.getBean(CacheManager.class)).isInstanceOf(CaffeineCacheManager.class);
			assertThat(output).containsOnlyOnce("JCache provider is hidden").doesNotContain("immediateWrites");
		}
	}

	@Test
	void asynchronousWritesAreReportedIfThereAreLocks(CapturedOutput output) {
		start().run().close();
		assertThat(output).doesNotContain("immediateWrites");
		start(Deposits.class).run().close();
		assertThat(output).containsOnlyOnce("immediateWrites");
		start(InCode.class).run().close();
		assertThat(output).containsSubsequence("immediateWrites", "immediateWrites");
	}

	@Test
	void immediateWritesLoseNoUpdate(CapturedOutput output) {
		String store = "--distributed-lock.store=redis";
		try (ConfigurableApplicationContext one = start(Deposits.class, Immediate.class).run(store);
				ConfigurableApplicationContext two = start(Deposits.class, Immediate.class).run(store)) {
			Stream.of(one, two)
				.map((instance) -> CompletableFuture.runAsync(
						() -> IntStream.range(0, 1000)
							.forEach((i) -> instance.getBean(Deposits.class).deposit(instance.getBean(Balances.class))),
						new SimpleAsyncTaskExecutor()))
				.toList()
				.forEach(CompletableFuture::join);
		}
		assertThat(balance).hasValue(2000);
		assertThat(output).doesNotContain("immediateWrites()");
	}

	private static SpringApplicationBuilder start(Class<?>... beans) {
		return Applications.with(beans)
			.sources(Balances.class)
			.properties("spring.data.redis.url=" + RedisServer.shared().url());
	}

	@EnableCaching
	static class Balances {

		@Cacheable("balance")
		public int read(int id) {
			return balance.get();
		}

		@CacheEvict(cacheNames = "balance", key = "#id")
		public void write(int id, int cents) {
			balance.set(cents);
		}

	}

	static class Deposits {

		@DistributedLock(name = "balance", waitTime = "60s")
		public void deposit(Balances balances) {
			balances.write(1, balances.read(1) + 1);
		}

	}

	record InCode(LockOperations locks) {
	}

	record SecondLevel(javax.cache.CacheManager caches) {
	}

	static class Immediate {

		// tag::immediate[]
		@Bean
		RedisCacheManagerBuilderCustomizer immediateCacheWrites(RedisConnectionFactory factory) {
			return (caches) -> caches.cacheWriter(RedisCacheWriter.create(factory, (it) -> it.immediateWrites()));
		}
		// end::immediate[]

	}

	static class InRedisson {

		@Bean
		JCacheManagerCustomizer balanceCache() {
			Config config = new Config();
			config.useSingleServer().setAddress(RedisServer.shared().url());
			return (caches) -> caches.createCache("balance", RedissonConfiguration.fromConfig(config));
		}

	}

	static class ByName {

		ByName() {
			new InRedisson().balanceCache()
				.customize(Caching.getCachingProvider("org.redisson.jcache.JCachingProvider").getCacheManager());
		}

	}

}
