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
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;

import dev.distributedlock.internal.Internal;
import dev.distributedlock.internal.jdbc.TableName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether a lock that a transaction holds in a database excludes all other
 * transactions.
 *
 * @hidden
 */
@Internal
public final class ServerChecks {

	private static final Logger logger = LoggerFactory.getLogger(ServerChecks.class);

	private static final String SILENCE = "idle_in_transaction_session_timeout";

	private ServerChecks() {
	}

	/**
	 * Identifies the product, without a statement.
	 * @param connection a connection to the database
	 * @return the name of its dialect, such as {@code mariadb}
	 * @throws SQLException if the product is not supported
	 */
	public static String supportedDialect(Connection connection) throws SQLException {
		return supported(connection).id();
	}

	static JdbcDialect supported(Connection connection) throws SQLException {
		// It accepts the statement, but returns the row without locking it.
		if (connection.getMetaData().getDatabaseProductVersion().contains("TiDB")) {
			throw new SQLFeatureNotSupportedException("TiDB does not lock rows with 'for update skip locked'", "0A000");
		}
		return JdbcDialect.of(connection);
	}

	/**
	 * Warns if PostgreSQL never ends the transaction of a client that has disappeared.
	 * @param connection a connection to the database
	 * @throws SQLException if the database failed
	 */
	public static void warnOfSilence(Connection connection) throws SQLException {
		if (JdbcDialect.of(connection) != JdbcDialect.POSTGRESQL) {
			return;
		}
		try (Statement statement = connection.createStatement();
				ResultSet setting = statement.executeQuery("select current_setting('" + SILENCE + "', true)")) {
			if (setting.next() && "0".equals(setting.getString(1))) {
				logger
					.warn("If a machine is cut off during a transaction with a lock, PostgreSQL keeps the lock until it "
							+ "notices, which can take hours. Run this once as the application's database user, with a value "
							+ "above the longest time that such a transaction is idle: "
							+ "alter role current_user set {} = '5min'", SILENCE);
			}
		}
	}

	/**
	 * Warns about a Galera node. Only a warning, because a proxy may send all
	 * transactions to one node.
	 * @param connection a connection to the database
	 * @throws SQLException if the database failed
	 */
	public static void warnOfGalera(Connection connection) throws SQLException {
		if (!JdbcDialect.of(connection).isMySql()) {
			return;
		}
		try (Statement statement = connection.createStatement();
				ResultSet setting = statement.executeQuery("show variables like 'wsrep_on'")) {
			if (setting.next() && "ON".equals(setting.getString(2))) {
				logger
					.warn("The database is a Galera node (wsrep_on), whose row locks do not exclude transactions on other nodes. "
							+ "Unless all instances write to the same node, a lock with inTransaction = true can have two holders, and an "
							+ "@Idempotent method can run twice. Next step: route all writes to one node, or use locks with a lease");
			}
		}
		catch (SQLException ex) {
			logger.debug("Could not determine whether the database is a Galera node", ex);
		}
	}

	/**
	 * Rejects the storage engines of MySQL that silently ignore row locks.
	 * @param connection a connection to the database
	 * @param table the table whose rows are locked
	 * @throws SQLException if the table has such an engine
	 */
	public static void checkEngine(Connection connection, String table) throws SQLException {
		JdbcDialect dialect = JdbcDialect.of(connection);
		if (!dialect.isMySql()) {
			return;
		}
		try (Statement statement = connection.createStatement();
				ResultSet other = statement
					.executeQuery(describe(connection, "engine", table) + " and engine<>'InnoDB'")) {
			if (other.next()) {
				throw new SQLException("The rows of the table " + table + " cannot be locked: its engine is "
						+ other.getString(1) + ". Next step: alter table " + table + dialect.storage());
			}
		}
	}

	/** Returns a query for the metadata of a table in MySQL or MariaDB. */
	static String describe(Connection connection, String columns, String table) throws SQLException {
		TableName name = TableName.of(connection, table);
		String schema = table.contains(".") ? "'" + name.schema() + "'" : "database()";
		return "select " + columns + " from information_schema.tables where table_schema=" + schema
				+ " and table_name='" + name.name() + "'";
	}

	/**
	 * Returns whether a write has failed because the server or the transaction is
	 * read-only.
	 * @param failure the failure, possibly wrapped
	 * @return whether it could succeed on the primary
	 */
	public static boolean isReadOnly(Throwable failure) {
		return SqlProblem.of(failure) == SqlProblem.READ_ONLY;
	}

	/**
	 * Returns whether a statement has failed because its table or schema does not exist.
	 * @param failure the failure, possibly wrapped
	 * @return whether the table is missing
	 */
	public static boolean lacksTable(Throwable failure) {
		return SqlProblem.of(failure) == SqlProblem.NO_TABLE;
	}

}
