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
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

import javax.sql.DataSource;

import com.alibaba.druid.pool.DruidDataSource;
import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.store.jdbc.ChangingSettings;
import dev.distributedlock.store.jdbc.autoconfigure.JdbcLockStoreProperties.Connections;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.BDDMockito;
import org.mockito.Mockito;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.HikariDataSourcePoolMetadata;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

import static org.assertj.core.api.Assertions.assertThat;

class LockDataSourceTests {

	private static final DataSourcePoolMetadataProvider POOLS = (
			dataSource) -> (dataSource instanceof HikariDataSource pool) ? new HikariDataSourcePoolMetadata(pool)
					: null;

	private static final List<Properties> opened = new ArrayList<>();

	@BeforeEach
	void forget() {
		opened.clear();
	}

	private static LockDataSource locks(DataSource application, Connections connections) {
		return LockDataSource.of(application, connections, POOLS);
	}

	private static void assertDriverGetsTheTimeout(DataSource application) throws SQLException {
		ChangingSettings locks = (ChangingSettings) locks(application, Connections.OWN).source();
		for (int seconds : List.of(30, 5)) {
			locks.getConnection(Duration.ofSeconds(seconds)).close();
			assertThat(opened).last().satisfies((properties) -> {
				assertThat(properties).containsEntry("user", "shop").containsEntry("connectTimeout", "5");
				assertThat(properties).containsEntry("socketTimeout", Integer.toString(seconds))
					.containsEntry("sslResponseTimeout", seconds + "000");
			});
		}
	}

	@Test
	void storeSleepsOnlyWithItsOwnConnectionsAndAPoolThatBecomesEmpty() {
		try (HikariDataSource application = new HikariDataSource()) {
			application.setJdbcUrl("jdbc:postgresql://db/shop");
			assertThat(((ChangingSettings) locks(application, Connections.OWN).source()).idleTimeout()).isEmpty();
			application.setMinimumIdle(0);
			assertThat(((ChangingSettings) locks(application, Connections.OWN).source()).idleTimeout()).isPresent();
			assertThat(locks(application, Connections.APPLICATION).source()).isNotInstanceOf(ChangingSettings.class);
		}
	}

	@Test
	void storeSleepsWithoutAPoolButNotBesideOneThatCannotBeRead() {
		SimpleDriverDataSource unpooled = new SimpleDriverDataSource(new RecordingDriver(), "jdbc:postgresql://db/shop",
				"shop", "");
		assertThat(((ChangingSettings) locks(unpooled, Connections.OWN).source()).isPoolEmpty()).isTrue();
		try (DruidDataSource druid = new DruidDataSource()) {
			druid.setUrl("jdbc:postgresql://db/shop");
			druid.setPassword("secret");
			assertThat(((ChangingSettings) locks(druid, Connections.OWN).source()).idleTimeout()).isEmpty();
		}
	}

	@Test
	void storeFollowsAnotherPoolIfAProviderReportsItsConnections() throws SQLException {
		try (DruidDataSource druid = new DruidDataSource()) {
			druid.setUrl("jdbc:h2:mem:");
			druid.setPassword("secret");
			DataSourcePoolMetadata counts = Mockito.mock();
			BDDMockito.given(counts.getMin()).will((call) -> druid.getMinIdle());
			BDDMockito.given(counts.getActive()).will((call) -> druid.getActiveCount());
			BDDMockito.given(counts.getIdle()).will((call) -> druid.getPoolingCount());
			ChangingSettings locks = (ChangingSettings) LockDataSource.of(druid, Connections.OWN, (pool) -> counts)
				.source();
			assertThat(locks.idleTimeout()).isPresent();
			druid.getConnection().close();
			assertThat(locks.isPoolEmpty()).isFalse();
			druid.shrink();
			assertThat(locks.isPoolEmpty()).isTrue();
		}
	}

	@Test
	void storeWithItsOwnUrlAlsoFollowsThePool() {
		new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(DataSourceAutoConfiguration.class, JdbcLockStoreAutoConfiguration.class))
			.withPropertyValues("distributed-lock.store=jdbc", "distributed-lock.jdbc.url=jdbc:postgresql://db/shop",
					"spring.datasource.url=jdbc:h2:mem:", "spring.datasource.hikari.minimum-idle=0")
			.run((context) -> {
				ChangingSettings locks = (ChangingSettings) context.getBean(LockDataSource.class).source();
				assertThat(locks.isPoolEmpty()).isTrue();
				context.getBean(DataSource.class).getConnection().close();
				assertThat(locks.isPoolEmpty()).isFalse();
			});
	}

	@Test
	void connectionsLikeThoseOfAHikariPoolHaveTimeouts() throws SQLException {
		try (HikariDataSource application = new HikariDataSource()) {
			application.setDriverClassName(RecordingDriver.class.getName());
			application.setJdbcUrl("jdbc:postgresql://db/shop");
			application.setUsername("shop");
			assertDriverGetsTheTimeout(application);
		}
	}

	@Test
	void connectionsLikeThoseOfAnotherDataSourceHaveTimeouts() throws SQLException {
		assertDriverGetsTheTimeout(
				new SimpleDriverDataSource(new RecordingDriver(), "jdbc:postgresql://db/shop", "shop", ""));
	}

	@Test
	void connectionsHaveTheSettingsOfAHikariPoolButNotThoseOfItsTransactions() throws SQLException {
		try (HikariDataSource application = new HikariDataSource()) {
			application.setDataSourceClassName(JdbcDataSource.class.getName());
			application.addDataSourceProperty("URL", "jdbc:h2:mem:settings;DB_CLOSE_DELAY=-1");
			application.setConnectionInitSql("create schema if not exists shop");
			application.setAutoCommit(false);
			application.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
			DataSource locks = locks(application, Connections.OWN).source();
			locks.getConnection().close();
			application.setSchema("SHOP");
			try (Connection connection = locks.getConnection()) {
				assertThat(connection.getSchema()).isEqualTo("SHOP");
				assertThat(connection.getAutoCommit()).isTrue();
				assertThat(connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_READ_COMMITTED);
			}
		}
	}

	@Test
	void poolLendsAtMostAThirdOfItsConnections() {
		try (HikariDataSource application = new HikariDataSource()) {
			application.setJdbcUrl("jdbc:h2:mem:");
			application.setMaximumPoolSize(12);
			assertThat(locks(application, Connections.APPLICATION).max()).isEqualTo(4);
			assertThat(locks(application, Connections.OWN).max()).isGreaterThan(12);
		}
	}

	/** Connects to a different database than its address says. */
	public static final class RecordingDriver extends org.postgresql.Driver implements Driver {

		@Override
		public Connection connect(String url, Properties info) throws SQLException {
			opened.add(info);
			return DriverManager.getConnection("jdbc:h2:mem:");
		}

	}

}
