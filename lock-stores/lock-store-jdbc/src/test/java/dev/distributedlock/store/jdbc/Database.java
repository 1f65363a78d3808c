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
package dev.distributedlock.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.distributedlock.testsupport.DatabaseServer;
import org.jspecify.annotations.Nullable;

/**
 * The databases that the store is tested on, and tables in them.
 */
enum Database {

	POSTGRESQL(DatabaseServer.POSTGRESQL, "jdbc:postgresql://127.0.0.1:%s/postgres"),

	MARIADB(DatabaseServer.MARIADB, "jdbc:mariadb://127.0.0.1:%s/test"),

	H2(null, "jdbc:h2:tcp://127.0.0.1:%s/none"),

	MYSQL(DatabaseServer.MYSQL, "jdbc:mysql://127.0.0.1:%s/test"),

	SQLSERVER(DatabaseServer.SQLSERVER, "jdbc:sqlserver://127.0.0.1:%s"),

	ORACLE(DatabaseServer.ORACLE, "jdbc:oracle:thin:@//127.0.0.1:%s/test");

	private final @Nullable DatabaseServer server;

	private final String address;

	Database(@Nullable DatabaseServer server, String address) {
		this.server = server;
		this.address = address;
	}

	/** The databases to run a test on. */
	static Stream<Database> tested() {
		return Stream.of(values()).filter(Database::isTested);
	}

	/**
	 * Tests for SQL Server and Oracle, which few machines have, only exist if there is a
	 * server. Tests for the others are reported as skipped without one.
	 */
	boolean isTested() {
		return (this != SQLSERVER && this != ORACLE) || server().isExpected();
	}

	/**
	 * A connection pool for the database; skips the test if the database is unavailable.
	 */
	HikariDataSource pool(int connections) {
		return pool(connections, (config) -> {
		});
	}

	/** A connection pool with a custom configuration. */
	HikariDataSource pool(int connections, Consumer<HikariConfig> further) {
		HikariConfig config = new HikariConfig();
		config.setMaximumPoolSize(connections);
		// Older versions of Hikari are reported to leave a caller without a connection if
		// this is 0. Stores keep their connections, so none would be returned to it.
		config.setMinimumIdle(Math.min(connections, 2));
		config.setJdbcUrl(url());
		if (this.server != null && !this.server.user().isEmpty()) {
			config.setUsername(this.server.user());
		}
		further.accept(config);
		return new HikariDataSource(config);
	}

	DatabaseServer server() {
		return Objects.requireNonNull(this.server);
	}

	String url() {
		if (this.server == null) {
			return "jdbc:h2:mem:locks;DB_CLOSE_DELAY=-1";
		}
		this.server.assumePresent();
		return this.server.url();
	}

	/** The address if the server, or a proxy, listens on a port of this machine. */
	String url(int port) {
		return this.address.formatted(port);
	}

	/** A connection pool for an address where nothing listens. */
	HikariDataSource nowhere() {
		HikariConfig config = new HikariConfig();
		// A pool that tries by itself is closed only when H2 has given up, after a
		// second.
		config.setMinimumIdle(0);
		config.setJdbcUrl(url(1));
		config.setUsername("nobody");
		config.setConnectionTimeout(300);
		config.setInitializationFailTimeout(-1);
		return new HikariDataSource(config);
	}

	static String newTable() {
		return "dl_" + UUID.randomUUID().toString().replace("-", "").substring(0, 16);
	}

	/** For work on a connection, which may not be interrupted. */
	static void await(CountDownLatch latch) {
		try {
			latch.await();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	static <T> T await(CompletionStage<T> stage) {
		try {
			return stage.toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
		}
	}

	static void execute(DataSource dataSource, String sql) {
		try (Connection connection = dataSource.getConnection(); Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
		catch (SQLException ex) {
			throw new IllegalStateException(sql, ex);
		}
	}

}
