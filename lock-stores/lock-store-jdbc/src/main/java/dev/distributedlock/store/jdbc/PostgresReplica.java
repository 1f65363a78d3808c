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

import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.SQLWarning;
import java.sql.Statement;

import org.postgresql.util.PSQLWarning;
import org.postgresql.util.ServerErrorMessage;

/**
 * Detects writes that PostgreSQL has not replicated although it is configured to. If the
 * statement timeout ends the wait for a synchronous replica, the server keeps the write,
 * reports success and adds a warning. So it does if an operator cancels the statement.
 */
final class PostgresReplica {

	/**
	 * Part of each statement that grants or renews a lock, because a session with
	 * {@code client_min_messages=error} would not get the warning. The setting ends with
	 * the transaction, after the wait. SQL firewalls reject the function in a condition.
	 */
	static final String ENABLE_WARNING = "set_config('client_min_messages','warning',true)";

	/**
	 * The server function that waits. The warning text is localized, so it cannot be
	 * matched.
	 */
	private static final String WAIT = "SyncRepWaitForLSN";

	private PostgresReplica() {
	}

	static void requireWrite(Statement statement) throws SQLException {
		for (SQLWarning warning = statement.getWarnings(); warning != null; warning = warning.getNextWarning()) {
			// The class does not exist if the application uses another driver.
			if (warning.getClass().getName().startsWith("org.postgresql.") && isUnconfirmed(warning)) {
				throw new SQLTransientException("No synchronous replica has confirmed the write in time", warning);
			}
		}
	}

	private static boolean isUnconfirmed(SQLWarning warning) {
		ServerErrorMessage message = (warning instanceof PSQLWarning ex) ? ex.getServerErrorMessage() : null;
		return message != null && WAIT.equals(message.getRoutine());
	}

}
