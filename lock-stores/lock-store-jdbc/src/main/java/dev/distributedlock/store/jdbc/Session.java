package dev.distributedlock.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

import javax.sql.DataSource;

/**
 * A connection while the store uses it: in auto-commit mode, as no statement of a store
 * is part of a transaction, and with a time limit for each answer.
 */
final class Session {

	/*-
	 * The connection may belong to a pool of the application, and its session may belong to a
	 * pooler such as PgBouncer, which lends it to somebody else after each statement. So the
	 * store changes nothing that the database remembers, least of all the isolation level: its
	 * statements are correct at each one. What it changes in the driver is restored.
	 */

	private static final int VALIDATION_SECONDS = 2;

	private final Connection connection;

	private final boolean autoCommit;

	private final Duration answerLimit;

	private final boolean pooled;

	private final int prepareThreshold;

	private Session(Connection connection, Duration answerLimit) throws SQLException {
		this.connection = connection;
		this.answerLimit = answerLimit;
		this.autoCommit = connection.getAutoCommit();
		if (!this.autoCommit) {
			connection.setAutoCommit(true);
		}
		this.pooled = PostgresPooler.isBetween(connection);
		this.prepareThreshold = this.pooled ? PostgresPooler.prepareAfter(connection, 0) : 0;
	}

	/** Opens a connection whose answers may take the given time. */
	static Session open(DataSource dataSource, Duration limit) throws SQLException {
		Connection connection = dataSource.getConnection();
		boolean ready = false;
		try {
			Duration before = limitOf(connection);
			// First, because the other calls may send commands.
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

	/** Limits the time for each answer of the database. */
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
	 * Runs work, and repeats it after the conflicts that higher isolation levels report.
	 */
	<T> T run(Workers.Work<T> work) throws SQLException {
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

	boolean isAlive() {
		try {
			return this.connection.isValid(VALIDATION_SECONDS);
		}
		catch (SQLException | RuntimeException ex) {
			return false;
		}
	}

	/**
	 * Returns the connection as it was, unless it may be broken: then no pool must use it
	 * again.
	 */
	void close(boolean usable) {
		try {
			if (usable) {
				if (this.pooled) {
					PostgresPooler.prepareAfter(this.connection, this.prepareThreshold);
				}
				limit(this.connection, this.answerLimit);
				if (!this.autoCommit) {
					this.connection.setAutoCommit(false);
				}
			}
			else {
				this.connection.abort(Runnable::run);
				// Fails, by which a pool learns that it must not lend the connection.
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
