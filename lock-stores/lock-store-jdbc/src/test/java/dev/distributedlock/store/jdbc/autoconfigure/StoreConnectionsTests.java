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

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.jdbc.JdbcLockStore;
import dev.distributedlock.testsupport.DatabaseServer;
import org.apache.commons.dbcp2.BasicDataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for when the store opens and closes its connections.
 */
@Tag("merge")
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
			store.subscribe(mock(StoreListener.class));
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

	/** Tomcat's JNDI pool is a copy of DBCP. */
	@ParameterizedTest
	@ValueSource(classes = { org.apache.tomcat.jdbc.pool.DataSource.class, BasicDataSource.class })
	void poolThatHidesItsPasswordWorks(Class<? extends DataSource> type) throws SQLException {
		DataSource pool = DataSourceBuilder.create()
			.type(type)
			.url("jdbc:h2:mem:" + this.name)
			.username("shop")
			.password("secret")
			.build();
		// The first login sets the password of the database.
		pool.getConnection().close();
		this.runner.withBean(DataSource.class, () -> pool, (bean) -> bean.setDestroyMethodName("close"))
			.run((context) -> assertThat(context.getBean(LockRegistry.class).tryAcquire(ONCE))
				.hasValueSatisfying(LockLease::close));
	}

	@Test
	@Tag("merge")
	void connectionIsBorrowedIfTheDatabaseHasNoneLeft() throws SQLException {
		postgres("").withPropertyValues("distributed-lock.jdbc.initialize-schema=always")
			.run((context) -> assertThat(context).hasNotFailed());
		HikariDataSource pool = limitedPool(3);
		operator().execute("grant all on " + this.name + " to " + this.name);
		List<Connection> busy = List.of(pool.getConnection(), pool.getConnection(), pool.getConnection());
		withPool(pool)
			.withPropertyValues("distributed-lock.jdbc.fail-fast=false",
					"distributed-lock.jdbc.initialize-schema=never")
			.run((context) -> {
				assertThat(context.getBean(JdbcLockStore.class).probe()).failsWithin(Duration.ofSeconds(15))
					.withThrowableThat()
					.withMessageContaining("'distributed-lock.jdbc.connections'");
				busy.get(0).close();
				context.getBean(LockRegistry.class).acquire(LockRequest.of("orders")).close();
			});
	}

	@Test
	@Tag("merge")
	void burstsWorkOnTheConnectionsOfTheApplication() {
		HikariDataSource pool = limitedPool(10);
		pool.setAutoCommit(false);
		pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
		withPool(pool).withPropertyValues("distributed-lock.jdbc.connections=application").run((context) -> {
			LockRegistry locks = context.getBean(LockRegistry.class);
			String transactions = "select txid_current()";
			long before = operator().queryForObject(transactions, long.class);
			IntStream.range(0, 1_000)
				.mapToObj((key) -> locks.acquireAsync(LockRequest.of("orders", key).waitTime(Duration.ofMinutes(1)))
					.thenCompose(LockLease::closeAsync)
					.toCompletableFuture())
				.toList()
				.forEach(CompletableFuture::join);
			assertThat(operator().queryForObject(transactions, long.class) - before).isLessThan(1_500);
			assertThat(operator().queryForList("select id from " + this.name + " where owner is null")).hasSize(1_000);
		});
	}

	/** Returns a pool for a user who has no further connections. */
	private HikariDataSource limitedPool(int size) {
		DatabaseServer.POSTGRESQL.assumePresent();
		operator().execute("create role " + this.name + " login connection limit " + size);
		operator().execute("grant all on schema public to " + this.name);
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(DatabaseServer.POSTGRESQL.url());
		pool.setUsername(this.name);
		pool.setMaximumPoolSize(size);
		return pool;
	}

	private ApplicationContextRunner withPool(DataSource pool) {
		return this.runner.withBean(DataSource.class, () -> pool)
			.withPropertyValues("distributed-lock.jdbc.initialize-schema=always");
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
