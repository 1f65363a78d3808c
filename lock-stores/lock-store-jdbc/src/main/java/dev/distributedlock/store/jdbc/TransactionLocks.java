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

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.Ticker;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.internal.Internal;
import dev.distributedlock.internal.jdbc.UniqueKey;

/**
 * Exclusive locks that are bound to the caller's transaction. The database releases them
 * when the transaction commits or rolls back, or when the connection is lost, and never
 * earlier. Note that MySQL, MariaDB, H2 and Oracle commit implicitly before statements
 * such as {@code truncate} and {@code create}. There is no lease to lose, and no fencing
 * token is needed.
 * <p>
 * PostgreSQL and SQL Server support such locks natively. In other databases a lock is a
 * row of a table with {@value #SLOTS} rows, which the transaction locks. Two keys may
 * share a row, and then exclude each other.
 * <p>
 * Thread-safe. Acquiring a lock again in the transaction that holds it has no effect.
 *
 * @hidden
 */
@Internal
public final class TransactionLocks {

	/**
	 * The default name of the table, for databases that need one.
	 * @hidden
	 */
	public static final String DEFAULT_TABLE = "distributed_lock_slot";

	/** The number of rows in the table. */
	static final int SLOTS = 1000;

	/** The error codes of MySQL and MariaDB for {@code nowait}. */
	private static final Set<Integer> ROW_IS_LOCKED = Set.of(3572, 1205);

	private static final long NO_LOCK = -1;

	private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	private static final int MAX_DOUBLINGS = 5;

	private final Ticker ticker = Ticker.system();

	private final JdbcDialect dialect;

	private final String table;

	private final String statement;

	private TransactionLocks(JdbcDialect dialect, String table) {
		this.dialect = dialect;
		this.table = table;
		this.statement = dialect.lockInTransaction(table);
	}

	/**
	 * Creates the transaction locks for a database.
	 * @param connection a connection to it
	 * @param table the table, for databases that need one
	 * @param create whether the table is created if it is missing
	 * @return the locks
	 * @throws SQLException if the table is missing or invalid, the database has no such
	 * locks, or a statement failed
	 */
	public static TransactionLocks of(Connection connection, String table, boolean create) throws SQLException {
		TransactionLocks locks = unchecked(connection, table);
		boolean before = connection.getAutoCommit();
		// In a serializable transaction, counting the rows would lock all of them.
		connection.setAutoCommit(true);
		try {
			if (create && locks.dialect.locksRows()) {
				locks.createTable(connection);
			}
			locks.checkTable(connection);
		}
		finally {
			connection.setAutoCommit(before);
		}
		locks.checkStatement(connection);
		return locks;
	}

	/**
	 * Creates the transaction locks for a database without running a statement. The
	 * caller must {@linkplain #checkTable check the table}.
	 * @param connection a connection to it, which may be in a transaction
	 * @param table the table, for databases that need one
	 * @return the locks
	 * @throws SQLException if the database has no such locks
	 */
	public static TransactionLocks unchecked(Connection connection, String table) throws SQLException {
		return new TransactionLocks(ServerChecks.supported(connection), table);
	}

	/**
	 * Checks the table, if the database needs one. Only reads.
	 * @param connection a connection to the database
	 * @throws SQLException if the table is missing or invalid
	 */
	public void checkTable(Connection connection) throws SQLException {
		if (!this.dialect.locksRows()) {
			return;
		}
		int rows = count(connection);
		if (rows != SLOTS) {
			throw new SQLException("The table " + this.table + " has " + rows + " rows instead of " + SLOTS
					+ ", with the ids 0 to " + (SLOTS - 1));
		}
		ServerChecks.checkEngine(connection, this.table);
		new UniqueKey(this.table, "id", Set.of()).verify(connection);
	}

	/**
	 * Runs the statement once, with a number that no key has, because not every database
	 * version supports it.
	 */
	private void checkStatement(Connection connection) throws SQLException {
		boolean before = connection.getAutoCommit();
		connection.setAutoCommit(false);
		try (PreparedStatement attempt = connection.prepareStatement(this.statement)) {
			attempt.setLong(1, NO_LOCK);
			succeeds(attempt);
		}
		catch (SQLException ex) {
			// A routing data source may lead to the primary only in transactions.
			if (SqlProblem.of(ex) != SqlProblem.READ_ONLY) {
				throw ex;
			}
		}
		finally {
			connection.rollback();
			connection.setAutoCommit(before);
		}
	}

	private int count(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement();
				ResultSet rows = statement.executeQuery("select count(*) from " + this.table)) {
			rows.next();
			return rows.getInt(1);
		}
	}

	private void createTable(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute("create table " + this.table + " (id int not null primary key)" + this.dialect.storage());
		}
		catch (SQLException ex) {
			// The table exists, or the check of its rows reports the problem.
		}
		// Runs even if the table exists, because an instance may have stopped before
		// filling it.
		if (count(connection) == 0) {
			fill(connection);
		}
	}

	private void fill(Connection connection) throws SQLException {
		connection.setAutoCommit(false);
		String insert = "insert into " + this.table + "(id) ";
		try (Statement statement = connection.createStatement()) {
			statement.executeUpdate(insert + "values (0)");
			// MariaDB rejects batches with statement-based binary logging.
			for (int rows = 1; rows < SLOTS; rows *= 2) {
				statement.executeUpdate(
						insert + "select id+" + rows + " from " + this.table + " where id+" + rows + "<" + SLOTS);
			}
			connection.commit();
		}
		catch (SQLException ex) {
			// Another instance was faster, or the check of the rows reports the problem.
			connection.rollback();
		}
		finally {
			connection.setAutoCommit(true);
		}
	}

	/**
	 * Acquires locks until the end of the transaction. Blocks while other transactions
	 * hold them. Not fair: the transaction that has waited longest is not necessarily
	 * next.
	 * @param connection the connection of the transaction, which must not be in
	 * auto-commit mode
	 * @param keys the identities of the locks
	 * @param wait the maximum time to wait for all of them, zero to try once
	 * @return {@code false} if the wait timed out; the transaction keeps the locks that
	 * it has acquired
	 * @throws SQLException if the database failed, is a replica, or lacks the row of a
	 * key
	 * @throws InterruptedException if the thread is interrupted while it waits
	 */
	public boolean lock(Connection connection, Collection<LockKey> keys, Duration wait)
			throws SQLException, InterruptedException {
		if (connection.getAutoCommit()) {
			throw new IllegalStateException(
					"A transaction lock needs a transaction, but the connection is in auto-commit mode");
		}
		long start = this.ticker.nanos();
		try (PreparedStatement attempt = connection.prepareStatement(this.statement)) {
			// All transactions use the same order; otherwise two could deadlock.
			for (long number : keys.stream().mapToLong(this::number).sorted().toArray()) {
				attempt.setLong(1, number);
				if (!lock(attempt, start, wait)) {
					requireSlot(connection, number);
					return false;
				}
			}
			return true;
		}
	}

	private boolean lock(PreparedStatement attempt, long start, Duration wait)
			throws SQLException, InterruptedException {
		for (long retries = 0; !succeeds(attempt); retries++) {
			// Unlike toNanos(), this accepts an unlimited wait.
			long left = TimeUnit.NANOSECONDS.convert(wait) - (this.ticker.nanos() - start);
			if (left <= 0) {
				return false;
			}
			backOff(retries, Duration.ofNanos(left));
		}
		return true;
	}

	/**
	 * Pauses between two attempts to lock something in a transaction, for a random time
	 * that grows to 32 ms.
	 * @param retries the number of earlier pauses
	 * @param left the remaining wait time
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static void backOff(long retries, Duration left) throws InterruptedException {
		long pause = MIN_PAUSE_NANOS << Math.min(retries, MAX_DOUBLINGS);
		TimeUnit.NANOSECONDS.sleep(
				Math.min(TimeUnit.NANOSECONDS.convert(left), ThreadLocalRandom.current().nextLong(pause / 2, pause)));
	}

	/** A query that skips locked rows cannot tell them from missing ones. */
	private void requireSlot(Connection connection, long number) throws SQLException {
		if (!this.dialect.locksRows() || (this.dialect == JdbcDialect.MARIADB && looksComplete(connection))) {
			return;
		}
		// In MySQL, a plain query would establish the snapshot before the transaction has
		// its other locks.
		String query = "select id from " + this.table + " where id=" + number
				+ (this.dialect.isMySql() ? " for update nowait" : "");
		try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(query)) {
			if (row.next()) {
				return;
			}
		}
		catch (SQLException ex) {
			if (ROW_IS_LOCKED.contains(ex.getErrorCode())) {
				return;
			}
			throw ex;
		}
		throw new SQLException("The table " + this.table + " lacks the row " + number
				+ ". Next step: insert the ids 0 to " + (SLOTS - 1) + " as " + Guides.URL
				+ "reference/transactions.md#the-slot-table shows, and exclude this table when tests clean the database");
	}

	/**
	 * Consults the statistics of MariaDB, which treats a failed {@code nowait} as a
	 * timeout: its driver logs a warning, and the server may be configured to roll back.
	 */
	private boolean looksComplete(Connection connection) throws SQLException {
		String query = ServerChecks.describe(connection, "table_rows, @@innodb_rollback_on_timeout", this.table);
		try (Statement statement = connection.createStatement(); ResultSet status = statement.executeQuery(query)) {
			return status.next() && status.getLong(1) >= (status.getBoolean(2) ? 1 : SLOTS);
		}
	}

	private static boolean succeeds(PreparedStatement attempt) throws SQLException {
		try (ResultSet locked = attempt.executeQuery()) {
			if (!locked.next()) {
				return false;
			}
			if (locked.getInt(1) != 0) {
				throw new SQLException("The transaction runs on a standby or read-only replica, where a lock would not "
						+ "exclude transactions on the primary", "25006");
			}
			return true;
		}
	}

	/**
	 * Creates the exception for a lock that could not be acquired.
	 * @param failure the exception thrown by {@link #lock}
	 * @return the exception, with the next step if it is known
	 */
	public static LockStoreException exception(SQLException failure) {
		String nextStep = switch (SqlProblem.of(failure)) {
			case READ_ONLY -> ". Next step: run the method in a read-write transaction on the primary (remove "
					+ "readOnly = true from its @Transactional, or from that of its caller). With @DistributedLock, you can also remove "
					+ "inTransaction = true to use a lock in the store";
			case NO_TABLE -> ". Next step: create the table in this database, as " + Guides.URL
					+ "reference/transactions.md#the-slot-table shows";
			default -> "";
		};
		return LockStoreException.nonRetryable(
				"A lock could not be acquired in the transaction: " + failure.getMessage() + nextStep, failure);
	}

	private long number(LockKey key) {
		long hash = ByteBuffer.wrap(HexFormat.of().parseHex(NameCodec.id(key))).getLong();
		return (this.dialect.locksRows()) ? Math.floorMod(hash, SLOTS) : hash;
	}

}
