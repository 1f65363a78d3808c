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

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import com.atomikos.icatch.jta.UserTransactionManager;
import com.atomikos.jdbc.AtomikosDataSourceBean;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;
import dev.distributedlock.idempotency.Idempotent;
import dev.distributedlock.testsupport.DatabaseServer;
import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.xa.PGXADataSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for transaction-scoped locks, fencing and idempotent calls with Atomikos, on
 * Galera and ShardingSphere, and without a database.
 */
@ExtendWith(OutputCaptureExtension.class)
class DatabaseIntegrationTests {

	private static final String[] TABLES = { "distributed-lock.jdbc.initialize-schema=always",
			"distributed-lock.fencing.jdbc.initialize-schema=always" };

	@Test
	void atomikos() {
		DatabaseServer.POSTGRESQL.assumePresent();
		System.setProperty("com.atomikos.icatch.enable_logging", "false");
		try (ConfigurableApplicationContext context = Applications.with(Atomikos.class, Stock.class)
			.properties(TABLES)
			.run()) {
			JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
			jdbc.execute("create table item as select 0 as sold");
			Stock stock = context.getBean(Stock.class);
			TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
			// In a caller's transaction, only the database excludes the other threads.
			race(() -> transactions.executeWithoutResult((status) -> stock.sellInTransaction()));
			race(stock::sellFenced);
			race(() -> stock.sellOnce("first"));
			assertThat(jdbc.queryForObject("select sold from item", Integer.class)).isEqualTo(8 + 8 + 1);
			assertThatExceptionOfType(IllegalTransactionStateException.class).isThrownBy(stock::withoutTransaction);
		}
	}

	private static void race(Runnable call) {
		Stream.generate(() -> CompletableFuture.runAsync(call, new SimpleAsyncTaskExecutor()))
			.limit(8)
			.toList()
			.forEach(CompletableFuture::join);
	}

	@Test
	void galeraCausesAWarning(CapturedOutput output) {
		startOn(DatabaseServer.MARIADB);
		assertThat(output).doesNotContain("wsrep_on");
		startOn(DatabaseServer.galeraNode());
		assertThat(output).containsOnlyOnce("wsrep_on");
	}

	@ParameterizedTest
	@ValueSource(classes = { Locked.class, Once.class })
	void shardingSphereIsRefused(Class<?> service, @TempDir Path folder, CapturedOutput output) throws IOException {
		DatabaseServer server = DatabaseServer.POSTGRESQL;
		server.assumePresent();
		Path rules = Files.writeString(folder.resolve("shards.yaml"),
				"""
						dataSources:
						  first: {dataSourceClassName: com.zaxxer.hikari.HikariDataSource, jdbcUrl: '%s', username: '%s', password: ''}
						"""
					.formatted(server.url(), server.user()));
		assertThatException().isThrownBy(() -> Applications.with(service)
			.properties(TABLES)
			.run("--spring.datasource.url=jdbc:shardingsphere:absolutepath:" + rules,
					"--spring.datasource.driver-class-name=org.apache.shardingsphere.driver.ShardingSphereDriver")
			.close());
		assertThat(output).contains("The data source is ShardingSphere-JDBC", "'distributed-lock.jdbc.data-source'");
	}

	private static void startOn(DatabaseServer server) {
		server.assumePresent();
		Applications.with(Stock.class)
			.properties(TABLES)
			.run("--spring.datasource.url=" + server.url(), "--spring.datasource.username=root")
			.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "redis", "jdbc" })
	void trainingRunNeedsNoServer(String store) {
		assertThatNoException().isThrownBy(() -> withoutServers()
			.run("--distributed-lock.store=" + store, "--distributed-lock." + store + ".fail-fast=false")
			.close());
	}

	@Test
	void unavailableDatabaseNamesTheProperty(CapturedOutput output) {
		assertThatException().isThrownBy(() -> withoutServers().run());
		assertThat(output).contains("'distributed-lock.jdbc.fail-fast' to false");
	}

	private static SpringApplicationBuilder withoutServers() {
		int port = RedisServer.freePort();
		return Applications.with(Stock.class)
			.properties(TABLES)
			.properties("spring.datasource.url=jdbc:postgresql://127.0.0.1:" + port + "/shop",
					"spring.data.redis.port=" + port);
	}

	static class Stock {

		@Autowired
		JdbcTemplate jdbc;

		@Autowired
		JdbcFencingGuard guard;

		@Transactional
		@DistributedLock(name = "row", inTransaction = true, waitTime = "60s")
		public void sellInTransaction() {
			sell();
		}

		@DistributedLock(name = "row", inTransaction = true)
		public void withoutTransaction() {
		}

		@Transactional
		@DistributedLock(name = "fenced", waitTime = "60s")
		public void sellFenced() {
			this.guard.check();
			sell();
		}

		@Transactional
		@Idempotent(name = "once", key = "#key", waitTime = "60s")
		public int sellOnce(String key) {
			return sell();
		}

		private int sell() {
			return this.jdbc.update("update item set sold = ?",
					this.jdbc.queryForObject("select sold from item", Integer.class) + 1);
		}

	}

	static class Locked {

		@Transactional
		@DistributedLock(inTransaction = true)
		public void sell() {
		}

	}

	static class Once {

		@Transactional
		@Idempotent(name = "once", key = "#key")
		public void sell(String key) {
		}

	}

	static class Atomikos {

		@Bean(initMethod = "init")
		UserTransactionManager atomikos() {
			return new UserTransactionManager();
		}

		@Bean
		JtaTransactionManager transactionManager(UserTransactionManager atomikos) {
			return new JtaTransactionManager(atomikos, atomikos);
		}

		@Bean(initMethod = "init")
		@DependsOn("atomikos")
		AtomikosDataSourceBean dataSource() {
			PGXADataSource database = new PGXADataSource();
			database.setUrl(DatabaseServer.POSTGRESQL.url());
			database.setUser(DatabaseServer.POSTGRESQL.user());
			AtomikosDataSourceBean pool = new AtomikosDataSourceBean();
			pool.setUniqueResourceName("shop");
			pool.setXaDataSource(database);
			pool.setMaxPoolSize(10);
			return pool;
		}

	}

}
