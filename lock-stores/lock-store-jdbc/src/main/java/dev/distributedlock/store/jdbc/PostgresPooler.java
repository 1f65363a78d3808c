package dev.distributedlock.store.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import org.postgresql.PGConnection;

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

}
