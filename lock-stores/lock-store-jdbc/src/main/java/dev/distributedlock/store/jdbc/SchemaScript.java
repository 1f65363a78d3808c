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

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Pattern;

/**
 * The script that creates the lock table in a database.
 */
final class SchemaScript {

	private static final Pattern COMMENT = Pattern.compile("(?m)^--.*\\R");

	private SchemaScript() {
	}

	/** Returns the statement that creates a table. */
	static String statement(JdbcDialect dialect, String table) {
		String name = "schema-" + dialect.id() + ".sql";
		try (InputStream script = SchemaScript.class.getResourceAsStream(name)) {
			if (script == null) {
				throw new IllegalStateException(name + " is missing next to " + SchemaScript.class.getName());
			}
			String text = new String(script.readAllBytes(), StandardCharsets.UTF_8);
			return COMMENT.matcher(text)
				.replaceAll("")
				.replace(JdbcLockStoreOptions.DEFAULT_TABLE, table)
				.strip()
				.replaceFirst(";$", "");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Creates a table unless it exists. */
	static void create(Connection connection, JdbcDialect dialect, String table, LockTable locks) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute(statement(dialect, table));
		}
		catch (SQLException ex) {
			// The table already exists, or another instance created it first.
			if (!exists(connection, locks)) {
				throw ex;
			}
		}
	}

	private static boolean exists(Connection connection, LockTable locks) throws SQLException {
		try {
			locks.read(connection, "");
			return true;
		}
		catch (SQLException ex) {
			if (SqlProblem.of(ex) != SqlProblem.NO_TABLE) {
				throw ex;
			}
			return false;
		}
	}

}
