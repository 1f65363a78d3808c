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
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import com.zaxxer.hikari.util.DriverDataSource;
import dev.distributedlock.store.jdbc.ChangingSettings;
import dev.distributedlock.store.jdbc.autoconfigure.JdbcLockStoreProperties.Connections;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.util.ClassUtils;

/**
 * Supplies connections to the store, which keeps them open and thus acts as its own pool.
 */
final class LockDataSource {

	/*-
	 * All connections of a pool may be in use by threads that wait for a lock. Releasing
	 * that lock needs a connection as well, so the store has its own connections, opened
	 * in the same way as those of the application: with the address, credentials, driver
	 * properties, schema and initial statement of a Hikari pool, or with the address and
	 * credentials of another data source. One that hides any of these (from JNDI, or a custom
	 * one) lends at most a third of its connections.
	 *
	 * Proxies that take part in transactions are unwrapped: a store statement must
	 * not be rolled back with the caller's transaction. Other proxies may select a schema,
	 * so they stay if the user asks for the application's connections. LocationCheck detects
	 * a setting that was lost here.
	 *
	 * The pool behind the application's data source may be replaced, for example in a refresh
	 * scope, so it is looked up again whenever the store compares the settings.
	 */

	private static final Logger logger = LoggerFactory.getLogger(LockDataSource.class);

	/** The timeout for the first response from a database, which may have to wake up. */
	static final Duration FIRST_RESPONSE_TIMEOUT = ChangingSettings.WAKE_UP_TIMEOUT;

	private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

	/** The smallest default size among the common connection pools. */
	private static final int UNKNOWN_SIZE = 8;

	/**
	 * The parts of a URL that may contain credentials: anything after the address or
	 * before a host.
	 */
	private static final Pattern SECRETS = Pattern.compile(
			"(?<=//)[^/?;@:\\[(]*:(?!\\d+(?:[/?;,]|$))[^@]*@|[?;].*$|(?<=[/:])[^/@?;]*@|(?<=thin:)[^@]*(?=@)|(?<=@)[^/@,]*@|(?i:password)\\s*=[^,)]*");

	private static final boolean HIKARI = ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource",
			LockDataSource.class.getClassLoader());

	private final DataSource source;

	private final @Nullable String url;

	private final int max;

	private final @Nullable DataSource application;

	private LockDataSource(DataSource source, @Nullable String url, int max, @Nullable DataSource application) {
		this.source = source;
		this.url = url;
		this.max = max;
		this.application = application;
	}

	static LockDataSource of(DataSource application, Connections connections, DataSourcePoolMetadataProvider pools) {
		DataSource target = target(application);
		Opener opener = opener(target);
		if (opener != null && String.valueOf(opener.url()).startsWith("jdbc:shardingsphere:")) {
			throw JdbcDiagnosis.sharded();
		}
		DataSourcePoolMetadata pool = pools.getDataSourcePoolMetadata(target);
		Integer size = (pool != null) ? pool.getMax() : null;
		int third = ((size != null && size > 0) ? size : UNKNOWN_SIZE) / 3;
		if (opener != null && connections == Connections.OWN) {
			BooleanSupplier poolEmpty = () -> PoolState.of(target(application), pools) == PoolState.EMPTY;
			Own own = new Own(opener, () -> currentOpener(target(application)), (third > 0) ? application : null,
					PoolState.canBecomeEmpty(target, pools) ? poolEmpty : null);
			return new LockDataSource(own, opener.url(), Integer.MAX_VALUE, application);
		}
		int max = Math.max(1, third);
		if (opener == null) {
			logger.info("The data source does not expose its connection settings: the lock store uses up to {} of its "
					+ "connections. Size its pool accordingly", max);
		}
		return new LockDataSource((connections == Connections.APPLICATION) ? application : target,
				(opener != null) ? opener.url() : null, max, application);
	}

	/**
	 * Returns the connections to a database that is configured for locks.
	 * @param poolEmpty when the store may sleep, or {@code null} if it never does
	 */
	static LockDataSource at(String url, @Nullable String username, @Nullable String password,
			@Nullable BooleanSupplier poolEmpty) {
		Address address = new Address(url, username, password);
		return new LockDataSource(
				new Own(address, () -> Optional.of(address), /* application= */ null, poolEmpty), url,
				Integer.MAX_VALUE, /* application= */ null);
	}

	private static DataSource target(DataSource application) {
		DataSource target = application;
		while (target instanceof DelegatingDataSource proxy && proxy.getTargetDataSource() != null) {
			target = proxy.getTargetDataSource();
		}
		return target;
	}

	private static @Nullable Opener opener(DataSource target) {
		try {
			return ApplicationDataSource.withoutTenant(target, () -> currentOpener(target)).orElse(null);
		}

		catch (ExecutionException ex) {
			// Without its settings, the store borrows connections.
			logger.debug("The lock store has no connections of its own", ex);
			return null;
		}
	}

	private static Optional<Opener> currentOpener(DataSource target) {
		Opener hikari = HIKARI ? Hikari.of(target) : null;
		return (hikari != null) ? Optional.of(hikari)
				: Optional.of(new Derived(target)).filter(Derived::isComplete).map(Opener.class::cast);
	}

	DataSource source() {
		return this.source;
	}

	/**
	 * Returns the URL of the database, or {@code null} if the data source does not expose
	 * it.
	 */
	@Nullable String url() {
		return this.url;
	}

	/**
	 * Returns the data source whose database is used, or {@code null} if locks have their
	 * own URL.
	 */
	@Nullable DataSource application() {
		return this.application;
	}

	/** Returns the maximum number of connections that the store may use. */
	int max() {
		return this.max;
	}

	/** Describes the location of the database, without secrets. */
	String description() {
		return (this.url != null) ? withoutSecrets(this.url) : "the application's data source";
	}

	static String withoutSecrets(String url) {
		return SECRETS.matcher(url).replaceAll("");
	}

	/** Opens a connection with the current credentials, which may change. */
	private interface Opener {

		@Nullable String url();

		/** Returns a value that changes with the address or the credentials. */
		Object settings();

		Connection open(Duration timeout) throws SQLException;

	}

	/** Opens connections with the current settings, and with a timeout. */
	private static final class Own extends AbstractDataSource implements ChangingSettings {

		private final Supplier<Optional<Opener>> lookup;

		private final @Nullable DataSource application;

		/** Absent if the store never sleeps. */
		private final @Nullable BooleanSupplier poolEmpty;

		private volatile Opener opener;

		private volatile Object settings = "";

		Own(Opener opener, Supplier<Optional<Opener>> lookup, @Nullable DataSource application,
				@Nullable BooleanSupplier poolEmpty) {
			this.poolEmpty = poolEmpty;
			this.application = application;
			this.opener = opener;
			this.lookup = lookup;
		}

		@Override
		public Object settings() {
			try {
				Opener current = this.lookup.get().orElse(this.opener);
				this.settings = current.settings();
				this.opener = current;
			}
			catch (RuntimeException ex) {
				// A refresh with invalid properties must not stop the renewal of locks.
				logger.debug("The lock store keeps its last connection settings", ex);
			}
			return this.settings;
		}

		@Override
		public String address() {
			return withoutSecrets(String.valueOf(this.opener.url()));
		}

		@Override
		public Optional<DataSource> pool() {
			return Optional.ofNullable(this.application).map(LockDataSource::target);
		}

		@Override
		public Optional<Duration> idleTimeout() {
			return (this.poolEmpty != null) ? Optional.of(IDLE_TIMEOUT) : Optional.empty();
		}

		@Override
		public boolean isPoolEmpty() {
			return this.poolEmpty != null && this.poolEmpty.getAsBoolean();
		}

		@Override
		public Connection getConnection(Duration timeout) throws SQLException {
			return this.opener.open(timeout);
		}

		@Override
		public Connection getConnection() throws SQLException {
			return getConnection(FIRST_RESPONSE_TIMEOUT);
		}

		@Override
		public Connection getConnection(String username, String password) throws SQLException {
			return getConnection();
		}

	}

	private record Address(String url, @Nullable String username, @Nullable String password) implements Opener {

		@Override
		public Object settings() {
			return this;
		}

		@Override
		public Connection open(Duration timeout) throws SQLException {
			Driver driver = driver();
			if (!driver.acceptsURL(this.url)) {
				throw new SQLException("No suitable driver");
			}
			SimpleDriverDataSource source = new SimpleDriverDataSource(driver, this.url,
					DriverTimeouts.forUrl(this.url, timeout));
			source.setUsername(this.username);
			source.setPassword(this.password);
			return source.getConnection();
		}

		/**
		 * Unlike DriverManager.getConnection(), this does not report the URL with its
		 * secrets.
		 */
		private Driver driver() throws SQLException {
			String name = DatabaseDriver.fromJdbcUrl(this.url).getDriverClassName();
			return (name != null && ClassUtils.isPresent(name, null))
					? (Driver) BeanUtils.instantiateClass(ClassUtils.resolveClassName(name, null))
					: DriverManager.getDriver(this.url);
		}

	}

	private static final class Derived implements Opener {

		/** The getter of tomcat-jdbc returns a placeholder. */
		private static final String TOMCAT_PASSWORD = "poolProperties.password";

		private final DataSource target;

		Derived(DataSource target) {
			this.target = target;
		}

		/** Some pools expose their URL, but hide their driver or their password. */
		boolean isComplete() {
			SimpleDriverDataSource source = derive();
			String url = source.getUrl();
			return url != null && source.getDriver() != null && (source.getPassword() != null
					|| url.contains("password=") || this.target instanceof AbstractDriverBasedDataSource);
		}

		@Override
		public @Nullable String url() {
			return derive().getUrl();
		}

		@Override
		public Object settings() {
			SimpleDriverDataSource source = derive();
			return Arrays.asList(source.getUrl(), source.getUsername(), source.getPassword());
		}

		@Override
		public Connection open(Duration timeout) throws SQLException {
			SimpleDriverDataSource source = derive();
			Properties properties = DriverTimeouts.forUrl(source.getUrl(), timeout);
			if (this.target instanceof AbstractDriverBasedDataSource original) {
				source.setCatalog(original.getCatalog());
				source.setSchema(original.getSchema());
				properties.putAll(Objects.requireNonNullElseGet(original.getConnectionProperties(), Properties::new));
			}
			source.setConnectionProperties(properties);
			return source.getConnection();
		}

		private SimpleDriverDataSource derive() {
			SimpleDriverDataSource source = DataSourceBuilder.derivedFrom(this.target)
				.type(SimpleDriverDataSource.class)
				.build();
			if (String.valueOf(source.getPassword()).startsWith("Password not available")) {
				BeanWrapperImpl pool = new BeanWrapperImpl(this.target);
				source.setPassword(pool.isReadableProperty(TOMCAT_PASSWORD)
						? (String) pool.getPropertyValue(TOMCAT_PASSWORD) : null);
			}
			return source;
		}

	}

	/** Connects as the pool does. Loaded only if Hikari is present. */
	private static final class Hikari implements Opener {

		/**
		 * Credentials providers were added in HikariCP 7, and Spring Boot 3.5 uses
		 * version 6.
		 */
		private static final boolean CREDENTIALS_PROVIDERS = ClassUtils.hasMethod(HikariDataSource.class,
				"getCredentialsProvider");

		private final HikariDataSource pool;

		Hikari(HikariDataSource pool) {
			this.pool = pool;
		}

		static @Nullable Hikari of(DataSource target) {
			HikariDataSource pool = DataSourceUnwrapper.unwrap(target, HikariConfigMXBean.class,
					HikariDataSource.class);
			return (pool != null && pool.getDataSourceJNDI() == null) ? new Hikari(pool) : null;
		}

		@Override
		public @Nullable String url() {
			return this.pool.getJdbcUrl();
		}

		/** A credentials provider is left out, as it may create a token for each call. */
		@Override
		public Object settings() {
			return Arrays.asList(url(), this.pool.getDataSource(), this.pool.getSchema(), this.pool.getCatalog(),
					this.pool.getUsername(), this.pool.getPassword());
		}

		@Override
		public Connection open(Duration timeout) throws SQLException {
			Credentials user = (CREDENTIALS_PROVIDERS && this.pool.getCredentialsProvider() != null)
					? this.pool.getCredentialsProvider().getCredentials() : this.pool.getCredentials();
			DataSource source = source(timeout);
			Connection connection = (user.getUsername() != null)
					? source.getConnection(user.getUsername(), user.getPassword()) : source.getConnection();
			try (Statement statement = connection.createStatement()) {
				if (this.pool.getCatalog() != null) {
					connection.setCatalog(this.pool.getCatalog());
				}
				if (this.pool.getSchema() != null) {
					connection.setSchema(this.pool.getSchema());
				}
				if (this.pool.getConnectionInitSql() != null) {
					statement.execute(this.pool.getConnectionInitSql());
				}
				return connection;
			}
			catch (SQLException ex) {
				connection.close();
				throw ex;
			}
		}

		private DataSource source(Duration timeout) {
			if (this.pool.getDataSource() != null) {
				return this.pool.getDataSource();
			}
			Properties configured = this.pool.getDataSourceProperties();
			if (this.pool.getDataSourceClassName() == null) {
				Properties properties = DriverTimeouts.forUrl(url(), timeout);
				properties.putAll(configured);
				return new DriverDataSource(url(), this.pool.getDriverClassName(), properties, null, null);
			}
			DataSource source = (DataSource) BeanUtils
				.instantiateClass(ClassUtils.resolveClassName(this.pool.getDataSourceClassName(), null));
			// The standard timeout limits the whole login, and not each of its responses.
			DriverTimeouts.applyTo(source, FIRST_RESPONSE_TIMEOUT, configured);
			new BeanWrapperImpl(source).setPropertyValues(configured);
			return source;
		}

	}

}
