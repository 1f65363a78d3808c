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
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.health.LockHealthContributorAutoConfiguration;
import dev.distributedlock.autoconfigure.store.DisabledLocksAutoConfiguration;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.jdbc.JdbcLockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.testsupport.DatabaseServer;
import dev.distributedlock.testsupport.StartupFailure;
import dev.distributedlock.testsupport.StoreMatrix;
import org.awaitility.Awaitility;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

class JdbcLockStoreAutoConfigurationTests {

	private final ApplicationContextRunner plain = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
				DataSourceTransactionManagerAutoConfiguration.class, JdbcLockStoreAutoConfiguration.class,
				DisabledLocksAutoConfiguration.class, DistributedLockAutoConfiguration.class,
				LockHealthContributorAutoConfiguration.class))
		.withPropertyValues("distributed-lock.store=jdbc");

	private final ApplicationContextRunner runner = this.plain
		.withPropertyValues("spring.datasource.url=" + newDatabase());

	private static String newDatabase() {
		return "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
	}

	@Test
	void storeIsInTheDatabaseOfTheApplication() {
		this.runner.withPropertyValues("management.health.distributedlock.timeout=20s").run((context) -> {
			assertThat(context).hasSingleBean(JdbcLockStore.class);
			StoreMatrix.assertDescribes(context.getBean(LockStore.class));
			try (LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", 42))) {
				JdbcTemplate database = new JdbcTemplate(context.getBean(DataSource.class));
				assertThat(database.queryForObject("select lock_name from distributed_lock where owner is not null",
						String.class))
					.isEqualTo("orders:42");
				assertThat(lease.token()).isPositive();
			}
			assertThat(context.getBean(StoreAddress.class).describe()).startsWith("jdbc:h2:mem:")
				.endsWith(", table 'distributed_lock'");
			assertThat(context.getBean("distributedLockHealthIndicator", HealthIndicator.class).health().getStatus())
				.isEqualTo(Status.UP);
		});
	}

	@Test
	void optionsAreThoseOfTheProperties() {
		this.runner
			.withPropertyValues("distributed-lock.jdbc.table=shop_locks",
					"distributed-lock.jdbc.initialize-schema=always", "distributed-lock.jdbc.workers=2",
					"distributed-lock.jdbc.poll-interval=10ms", "distributed-lock.jdbc.purge-after=2d",
					"distributed-lock.jdbc.dialect=h2", "distributed-lock.jdbc.notifications=false")
			.run((context) -> {
				context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", 42)).close();
				JdbcTemplate database = new JdbcTemplate(context.getBean(DataSource.class));
				assertThat(database.queryForObject("select count(*) from shop_locks", Integer.class)).isOne();
			});
	}

	@ParameterizedTest
	@CsvSource({ "oracle, true", "sqlserver, true", "h2, false", "postgresql, false" })
	@ExtendWith(OutputCaptureExtension.class)
	void logSaysIfTheDatabaseIsUntested(String dialect, boolean untested, CapturedOutput output) {
		this.runner
			.withPropertyValues("distributed-lock.jdbc.dialect=" + dialect, "distributed-lock.jdbc.fail-fast=false",
					"distributed-lock.jdbc.initialize-schema=never")
			.run((context) -> {
				context.getBean(LockStore.class);
				assertThat(output.getAll().contains("'" + dialect + "' has never been tested")).isEqualTo(untested);
			});
	}

	@Test
	void applicationStoreWins() {
		this.runner.withBean(InMemoryLockStore.class, () -> new InMemoryLockStore()).run((context) -> {
			assertThat(context).hasSingleBean(LockStore.class).hasSingleBean(InMemoryLockStore.class);
			assertThat(context).doesNotHaveBean(LockDataSource.class);
		});
	}

	@Test
	void switchedOffOrAnotherStoreConfiguresNothing() {
		this.runner.withPropertyValues("distributed-lock.enabled=false")
			.run((context) -> assertThat(context).doesNotHaveBean(JdbcLockStore.class));
		this.runner.withPropertyValues("distributed-lock.store=in-memory")
			.withBean(InMemoryLockStore.class, () -> new InMemoryLockStore())
			.run((context) -> assertThat(context).doesNotHaveBean(JdbcLockStore.class));
	}

	@Test
	void withoutTheStoreOrSpringJdbcNothingIsConfigured() {
		for (Class<?> absent : List.of(JdbcLockStore.class, AbstractDataSource.class)) {
			new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(JdbcLockStoreAutoConfiguration.class))
				.withPropertyValues("distributed-lock.store=jdbc")
				.withClassLoader(new FilteredClassLoader(absent.getPackageName()))
				.run((context) -> assertThat(context).hasNotFailed()
					.doesNotHaveBean(JdbcLockStoreAutoConfiguration.class));
		}
	}

	@Test
	void severalDataSourcesAreNamedUnlessOneIsChosen() {
		ApplicationContextRunner two = this.plain.withBean("orders", DataSource.class, () -> h2(newDatabase()))
			.withBean("reports", DataSource.class, () -> h2(newDatabase()));
		two.run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("orders", "reports");
			assertThat(analysis.getAction()).contains("distributed-lock.jdbc.data-source", "@Primary");
		});
		two.withPropertyValues("distributed-lock.jdbc.data-source=reports").run((context) -> {
			context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", 42)).close();
			assertThat(new JdbcTemplate(context.getBean("reports", DataSource.class))
				.queryForObject("select count(*) from distributed_lock", Integer.class)).isOne();
		});
		two.withPropertyValues("distributed-lock.jdbc.data-source=report").run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("'report'", "orders", "reports");
		});
		this.plain.withBean("orders", DataSource.class, () -> h2(newDatabase()))
			.withBean("reports", DataSource.class, () -> h2(newDatabase()), (bean) -> bean.setPrimary(true))
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void missingDataSourceFailsAtStartup() {
		new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(JdbcLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class))
			.withPropertyValues("distributed-lock.store=jdbc")
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("distributed-lock.jdbc.url", "R2DBC", "spring.datasource"));
	}

	@Test
	void missingTableIsReportedWithTheWaysToGetIt() {
		this.runner.withPropertyValues("distributed-lock.jdbc.initialize-schema=never").run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("jdbc:h2:mem:", "distributed_lock");
			assertThat(analysis.getAction()).contains("distributed-lock.jdbc.initialize-schema", "Flyway",
					"schema-<database>.sql");
		});
	}

	@Test
	void missingPrivilegesAreReported() {
		String url = newDatabase();
		JdbcTemplate operator = new JdbcTemplate(h2(url));
		operator.execute("create user visitor password 'v'");
		this.plain.withPropertyValues("spring.datasource.url=" + url)
			.run((context) -> assertThat(context).hasNotFailed());
		this.plain
			.withPropertyValues("spring.datasource.url=" + url.replaceFirst(";.*", ""),
					"spring.datasource.username=visitor", "spring.datasource.password=v",
					"distributed-lock.jdbc.initialize-schema=never")
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("Not enough rights");
				assertThat(analysis.getAction()).contains("Grant the user", "select, insert, update and delete");
			});
	}

	@Test
	void incompatibleTableIsReported() {
		String url = newDatabase();
		new JdbcTemplate(h2(url)).execute("create table distributed_lock (id int)");
		this.plain.withPropertyValues("spring.datasource.url=" + url)
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("distributed-lock.jdbc.table"));
	}

	@Test
	void unavailableDatabaseFailsAtStartupUnlessThatIsAllowed() {
		ApplicationContextRunner away = this.plain.withPropertyValues(
				"spring.datasource.url=jdbc:postgresql://127.0.0.1:1/shop?password=secret",
				"spring.datasource.hikari.connection-timeout=300", "distributed-lock.command-timeout=500ms");
		away.run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("jdbc:postgresql://127.0.0.1:1/shop")
				.doesNotContain("secret");
			assertThat(analysis.getAction()).contains("spring.datasource.url", "distributed-lock.jdbc.fail-fast");
		});
		away.withPropertyValues("distributed-lock.jdbc.fail-fast=false").run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(context.getBean("distributedLockHealthIndicator", HealthIndicator.class).health().getStatus())
				.isEqualTo(Status.DOWN);
		});
	}

	@Test
	void passwordInTheAddressIsNotShownEvenIfItIsNotEncoded() {
		this.plain
			.withPropertyValues("spring.datasource.url=jdbc:h2:tcp://shop:sec@ret@127.0.0.1:1/shop",
					"distributed-lock.jdbc.fail-fast=false")
			.run((context) -> assertThat(context.getBean(StoreAddress.class).describe())
				.startsWith("jdbc:h2:tcp://127.0.0.1:1/shop,"));
	}

	@Test
	void passwordThatTheApplicationChangesInItsPoolIsUsedForLocks() {
		String url = newDatabase();
		JdbcTemplate operator = new JdbcTemplate(h2(url));
		operator.execute("create user shop password 'old' admin");
		this.plain
			.withPropertyValues("spring.datasource.url=" + url, "spring.datasource.username=shop",
					"spring.datasource.password=old")
			.run((context) -> {
				operator.execute("alter user shop set password 'new'");
				context.getBean(HikariDataSource.class).setPassword("new");
				try (Connection connection = context.getBean(LockDataSource.class).source().getConnection()) {
					assertThat(connection.isValid(1)).isTrue();
				}
			});
	}

	@Test
	void passwordThatTheApplicationChangesInAnotherDataSourceIsUsedForLocks() {
		String url = newDatabase();
		JdbcTemplate operator = new JdbcTemplate(h2(url));
		operator.execute("create user shop password 'old' admin");
		JdbcDataSource application = new JdbcDataSource();
		application.setURL(url);
		application.setUser("shop");
		application.setPassword("old");
		this.plain.withBean(DataSource.class, () -> application).run((context) -> {
			operator.execute("alter user shop set password 'new'");
			application.setPassword("new");
			try (Connection connection = context.getBean(LockDataSource.class).source().getConnection()) {
				assertThat(connection.isValid(1)).isTrue();
			}
		});
	}

	@Test
	void invalidTableNameIsReported() {
		this.plain.withPropertyValues("distributed-lock.jdbc.table=my-locks", "spring.datasource.url=" + newDatabase())
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.isInstanceOf(InvalidConfigurationPropertyValueException.class)
				.hasMessageContainingAll("distributed-lock.jdbc", "my-locks", "letters, digits and '_'"));
	}

	@Test
	void databaseWithoutADialectIsReported() {
		this.plain.withPropertyValues("distributed-lock.jdbc.dialect=access", "spring.datasource.url=" + newDatabase())
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.hasMessageContaining("'access'")
				.hasMessageContaining("postgresql"));
	}

	@Test
	void databaseThatDoesNotKnowTheStatementsIsReported() {
		this.plain
			.withPropertyValues("distributed-lock.jdbc.dialect=sqlserver", "spring.datasource.url=" + newDatabase())
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("a later version", "distributed-lock.jdbc.dialect")
				.doesNotContain("spring.datasource.url"));
	}

	@Test
	@Tag("merge")
	void exhaustedApplicationPoolBlocksNeitherRenewalNorRelease() {
		this.runner
			.withPropertyValues("spring.datasource.hikari.maximum-pool-size=4",
					"spring.datasource.hikari.connection-timeout=2000")
			.run((context) -> {
				DataSource pool = context.getBean(DataSource.class);
				List<Connection> taken = takeAll(pool);
				try {
					assertThat(taken).hasSize(4);
					LockRegistry locks = context.getBean(LockRegistry.class);
					LockRequest request = LockRequest.of("orders", 42).leaseTime(Duration.ofSeconds(9));
					try (LockLease lease = locks.acquire(request)) {
						AtomicReference<Duration> before = new AtomicReference<>(lease.remaining());
						Awaitility.await("a renewal").atMost(Duration.ofSeconds(20)).until(() -> {
							Duration now = lease.remaining();
							return now.compareTo(before.getAndSet(now)) > 0;
						});
						assertThat(lease.isValid()).isTrue();
					}
					locks.acquire(request).close();
				}
				finally {
					for (Connection connection : taken) {
						connection.close();
					}
				}
			});
	}

	private static List<Connection> takeAll(DataSource pool) {
		List<Connection> taken = new ArrayList<>();
		try {
			while (true) {
				taken.add(pool.getConnection());
			}
		}
		catch (SQLException ex) {
			// The pool is exhausted.
			return taken;
		}
	}

	@Test
	void lockIsNotPartOfTheTransactionOfItsCaller() {
		String url = newDatabase();
		for (String connections : List.of("own", "application")) {
			this.plain.withBean(DataSource.class, () -> new TransactionAwareDataSourceProxy(h2(url)))
				.withPropertyValues("distributed-lock.jdbc.connections=" + connections)
				.run((context) -> {
					TransactionTemplate transaction = new TransactionTemplate(
							context.getBean(PlatformTransactionManager.class));
					LockLease lease = transaction.execute((status) -> {
						status.setRollbackOnly();
						return context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", connections));
					});
					assertThat(lease).isNotNull();
					assertThat(new JdbcTemplate(h2(url))
						.queryForObject("select count(*) from distributed_lock where owner is not null", Integer.class))
						.as(connections)
						.isOne();
					lease.close();
				});
		}
	}

	@Test
	void opaqueDataSourceLendsFewOfItsConnections() {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(newDatabase());
			pool.setMaximumPoolSize(8);
			pool.setConnectionTimeout(2_000);
			DataSource silent = new AbstractDataSource() {

				@Override
				public Connection getConnection() throws SQLException {
					return pool.getConnection();
				}

				@Override
				public Connection getConnection(String username, String password) throws SQLException {
					return getConnection();
				}

			};
			this.plain.withBean(DataSource.class, () -> silent).run((context) -> {
				assertThat(context.getBean(StoreAddress.class).describe()).contains("the application's data source");
				LockRegistry locks = context.getBean(LockRegistry.class);
				IntStream.range(0, 100).parallel().forEach((i) -> locks.acquire(LockRequest.of("orders", i)).close());
				List<Connection> left = takeAll(silent);
				try {
					assertThat(left).hasSizeGreaterThanOrEqualTo(6);
					locks.acquire(LockRequest.of("orders", 42)).close();
				}
				finally {
					for (Connection connection : left) {
						connection.close();
					}
				}
			});
		}
	}

	/** Such as one that has to wake up. */
	@Test
	@Tag("merge")
	void databaseThatTakesSecondsForEachConnectionIsNoProblem() {
		DatabaseServer.POSTGRESQL.assumePresent();
		this.plain
			.withPropertyValues(
					"spring.datasource.url=" + DatabaseServer.POSTGRESQL.url() + "?options=-c%20post_auth_delay=3",
					"spring.datasource.username=" + DatabaseServer.POSTGRESQL.user(),
					"distributed-lock.jdbc.initialize-schema=always")
			.run((context) -> {
				LockRequest once = LockRequest.of("nightly job").waitTime(Duration.ZERO);
				assertThat(context.getBean(LockRegistry.class).tryAcquire(once)).hasValueSatisfying(LockLease::close);
			});
	}

	private static DataSource h2(String url) {
		JdbcDataSource source = new JdbcDataSource();
		source.setURL(url);
		source.setUser("sa");
		return source;
	}

}
