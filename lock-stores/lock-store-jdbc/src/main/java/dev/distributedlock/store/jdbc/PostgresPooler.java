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

import org.postgresql.PGConnection;
import org.postgresql.PGStatement;

/**
 * Detects a connection pooler such as PgBouncer between this instance and PostgreSQL,
 * which may pass a session on to another client after each transaction.
 */
final class PostgresPooler {

	private static final boolean DRIVER = isDriverPresent();

	private PostgresPooler() {
	}

	private static boolean isDriverPresent() {
		try {
			Class.forName("org.postgresql.PGConnection", false, PostgresPooler.class.getClassLoader());
			return true;
		}
		catch (ClassNotFoundException ex) {
			return false;
		}
	}

	/** A pooler does not report the session's process id to its clients. */
	static boolean isBetween(Connection connection) throws SQLException {
		if (!DRIVER || !connection.isWrapperFor(PGConnection.class)) {
			return false;
		}
		try (Statement statement = connection.createStatement();
				ResultSet process = statement.executeQuery("select pg_backend_pid()")) {
			return process.next() && process.getInt(1) != connection.unwrap(PGConnection.class).getBackendPID();
		}
	}

	/**
	 * Sets after how many executions the driver prepares a statement in the session, and
	 * returns the previous number. In the session of another client, the same name may
	 * belong to another statement.
	 * @param threshold the number, 0 for never
	 */
	static int prepareAfter(Connection connection, int threshold) throws SQLException {
		PGConnection own = connection.unwrap(PGConnection.class);
		int before = own.getPrepareThreshold();
		own.setPrepareThreshold(threshold);
		return before;
	}

	/** Keeps the driver from preparing one statement in the session. */
	static void neverPrepare(Statement statement) throws SQLException {
		if (DRIVER && statement.isWrapperFor(PGStatement.class)) {
			statement.unwrap(PGStatement.class).setPrepareThreshold(0);
		}
	}

}
