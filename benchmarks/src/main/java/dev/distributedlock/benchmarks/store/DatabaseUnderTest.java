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
package dev.distributedlock.benchmarks.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.benchmarks.rival.LettuceLocks;
import dev.distributedlock.benchmarks.rival.OurApplication;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.jdbc.JdbcLockStore;
import dev.distributedlock.testsupport.DatabaseServer;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;

import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/**
 * A relational database. Each instance has a connection pool.
 */
final class DatabaseUnderTest extends StoreUnderTest {

	/** Only available on PostgreSQL. */
	private static final String ADVISORY = "advisory lock";

	/** Only available on MySQL and MariaDB. */
	private static final String GET_LOCK = "GET_LOCK";

	private static final String REGISTRY = "JdbcLockRegistry";

	private static final String SHEDLOCK = "ShedLock";

	/** Hikari's default. */
	private static final int POOL = 10;

	private static final Duration LEASE = Duration.ofSeconds(30);

	private final DatabaseServer kind;

	private final DatabaseServer server;

	/**
	 * Starts a server and creates the tables for the other libraries.
	 * @param kind the kind of database
	 * @param time its column type for a timestamp with microsecond precision
	 * @param commitDelay the time to add to each commit
	 */
	DatabaseUnderTest(DatabaseServer kind, String time, Duration commitDelay) throws SQLException {
		this.kind = kind;
		this.server = commitDelay.isZero() ? kind : kind.another(commitDelay);
		this.server.assumePresent();
		try (HikariDataSource source = pool(this.server.url());
				Connection connection = source.getConnection();
				Statement statement = connection.createStatement()) {
			statement.execute(
					"create table if not exists INT_LOCK (LOCK_KEY char(36) not null, REGION varchar(100) not null, "
							+ "CLIENT_ID char(36), CREATED_DATE " + time + " not null, EXPIRED_AFTER " + time
							+ " not null, " + "primary key (LOCK_KEY, REGION))");
			statement.execute("create table if not exists shedlock (name varchar(64) not null primary key, lock_until "
					+ time + " not null, locked_at " + time + " not null, locked_by varchar(255) not null)");
		}
	}

	private HikariDataSource pool(String url) {
		HikariDataSource source = new HikariDataSource();
		source.setJdbcUrl(url);
		source.setUsername(this.server.user());
		source.setMaximumPoolSize(POOL);
		source.setMinimumIdle(1);
		if (this.kind.equals(DatabaseServer.MARIADB)) {
			// The test server logs statements, which JdbcLockRegistry cannot work with.
			source.setConnectionInitSql("set binlog_format = ROW");
		}
		return source;
	}

	@Override
	public String url() {
		return this.server.url();
	}

	@Override
	public List<String> peers() {
		if (!this.kind.equals(DatabaseServer.POSTGRESQL)) {
			return List.of(GET_LOCK, REGISTRY, SHEDLOCK);
		}
		return this.server.equals(this.kind) ? List.of(ADVISORY) : List.of(ADVISORY, REGISTRY, SHEDLOCK);
	}

	@Override
	public double measureCommitMicros() throws Exception {
		try (HikariDataSource source = pool(url());
				Connection connection = source.getConnection();
				Statement statement = connection.createStatement()) {
			statement.execute("create table commits (id int primary key)");
			return CommitTimer.medianMicros((id) -> statement.execute("insert into commits values (" + id + ")"));
		}
	}

	@Override
	protected Lock open(String rival, String url) {
		HikariDataSource source = closing(pool(url));
		return switch (rival) {
			case ADVISORY -> sessionLock(source, (connection, key) -> advisory(connection, "pg_advisory_lock", key),
					(connection, key) -> advisory(connection, "pg_advisory_unlock", key));
			case GET_LOCK -> sessionLock(source, (connection, key) -> named(connection, "get_lock(?, -1)", key),
					(connection, key) -> named(connection, "release_lock(?)", key));
			case SHEDLOCK -> shedLock(source);
			default -> springIntegration(source);
		};
	}

	/**
	 * Returns a lock that belongs to a session. It has neither lease nor token, and each
	 * holder and waiter occupies a connection.
	 */
	private static Lock sessionLock(HikariDataSource source, LockFunction acquire, LockFunction release) {
		return (key) -> {
			Connection connection = call(source::getConnection);
			call(() -> acquire.call(connection, key));
			return () -> call(() -> {
				try (connection) {
					return release.call(connection, key);
				}
			});
		};
	}

	private static boolean advisory(Connection connection, String function, String key) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement("select " + function + "(?)")) {
			statement.setLong(1, key.hashCode());
			return statement.execute();
		}
	}

	/** The functions of MySQL report a failure in their result. */
	private static boolean named(Connection connection, String function, String key) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement("select " + function)) {
			statement.setString(1, key);
			try (ResultSet result = statement.executeQuery()) {
				if (!result.next() || result.getInt(1) != 1) {
					throw new SQLException(function + " did not return 1 for '" + key + "'");
				}
				return true;
			}
		}
	}

	private static <T> T call(Callable<T> action) {
		try {
			return action.call();
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Returns ShedLock with database time, as its documentation recommends. */
	private static Lock shedLock(HikariDataSource source) {
		return LettuceLocks.shedLock(new JdbcTemplateLockProvider(JdbcTemplateLockProvider.Configuration.builder()
			.withJdbcTemplate(new JdbcTemplate(source))
			.usingDbTime()
			.build()));
	}

	private Lock springIntegration(HikariDataSource source) {
		DefaultLockRepository repository = new DefaultLockRepository(source);
		repository.setTransactionManager(new DataSourceTransactionManager(source));
		repository.afterPropertiesSet();
		repository.afterSingletonsInstantiated();
		JdbcLockRegistry registry = new JdbcLockRegistry(repository, LEASE);
		return (key) -> {
			var lock = registry.obtain(key);
			lock.lockInterruptibly();
			return lock::unlock;
		};
	}

	@Override
	public OurApplication startApplication(String url) {
		return new OurApplication(Map.of("distributed-lock.store", "jdbc", "distributed-lock.jdbc.url", url,
				"distributed-lock.jdbc.username", this.server.user(), "distributed-lock.jdbc.initialize-schema",
				"always"));
	}

	@Override
	protected LockStore openStore(String url) {
		JdbcLockStore store = new JdbcLockStore(closing(pool(url)));
		store.createTable();
		return store;
	}

	/** An SQL function that acquires or releases the lock of a session. */
	private interface LockFunction {

		boolean call(Connection connection, String key) throws SQLException;

	}

}
