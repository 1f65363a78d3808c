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
package dev.distributedlock.store.jdbc.autoconfigure;

import java.time.Duration;
import java.util.UUID;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.Ticker;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.jdbc.JdbcLockStore;
import dev.distributedlock.testsupport.DatabaseServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for when the store opens and closes its connections.
 */
class StoreConnectionsTests {

	private static final LockRequest ONCE = LockRequest.of("nightly job").waitTime(Duration.ZERO);

	private final String name = "dl_" + UUID.randomUUID().toString().substring(0, 8);

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(JdbcLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class))
		.withPropertyValues("distributed-lock.store=jdbc", "distributed-lock.jdbc.table=" + this.name);

	private ApplicationContextRunner postgres(String options) {
		DatabaseServer.POSTGRESQL.assumePresent();
		return this.runner.withPropertyValues("distributed-lock.jdbc.url=" + DatabaseServer.POSTGRESQL.url()
				+ "?ApplicationName=" + this.name + options,
				"distributed-lock.jdbc.username=" + DatabaseServer.POSTGRESQL.user());
	}

	private JdbcTemplate operator() {
		return new JdbcTemplate(
				new DriverManagerDataSource(DatabaseServer.POSTGRESQL.url(), DatabaseServer.POSTGRESQL.user(), ""));
	}

	@Test
	void stoppedContextKeepsNoIdleConnection() {
		postgres("").withPropertyValues("distributed-lock.jdbc.initialize-schema=always").run((context) -> {
			LockRegistry locks = context.getBean(LockRegistry.class);
			JdbcLockStore store = context.getBean(JdbcLockStore.class);
			store.subscribe(mock(StoreListener.class), Ticker.system());
			awaitNotifications(store);
			LockLease held = locks.acquire(ONCE);
			context.stop();
			awaitNoConnection();
			held.close();
			awaitNoConnection();
			context.start();
			awaitNotifications(store);
			assertThat(locks.tryAcquire(ONCE)).hasValueSatisfying(LockLease::close);
		});
	}

	private static void awaitNotifications(JdbcLockStore store) {
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.until(() -> "notify".equals(store.probe().toCompletableFuture().join().get("messages")));
	}

	private void awaitNoConnection() {
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.until(() -> operator()
				.queryForList("select pid from pg_stat_activity where application_name = ?", this.name)
				.isEmpty());
	}

	@Test
	@Tag("merge")
	void firstCallWithoutFailFastFindsAConnectionThatTakesSecondsToOpen() {
		postgres("").withPropertyValues("distributed-lock.jdbc.initialize-schema=always")
			.run((context) -> assertThat(context).hasNotFailed());
		postgres("&options=-c%20post_auth_delay=3")
			.withPropertyValues("distributed-lock.jdbc.fail-fast=false",
					"distributed-lock.jdbc.initialize-schema=never")
			.run((context) -> assertThat(context.getBean(LockRegistry.class).tryAcquire(ONCE))
				.hasValueSatisfying(LockLease::close));
	}

}
