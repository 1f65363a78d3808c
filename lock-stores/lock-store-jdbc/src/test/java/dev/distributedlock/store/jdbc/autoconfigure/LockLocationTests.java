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
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.store.jdbc.JdbcLockStore;
import dev.distributedlock.testsupport.DatabaseServer;
import dev.distributedlock.testsupport.StartupFailure;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ContextConsumer;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the database and schema in which the store keeps its locks.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("merge")
class LockLocationTests {

	private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(JdbcLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class))
		.withPropertyValues("distributed-lock.store=jdbc", "distributed-lock.jdbc.initialize-schema=always");

	@Test
	void urlNeedsNoDataSourceAndTakesPrecedenceOverOne() {
		DriverManagerDataSource locks = h2();
		new JdbcTemplate(locks).execute("create user shop password 'secret' admin");
		ApplicationContextRunner separate = this.runner.withPropertyValues(
				"distributed-lock.jdbc.url=" + locks.getUrl(), "distributed-lock.jdbc.username=shop",
				"distributed-lock.jdbc.password=secret");
		for (ApplicationContextRunner application : List.of(separate,
				separate.withBean(DataSource.class, LockLocationTests::h2))) {
			application.run((context) -> {
				assertLocksAreIn(context, locks, "distributed_lock");
				assertThat(context.getBean(StoreAddress.class).describe()).startsWith("jdbc:h2:mem:");
				assertThat(context.getBean(JdbcLockStoreProperties.class).toString()).doesNotContain("secret");
			});
		}
	}

	@Test
	void mistakesInTheUrlAreNamedWithoutItsSecrets() {
		assertRefused("url=r2dbc:postgresql://shop:secret@db/shop", "JDBC URL");
		assertRefused("url=jdbc:unknown://db/shop?password=secret", "JDBC driver");
		assertRefused("url=jdbc:postgresql://127.0.0.1:1/shop?password=secret", "distributed-lock.jdbc.url");
		assertRefused("password=secret", "distributed-lock.jdbc.url");
	}

	@ParameterizedTest
	@ValueSource(strings = { "hikari.schema=%s", "hikari.connection-init-sql=set search_path to %s",
			"hikari.data-source-properties.currentSchema=%s" })
	void schemaOfThePoolIsThatOfTheLocks(String setting, CapturedOutput output) {
		DriverManagerDataSource server = source(DatabaseServer.POSTGRESQL);
		String schema = newSchema(server);
		this.runner.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class))
			.withBean(JdbcConnectionDetails.class, () -> new Details(DatabaseServer.POSTGRESQL))
			.withPropertyValues("spring.datasource.url=jdbc:postgresql://127.0.0.1:1/unused",
					"spring.datasource.hikari.auto-commit=false", "spring.datasource.hikari.maximum-pool-size=1",
					"spring.flyway.default-schema=" + schema, "spring.datasource." + setting.formatted(schema))
			.run((context) -> assertLocksAreIn(context, server, schema + ".distributed_lock"));
		assertThat(output).doesNotContain("Could not verify", "LocationCheck");
	}

	@Test
	void catalogOfADataSourceWithoutAPoolIsThatOfTheLocks(CapturedOutput output) {
		DriverManagerDataSource server = source(DatabaseServer.MARIADB);
		server.setCatalog(newSchema(server));
		with(server).run((context) -> assertLocksAreIn(context, server, "distributed_lock"));
		assertThat(output).doesNotContain("Could not verify", "LocationCheck");
	}

	@Test
	void schemaThatAProxySelectsIsRejectedUntilAPropertySettlesIt() {
		assertProxyIsRefused(source(DatabaseServer.POSTGRESQL), "set search_path to %s", "schema 'public'");
		assertProxyIsRefused(source(DatabaseServer.MARIADB), "use %s", "database 'test'");
	}

	private void assertProxyIsRefused(DataSource server, String statement, String locks) {
		String schema = newSchema(server);
		ApplicationContextRunner proxied = with(afterConnecting(server, statement.formatted(schema)));
		ContextConsumer<AssertableApplicationContext> refused = (context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains(locks, schema);
			assertThat(analysis.getAction()).contains("distributed-lock.jdbc.connections");
		};
		proxied.run(refused);
		for (String remedy : List.of("connections=application", "schema=" + schema)) {
			proxied.withPropertyValues("distributed-lock.jdbc." + remedy)
				.run((context) -> assertLocksAreIn(context, server, schema + ".distributed_lock"));
		}
		// Now both schemas have the table.
		proxied.run(refused);
	}

	@Test
	void mismatchIsOnlyLoggedWithoutFailFast(CapturedOutput output) {
		DataSource database = h2();
		with(afterConnecting(database, "set schema " + newSchema(database)))
			.withPropertyValues("distributed-lock.jdbc.fail-fast=false")
			.run((context) -> assertLocksAreIn(context, database, "distributed_lock"));
		assertThat(output).contains("distributed-lock.jdbc.connections");
	}

	@Test
	void checkThatCannotRunIsLogged(CapturedOutput output) {
		DataSource server = source(DatabaseServer.POSTGRESQL);
		String schema = newSchema(server);
		JdbcTemplate operator = new JdbcTemplate(server);
		operator.execute("create role " + schema);
		// Hides the server function and the lock table.
		operator.execute(
				"create function " + schema + ".pg_is_in_recovery() returns boolean language sql as 'select true'");
		Map.of("set role " + schema, "permission denied", "set search_path to " + schema + ", pg_catalog",
				"leads to a replica", "select no_tenant()", "no_tenant")
			.forEach((statement, reason) -> {
				with(afterConnecting(server, statement)).run((context) -> assertThat(context).hasNotFailed());
				assertThat(output).containsPattern("Could not verify.*" + reason);
			});
	}

	@Test
	void routingDataSourceWithoutADefaultNamesTheProperty() {
		with(router(Map.of("a", h2()))).run((context) -> assertThat(StartupFailure.analysis(context).getAction())
			.contains("distributed-lock.jdbc.data-source"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "own", "application" })
	void dataSourceThatAlternatesBetweenDatabasesIsRejected(String connections) {
		DriverManagerDataSource one = h2WithTable();
		ApplicationContextRunner alternating = with(alternating(one, h2WithTable()))
			.withPropertyValues("distributed-lock.jdbc.connections=" + connections);
		alternating.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
			.contains("distributed-lock.jdbc.url")
			.doesNotContain("distributed-lock.jdbc.connections"));
		alternating.withPropertyValues("distributed-lock.jdbc.url=" + one.getUrl(), "distributed-lock.jdbc.username=sa")
			.run((context) -> assertLocksAreIn(context, one, "distributed_lock"));
	}

	@Test
	void dataSourceThatAlternatesBetweenAddressesOfOneDatabaseIsAccepted() {
		DriverManagerDataSource one = source(DatabaseServer.POSTGRESQL);
		DriverManagerDataSource other = source(DatabaseServer.POSTGRESQL);
		other.setUrl(DatabaseServer.POSTGRESQL.url().replace("127.0.0.1", "localhost"));
		String schema = newSchema(one);
		with(alternating(one, other)).withPropertyValues("distributed-lock.jdbc.schema=" + schema)
			.run((context) -> assertLocksAreIn(context, one, schema + ".distributed_lock"));
	}

	@Test
	void driverOfShardingSphereIsRejectedBeforeItIsUsed() {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl("jdbc:shardingsphere:classpath:sharding.yaml");
			with(pool).run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("distributed-lock.jdbc.url")
				.doesNotContain("distributed-lock.jdbc.connections"));
		}
	}

	@Test
	void tenantOfTheStartingThreadDoesNotChooseTheDatabase() {
		DriverManagerDataSource shared = h2();
		try (HikariDataSource tenant = new HikariDataSource()) {
			tenant.setDataSource(h2());
			AbstractRoutingDataSource router = router(Map.of("a", tenant));
			router.setDefaultTargetDataSource(shared);
			router.afterPropertiesSet();
			TENANT.set("a");
			with(router).run((context) -> assertLocksAreIn(context, shared, "distributed_lock"));
		}
		finally {
			TENANT.remove();
		}
	}

	@Test
	void embeddedDatabaseAndASchemaThatOnlyHibernateKnowsAreWarnedOf(CapturedOutput output) {
		with(h2()).withPropertyValues("spring.jpa.properties.hibernate.default_schema=staging")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("do not exclude other instances", "'staging'", "distributed-lock.jdbc.schema");
	}

	private ApplicationContextRunner with(DataSource application) {
		return this.runner.withBean(DataSource.class, () -> application);
	}

	private static AbstractRoutingDataSource router(Map<Object, Object> tenants) {
		AbstractRoutingDataSource router = new AbstractRoutingDataSource() {

			@Override
			protected @Nullable Object determineCurrentLookupKey() {
				return TENANT.get();
			}

		};
		router.setTargetDataSources(tenants);
		return router;
	}

	private static DataSource alternating(DataSource one, DataSource other) {
		AtomicInteger calls = new AtomicInteger();
		AbstractRoutingDataSource router = new AbstractRoutingDataSource() {

			@Override
			protected Object determineCurrentLookupKey() {
				return calls.getAndIncrement() % 2;
			}

		};
		router.setTargetDataSources(Map.of(0, one, 1, other));
		return router;
	}

	private static DriverManagerDataSource h2WithTable() {
		DriverManagerDataSource database = h2();
		try (JdbcLockStore store = new JdbcLockStore(database)) {
			store.createTable();
		}
		return database;
	}

	private static DataSource afterConnecting(DataSource target, String sql) {
		return new DelegatingDataSource(target) {

			@Override
			public Connection getConnection() throws SQLException {
				Connection connection = super.getConnection();
				try (Statement statement = connection.createStatement()) {
					statement.execute(sql);
					return connection;
				}
				catch (SQLException ex) {
					connection.close();
					throw ex;
				}
			}

		};
	}

	private static DriverManagerDataSource source(DatabaseServer server) {
		server.assumePresent();
		return new DriverManagerDataSource(server.url(), server.user(), "");
	}

	private static String newSchema(DataSource database) {
		String schema = "shop_" + UUID.randomUUID().toString().substring(0, 8);
		new JdbcTemplate(database).execute("create schema " + schema);
		return schema;
	}

	private void assertRefused(String property, String advice) {
		this.runner.withPropertyValues("distributed-lock.jdbc." + property).run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getAction()).contains(advice);
			assertThat(analysis.getDescription()).doesNotContain("secret");
		});
	}

	private static void assertLocksAreIn(ApplicationContext context, DataSource database, String table) {
		try (LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("orders"))) {
			assertThat(new JdbcTemplate(database).queryForList(
					"select first_token from " + table + " where owner is not null or lock_name = 'probe'", Long.class))
				.containsExactly(lease.token());
		}
	}

	private static DriverManagerDataSource h2() {
		return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1", "sa", "");
	}

	private record Details(DatabaseServer server) implements JdbcConnectionDetails {

		@Override
		public String getUsername() {
			return this.server.user();
		}

		@Override
		public String getPassword() {
			return "";
		}

		@Override
		public String getJdbcUrl() {
			return this.server.url();
		}

	}

}
