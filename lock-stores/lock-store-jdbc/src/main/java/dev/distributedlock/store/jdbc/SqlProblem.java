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
import java.sql.SQLInvalidAuthorizationSpecException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLTransientException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.jdbc.UniqueKey;
import org.jspecify.annotations.Nullable;

/**
 * The cause of a database failure, and what to do about it. Failures are classified by
 * the standard SQLSTATE classes, and by vendor error codes for databases that do not use
 * them.
 */
enum SqlProblem {

	/** A transient failure: a later attempt may succeed. */
	PASSING("check the address ('spring.datasource.url', or 'distributed-lock.jdbc.url' if it is set), that the "
			+ "database is running, and that firewalls allow the traffic"),

	NO_CONNECTION("raise the connection limit of the database or its user, make the application's pool smaller, or set "
			+ "'distributed-lock.jdbc.connections' to 'application' so that locks share that pool"),

	READ_ONLY("connect to the primary: this is a read-only replica, or a failover is in progress"),

	NO_TABLE("create the table, with Flyway, Liquibase or manually (the scripts are schema-<database>.sql in "
			+ "lock-store-jdbc), or set 'distributed-lock.jdbc.initialize-schema' to 'always'. If it exists, check "
			+ "'distributed-lock.jdbc.table', and set 'distributed-lock.jdbc.schema' if it is not in the default schema "
			+ "of the connection. That schema must exist"),

	OTHER_TABLE("compare the columns of the table with the script schema-<database>.sql in lock-store-jdbc, or choose "
			+ "another name with 'distributed-lock.jdbc.table'"),

	UNFIT_TABLE("repair the table as described in " + UniqueKey.GUIDE),

	NO_PERMISSION("grant the user select, insert, update and delete on the table, and the right to create it if the "
			+ "application does that"),

	NO_LOGIN("correct the user name or password of the data source, or 'distributed-lock.jdbc.username' and "
			+ "'.password' if 'distributed-lock.jdbc.url' is set"),

	NO_DRIVER("add the JDBC driver of the database to the dependencies, and check the URL"),

	UNFIT_SERVER("use PostgreSQL 9.5, MySQL 8, MariaDB 10.5, H2 2, or a later version "
			+ "(SQL Server 2016 and Oracle 12.2 are accepted, but untested). "
			+ "If 'distributed-lock.jdbc.dialect' is set, check that it names this product. If only pg_notify is "
			+ "missing, set 'distributed-lock.jdbc.notifications' to false. In MySQL and MariaDB, quote a "
			+ "schema with backticks"),

	OTHER("correct the problem that the database or the data source reports");

	/** PostgreSQL has closed a session that was idle in a transaction. */
	private static final String IDLE_TRANSACTION = "25P03";

	private static final Map<String, SqlProblem> STATES = Map.ofEntries(Map.entry("25006", READ_ONLY),
			Map.entry("42P01", NO_TABLE), Map.entry("42S02", NO_TABLE), Map.entry("42S03", NO_TABLE),
			Map.entry("42S04", NO_TABLE), Map.entry("3F000", NO_TABLE), Map.entry("42703", OTHER_TABLE),
			Map.entry("42S22", OTHER_TABLE), Map.entry("42804", OTHER_TABLE), Map.entry("42501", NO_PERMISSION),
			Map.entry("90096", NO_PERMISSION), Map.entry("90097", READ_ONLY), Map.entry("42601", UNFIT_SERVER),
			Map.entry("42883", UNFIT_SERVER), Map.entry("0A000", UNFIT_SERVER), Map.entry("53300", NO_CONNECTION),
			Map.entry(IDLE_TRANSACTION, PASSING), Map.entry(UniqueKey.UNFIT_TABLE, UNFIT_TABLE));

	/** A row that was changed after the snapshot of a statement. */
	private static final int MARIADB_CHANGED = 1020;

	// Error numbers of databases that report 42000 or HY000 for everything.
	private static final Map<Integer, SqlProblem> MYSQL_CODES = Map.ofEntries(Map.entry(1290, READ_ONLY),
			Map.entry(1792, READ_ONLY), Map.entry(1836, READ_ONLY), Map.entry(1044, NO_PERMISSION),
			Map.entry(1142, NO_PERMISSION), Map.entry(1143, NO_PERMISSION), Map.entry(1045, NO_LOGIN),
			Map.entry(1205, PASSING), Map.entry(1969, PASSING), Map.entry(3024, PASSING),
			Map.entry(MARIADB_CHANGED, PASSING), Map.entry(1040, NO_CONNECTION),
			// Too many connections for a user, which the drivers report as a syntax
			// error.
			Map.entry(1203, NO_CONNECTION), Map.entry(1226, NO_CONNECTION),
			// An unknown database, which the drivers report as a syntax error.
			Map.entry(1049, OTHER));

	private static final Map<Integer, SqlProblem> SQLSERVER_CODES = Map.of(208, NO_TABLE, 229, NO_PERMISSION, 3906,
			READ_ONLY, 18456, NO_LOGIN, 207, OTHER_TABLE, 102, UNFIT_SERVER, 195, UNFIT_SERVER);

	// Insufficient resources, a lock timeout, and Azure SQL failovers.
	private static final Set<Integer> SQLSERVER_PASSING = Set.of(1204, 1222, 4221, 10928, 10929, 40143, 40197, 40501,
			40540, 40613, 49918, 49919, 49920);

	private static final Map<Integer, SqlProblem> ORACLE_CODES = Map.of(942, NO_TABLE, 1031, NO_PERMISSION, 16000,
			READ_ONLY, 1456, READ_ONLY, 1017, NO_LOGIN, 904, OTHER_TABLE);

	// Connection, deadlock or serialization, resources, ended by an operator, lock
	// timeout.
	private static final Set<String> PASSING_CLASSES = Set.of("08", "40", "53", "57", "55", "61", "70");

	private static final int MAX_LINE = 500;

	private final String nextStep;

	SqlProblem(String nextStep) {
		this.nextStep = nextStep;
	}

	String nextStep() {
		return this.nextStep;
	}

	/** Returns whether the same statement may succeed later, without an operator. */
	boolean isTemporary() {
		return this == PASSING || this == NO_CONNECTION || this == READ_ONLY;
	}

	/**
	 * Returns whether a statement had no effect, and may succeed on a connection to the
	 * current server as the current user.
	 */
	boolean isCuredByReconnecting() {
		return this == READ_ONLY || this == NO_PERMISSION || this == NO_TABLE;
	}

	/**
	 * Returns the problem behind a failure.
	 * @param failure the failure, possibly wrapped
	 * @return the problem
	 */
	static SqlProblem of(Throwable failure) {
		SqlProblem found = OTHER;
		for (Throwable t = failure; t != null; t = t.getCause()) {
			SqlProblem here = (t instanceof SQLException ex) ? of(ex)
					: (t instanceof VirtualMachineError || t instanceof TimeoutException) ? PASSING : OTHER;
			// If a pool cannot supply a connection, the reason is in the cause.
			if (here != OTHER && (found == OTHER || found == PASSING)) {
				found = here;
			}
		}
		return found;
	}

	private static SqlProblem of(SQLException failure) {
		String state = (failure.getSQLState() != null) ? failure.getSQLState() : "";
		SqlProblem known = STATES.get(state);
		if (known == null) {
			known = ofDatabase(failure, failure.getClass().getName());
		}
		if (known != null) {
			return known;
		}
		if (String.valueOf(failure.getMessage()).startsWith("No suitable driver")) {
			return NO_DRIVER;
		}
		if (state.startsWith("28") || failure instanceof SQLInvalidAuthorizationSpecException) {
			return NO_LOGIN;
		}
		if (failure instanceof SQLSyntaxErrorException) {
			return UNFIT_SERVER;
		}
		boolean passing = failure instanceof SQLTransientException || failure instanceof SQLRecoverableException
				|| failure instanceof SQLNonTransientConnectionException
				|| (state.length() > 2 && PASSING_CLASSES.contains(state.substring(0, 2)));
		return passing ? PASSING : OTHER;
	}

	static @Nullable SqlProblem ofDatabase(SQLException failure, String type) {
		int code = failure.getErrorCode();
		if (type.startsWith("com.microsoft.")) {
			return SQLSERVER_PASSING.contains(code) ? PASSING : SQLSERVER_CODES.get(code);
		}
		if (type.startsWith("oracle.") || String.valueOf(failure.getMessage()).startsWith("ORA-")) {
			return ORACLE_CODES.get(code);
		}
		return MYSQL_CODES.get(code);
	}

	/**
	 * Returns whether a statement had no effect only because another transaction was
	 * faster.
	 */
	static boolean isConflict(SQLException failure) {
		return String.valueOf(failure.getSQLState()).startsWith("40") || failure.getErrorCode() == MARIADB_CHANGED;
	}

	/** Returns whether a connection was closed, by the server or on the way to it. */
	static boolean isDisconnect(Throwable failure) {
		String state = (failure instanceof SQLException sql) ? String.valueOf(sql.getSQLState()) : "";
		return state.startsWith("08") || state.startsWith("57P") || state.equals(IDLE_TRANSACTION)
				|| failure instanceof SQLRecoverableException || failure instanceof SQLNonTransientConnectionException;
	}

	/**
	 * Creates the exception for a failed call.
	 * @param failure the exception thrown by the driver or the data source
	 * @param table the lock table
	 * @param load the state of the store's connections, which may explain a timeout
	 * @return the exception
	 */
	static LockStoreException exception(Throwable failure, String table, String load) {
		SqlProblem problem = of(failure);
		return new LockStoreException(
				"The database could not serve locks from the table '" + table + "': " + text(failure)
						+ ((problem == PASSING) ? " (" + load + ")" : "") + ". Next step: " + problem.nextStep,
				failure, problem.isTemporary());
	}

	/** Returns what the database or the driver reports, in one line. */
	static String text(Throwable failure) {
		Throwable root = failure;
		// A pool reports that it has no connection; the reason is in its cause.
		while (root.getCause() instanceof SQLException cause) {
			root = cause;
		}
		String state = (failure instanceof SQLException sql && sql.getSQLState() != null)
				? " (" + sql.getSQLState() + ')' : "";
		return ((root != failure) ? firstLine(failure) + ": " : "") + firstLine(root) + state;
	}

	private static String firstLine(Throwable failure) {
		String message = (failure.getMessage() != null) ? failure.getMessage() : failure.getClass().getSimpleName();
		String line = message.strip().lines().findFirst().orElse("").strip();
		// SQL firewalls quote the whole statement.
		return (line.length() > MAX_LINE) ? line.substring(0, MAX_LINE) + "…" : line;
	}

}
