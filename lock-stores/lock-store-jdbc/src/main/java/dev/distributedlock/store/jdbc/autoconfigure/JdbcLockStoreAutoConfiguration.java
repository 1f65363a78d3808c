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
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConditionalOnLockStore;
import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.autoconfigure.store.DatabaseWait;
import dev.distributedlock.autoconfigure.store.StartupChecksConfiguration;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.store.jdbc.JdbcLockStore;
import dev.distributedlock.store.jdbc.JdbcLockStoreOptions;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.util.StringUtils;

/**
 * Auto-configuration for the JDBC lock store. Uses the database of the application's
 * {@link DataSource}, but separate connections that are opened only for locks, unless
 * {@code distributed-lock.jdbc.url} is set.
 * <p>
 * The store is created when the registry requests it at startup, after Flyway, Liquibase
 * and the application's SQL scripts have run.
 */
@AutoConfiguration(
		afterName = { "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
				"org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration" },
		beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass({ DistributedLockProperties.class, JdbcLockStore.class, DelegatingDataSource.class,
		EmbeddedDatabaseConnection.class, DependsOnDatabaseInitialization.class })
@ConditionalOnLockStore(JdbcLockStore.NAME)
@EnableConfigurationProperties({ DistributedLockProperties.class, JdbcLockStoreProperties.class })
@Import(StartupChecksConfiguration.class)
public final class JdbcLockStoreAutoConfiguration {

	private static final String STORE = "dev.distributedlock.store";

	@Bean("dev.distributedlock.dataSource")
	@Lazy
	LockDataSource distributedLockDataSource(ObjectProvider<DataSource> dataSources,
			ConfigurableListableBeanFactory beans, ObjectProvider<DataSourcePoolMetadataProvider> providers,
			JdbcLockStoreProperties jdbcProperties, Environment environment) {
		DataSourcePoolMetadataProvider pools = new CompositeDataSourcePoolMetadataProvider(
				providers.orderedStream().toList());
		String url = jdbcProperties.url();
		if (StringUtils.hasText(url)) {
			if (!url.startsWith("jdbc:")) {
				throw JdbcDiagnosis.notAJdbcUrl();
			}
			// The property is read, because this store must not depend on a DataSource
			// bean.
			boolean sleeps = "0".equals(environment.getProperty("spring.datasource.hikari.minimum-idle"));
			return LockDataSource.at(url, jdbcProperties.username(), jdbcProperties.password(),
					sleeps ? () -> !hasConnectedPool(beans, pools) : null);
		}
		if (StringUtils.hasText(jdbcProperties.username()) || StringUtils.hasText(jdbcProperties.password())) {
			throw JdbcDiagnosis.credentialsWithoutUrl();
		}
		return LockDataSource.of(ApplicationDataSource.of(dataSources, beans, jdbcProperties),
				jdbcProperties.connections(), pools);
	}

	/** Looks only at the beans that exist already. */
	private static boolean hasConnectedPool(ConfigurableListableBeanFactory beans,
			DataSourcePoolMetadataProvider pools) {
		return Stream.of(beans.getSingletonNames())
			.filter(beans::containsSingleton)
			.anyMatch((name) -> beans.getSingleton(name) instanceof DataSource source
					&& PoolState.of(source, pools) == PoolState.CONNECTED);
	}

	private static JdbcLockStoreOptions options(DistributedLockProperties properties,
			JdbcLockStoreProperties jdbcProperties, LockDataSource dataSource) {
		boolean failFast = jdbcProperties.failFast();
		String dialect = (jdbcProperties.dialect() != null || failFast) ? jdbcProperties.dialect()
				: dialectOf(dataSource);
		// Receiving notifications requires a dedicated connection.
		boolean notifications = jdbcProperties.notifications() && dataSource.max() > 2;
		JdbcLockStoreOptions.Builder options = JdbcLockStoreOptions.builder()
			.table(jdbcProperties.qualified(jdbcProperties.table()))
			.dialect(dialect)
			.workers(Math.min(jdbcProperties.workers(), dataSource.max() - (notifications ? 1 : 0)))
			.pollInterval(jdbcProperties.pollInterval())
			.purgeAfter(jdbcProperties.purgeAfter())
			.notifications(notifications);
		Duration commandTimeout = properties.commandTimeout();
		return ConfiguredValues.use("distributed-lock.jdbc",
				"table=" + jdbcProperties.table() + ", dialect=" + dialect + ", workers=" + jdbcProperties.workers(),
				() -> ((commandTimeout != null) ? options.commandTimeout(commandTimeout) : options).build());
	}

	@Bean(STORE)
	@Lazy
	@DependsOnDatabaseInitialization
	JdbcLockStore distributedLockStore(LockDataSource dataSource, DistributedLockProperties properties,
			JdbcLockStoreProperties jdbcProperties, DatabaseWait wait, Environment environment) {
		JdbcLockStoreOptions options = options(properties, jdbcProperties, dataSource);
		JdbcLockStore store;
		try {
			store = new JdbcLockStore(dataSource.source(), options);
		}
		catch (LockStoreException ex) {
			throw JdbcDiagnosis.undetected(dataSource, ex);
		}
		new JdbcStoreStartup(store, options, dataSource, jdbcProperties, wait, environment).run();
		return store;
	}

	@Bean("dev.distributedlock.jdbcStoreLifecycle")
	JdbcStoreLifecycle distributedLockJdbcStoreLifecycle(ConfigurableApplicationContext context) {
		return new JdbcStoreLifecycle(context, STORE);
	}

	/** Determined from the JDBC URL, as the database need not be available. */
	private static @Nullable String dialectOf(LockDataSource dataSource) {
		DataSource application = dataSource.application();
		DatabaseDriver driver = DatabaseDriver.fromJdbcUrl((dataSource.url() != null || application == null)
				? dataSource.url() : ApplicationDataSource.urlOf(application));
		return switch (driver) {
			case POSTGRESQL, MYSQL, MARIADB, H2, SQLSERVER, ORACLE -> driver.getId();
			// The dialect is then detected from the connection, for example behind a
			// wrapper.
			default -> null;
		};
	}

	@Bean("dev.distributedlock.storeAddress")
	@Lazy
	StoreAddress distributedLockStoreAddress(LockDataSource dataSource, JdbcLockStoreProperties jdbcProperties) {
		return () -> dataSource.description() + ", table '" + jdbcProperties.qualified(jdbcProperties.table()) + "'";
	}

}
