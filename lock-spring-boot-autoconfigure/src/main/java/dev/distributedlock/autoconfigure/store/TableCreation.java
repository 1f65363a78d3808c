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
package dev.distributedlock.autoconfigure.store;

import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

import dev.distributedlock.internal.jdbc.TableName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a table at startup, while other instances may be running or starting.
 */
public final class TableCreation {

	private static final Logger logger = LoggerFactory.getLogger(TableCreation.class);

	private TableCreation() {
	}

	/**
	 * Runs a script only if its table is missing. In PostgreSQL, even
	 * {@code create index if not exists} waits for all writers, and blocks new ones.
	 * @param dataSource the database
	 * @param table the table, as in a statement
	 * @param script creates the table
	 * @throws StoreStartupException if the table still has the name of an earlier
	 * snapshot
	 */
	public static void ifMissing(DataSource dataSource, String table, Runnable script) {
		if (exists(dataSource, table)) {
			return;
		}
		rejectFormerName(dataSource, table);
		try {
			script.run();
		}
		catch (RuntimeException ex) {
			// Another instance may have been faster.
			if (!exists(dataSource, table)) {
				throw ex;
			}
		}
	}

	private static void rejectFormerName(DataSource dataSource, String table) {
		String former = table.replaceFirst("\\bdistributed_lock_result$", "idempotent_answer")
			.replaceFirst("\\bdistributed_lock_fence$", "lock_fence");
		if (!former.equals(table) && exists(dataSource, former)) {
			throw new StoreStartupException(
					"The table '" + table + "' was not created, because there is one with its former name, '" + former
							+ "'. With an empty table, retries would run again, or stale holders could write.",
					"Stop all instances, and rename '" + former + "' to '" + table
							+ "'. If it has a column 'answer', rename that to 'result'. "
							+ "If it belongs to another application, create '" + table + "' yourself.",
					null);
		}
	}

	private static boolean exists(DataSource dataSource, String table) {
		try (Connection connection = dataSource.getConnection()) {
			boolean found = TableName.of(connection, table).type(connection).isPresent();
			if (!connection.getAutoCommit()) {
				connection.rollback();
			}
			return found;
		}
		catch (SQLException ex) {
			logger.debug("Could not determine whether the table {} exists", table, ex);
			return false;
		}
	}

}
