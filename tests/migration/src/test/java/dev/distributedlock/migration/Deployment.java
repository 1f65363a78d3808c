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
package dev.distributedlock.migration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

import dev.distributedlock.testsupport.DatabaseServer;
import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Instances of several releases that share a Redis server and a database schema.
 */
final class Deployment implements AutoCloseable {

	static final Duration PATIENCE = Duration.ofSeconds(60);

	private static final AtomicLong IDS = new AtomicLong();

	private final String schema = "migration_" + UUID.randomUUID().toString().replace("-", "");

	private final List<ConfigurableApplicationContext> instances = new ArrayList<>();

	private final RedisServer redis;

	private final RedissonClient redisson;

	private final JdbcClient jdbc;

	private final String url;

	Deployment() {
		DatabaseServer database = DatabaseServer.POSTGRESQL;
		database.assumePresent();
		this.url = database.url() + (database.url().contains("?") ? "&" : "?") + "currentSchema=" + this.schema;
		this.jdbc = JdbcClient.create(new DriverManagerDataSource(this.url, database.user(), ""));
		this.jdbc.sql("create schema " + this.schema).update();
		this.jdbc.sql("create table coupon (id bigint primary key, issued int not null)").update();
		this.redis = RedisServer.start();
		Config config = new Config().setThreads(2).setNettyThreads(2);
		config.useSingleServer().setAddress(this.redis.url()).setConnectionMinimumIdleSize(1).setTimeout(30_000);
		this.redisson = Redisson.create(config);
	}

	String url() {
		return this.url;
	}

	JdbcClient jdbc() {
		return this.jdbc;
	}

	RedisServer redis() {
		return this.redis;
	}

	/** Starts an instance whose locks are on Redis. */
	ConfigurableApplicationContext start(Class<?>... beans) {
		return start(List.of(), beans);
	}

	ConfigurableApplicationContext start(List<String> properties, Class<?>... beans) {
		ConfigurableApplicationContext instance = new SpringApplicationBuilder(beans)
			.sources(Application.class, Coupons.class)
			.web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.initializers((context) -> context.getBeanFactory().registerSingleton("redisson", this.redisson))
			.properties("spring.datasource.url=" + this.url,
					"spring.datasource.username=" + DatabaseServer.POSTGRESQL.user(),
					"spring.datasource.hikari.minimum-idle=0", "spring.liquibase.enabled=false",
					"distributed-lock.command-timeout=30s", "distributed-lock.redis.connect-timeout=30s")
			.properties(properties.toArray(String[]::new))
			.run();
		this.instances.add(instance);
		return instance;
	}

	/**
	 * Lets two instances update one row 20 times, and returns how many updates are
	 * stored. In each of ten rounds, one of them pauses before its commit until the other
	 * one has read the row, waits for a lock, or has skipped its call. The result
	 * therefore does not depend on timing.
	 */
	int storedOf20(LongConsumer one, LongConsumer other) {
		return storedOf20(one, other, () -> {
		});
	}

	int storedOf20(LongConsumer one, LongConsumer other, Runnable beforeRound) {
		long id = IDS.incrementAndGet();
		for (int round = 0; round < 10; round++) {
			beforeRound.run();
			overlap(id, (round % 2 == 0) ? one : other, (round % 2 == 0) ? other : one);
		}
		return new Coupons(this.jdbc).issued(id);
	}

	private void overlap(long id, LongConsumer first, LongConsumer second) {
		until("the waiters of the previous round have left", () -> !hasWaiter());
		CompletableFuture<Void> stopped = new CompletableFuture<>();
		CompletableFuture<Void> resume = new CompletableFuture<>();
		CompletableFuture<Void> read = new CompletableFuture<>();
		Call holder = Call.start(() -> {
			Coupons.BEFORE_COMMIT.set(() -> {
				stopped.complete(null);
				resume.join();
			});
			first.accept(id);
		});
		try {
			until("the first call is about to commit", () -> stopped.isDone() || holder.result().isDone());
			Call rival = Call.start(() -> {
				Coupons.AFTER_READ.set(() -> read.complete(null));
				second.accept(id);
			});
			until("the second call has read or waits",
					() -> read.isDone() || rival.result().isDone() || hasWaiter() || rival.pollsForALock());
			resume.complete(null);
			assertThat(holder.result()).succeedsWithin(PATIENCE);
			assertThat(rival.result()).succeedsWithin(PATIENCE);
		}
		finally {
			resume.complete(null);
		}
	}

	/**
	 * Returns whether Redis knows a waiter for an {@code RLock} or for one of our locks.
	 */
	boolean hasWaiter() {
		return !List.of().equals(this.redis.send("PUBSUB", "CHANNELS", "redisson_lock__channel*"))
				|| !List.of().equals(this.redis.send("KEYS", "lock:*:queue:*"));
	}

	static void until(String what, Callable<Boolean> condition) {
		Awaitility.await(what).atMost(PATIENCE).pollInterval(Duration.ofMillis(2)).until(condition);
	}

	@Override
	public void close() {
		this.instances.forEach(ConfigurableApplicationContext::close);
		this.redisson.shutdown(0, 2, TimeUnit.SECONDS);
		this.redis.close();
		this.jdbc.sql("drop schema " + this.schema + " cascade").update();
	}

	/**
	 * A call on its own thread.
	 *
	 * @param thread the thread
	 * @param result completes when the call ends
	 */
	record Call(Thread thread, FutureTask<Void> result) {

		static Call start(Runnable call) {
			FutureTask<Void> result = new FutureTask<>(call, null);
			Thread thread = new Thread(result);
			thread.start();
			return new Call(thread, result);
		}

		/** Spring Integration sleeps between two attempts. */
		boolean pollsForALock() {
			List<StackTraceElement> stack = List.of(this.thread.getStackTrace());
			return !stack.isEmpty() && stack.get(0).getMethodName().startsWith("sleep")
					&& stack.stream().anyMatch((frame) -> frame.getClassName().contains("RedisLockRegistry"));
		}

	}

	@EnableAutoConfiguration
	static class Application {

	}

}
