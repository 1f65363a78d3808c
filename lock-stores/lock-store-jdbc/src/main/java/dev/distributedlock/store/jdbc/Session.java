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
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/**
 * A connection while the store uses it. It is in auto-commit mode, because no store
 * statement is part of a transaction, and has a network timeout.
 */
final class Session {

	/*-
	 * The connection may belong to the application's pool, and its session may belong to a
	 * pooler such as PgBouncer, which lends it to another client after each statement. So the
	 * store changes nothing in the database session, not even the isolation level: its
	 * statements are correct at every level. What it changes in the driver is restored.
	 */

	private static final int VALIDATION_SECONDS = 2;

	private final Connection connection;

	private final boolean autoCommit;

	private final Duration responseTimeout;

	private final boolean pooled;

	private final int prepareThreshold;

	private Session(Connection connection, Duration responseTimeout) throws SQLException {
		this.connection = connection;
		this.responseTimeout = responseTimeout;
		this.autoCommit = connection.getAutoCommit();
		if (!this.autoCommit) {
			connection.setAutoCommit(true);
		}
		this.pooled = PostgresPooler.isBetween(connection);
		this.prepareThreshold = this.pooled ? PostgresPooler.prepareAfter(connection, 0) : 0;
	}

	/** Prepares a new connection with the given network timeout, or closes it. */
	static Session open(Connection connection, Duration limit) throws SQLException {
		boolean ready = false;
		try {
			Duration before = limitOf(connection);
			// Done first, because the other calls may send commands.
			limit(connection, limit);
			Session session = new Session(connection, before);
			ready = true;
			return session;
		}
		finally {
			if (!ready) {
				closeQuietly(connection);
			}
		}
	}

	private static Duration limitOf(Connection connection) {
		try {
			return Duration.ofMillis(connection.getNetworkTimeout());
		}
		catch (SQLException | AbstractMethodError ex) {
			return Duration.ZERO;
		}
	}

	/** Sets the network timeout for each database response. */
	static void limit(Connection connection, Duration limit) {
		try {
			connection.setNetworkTimeout(Runnable::run, (int) limit.toMillis());
		}
		catch (SQLException | AbstractMethodError ex) {
			// Not every driver supports this; the engine's timeout remains.
		}
	}

	Connection connection() {
		return this.connection;
	}

	/**
	 * Runs work, and retries it after the conflicts that higher isolation levels report.
	 */
	<T> T run(SqlWork<T> work) throws SQLException {
		for (int conflicts = 1;; conflicts++) {
			try {
				return work.run(this.connection);
			}
			catch (SQLException ex) {
				if (!SqlProblem.isConflict(ex) || conflicts == LockRows.MAX_CONFLICTS) {
					throw ex;
				}
				LockRows.pauseAfter(conflicts);
			}
		}
	}

	/** Returns whether others may use the session after each statement. */
	boolean isPooled() {
		return this.pooled;
	}

	/** Returns what identifies the server, or an empty string if that is unknown. */
	String server() {
		try (Statement statement = this.connection.createStatement()) {
			String query = JdbcDialect.of(this.connection).server();
			if (query.isEmpty()) {
				return "";
			}
			try (ResultSet row = statement.executeQuery(query)) {
				return row.next() ? String.valueOf(row.getString(1)) : "";
			}
		}
		catch (SQLException | RuntimeException ex) {
			// Compatible databases and proxies may not support the query.
			return "";
		}
	}

	boolean isAlive() {
		try {
			return this.connection.isValid(VALIDATION_SECONDS);
		}
		catch (SQLException | RuntimeException ex) {
			return false;
		}
	}

	/**
	 * Returns the connection in its original state, unless it may be broken, in which
	 * case no pool must reuse it.
	 */
	void close(boolean usable) {
		try {
			if (usable) {
				if (this.pooled) {
					PostgresPooler.prepareAfter(this.connection, this.prepareThreshold);
				}
				if (!this.autoCommit) {
					this.connection.setAutoCommit(false);
				}
				// Done last, because the other calls may send commands.
				limit(this.connection, this.responseTimeout);
			}
			else {
				this.connection.abort(Runnable::run);
				// This call fails, which tells a pool not to reuse the connection.
				this.connection.getAutoCommit();
			}
		}
		catch (SQLException | RuntimeException ex) {
			// It is closed in any case.
		}
		closeQuietly(this.connection);
	}

	private static void closeQuietly(Connection connection) {
		try {
			connection.close();
		}
		catch (SQLException | RuntimeException ex) {
			// It is no longer needed.
		}
	}

}
