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
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collection;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.Ticker;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.internal.Internal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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

	/** The default name of the table, for databases that need one. */
	public static final String DEFAULT_TABLE = "distributed_lock_slot";

	/** The number of rows in the table. */
	static final int SLOTS = 1000;

	private static final Logger logger = LoggerFactory.getLogger(TransactionLocks.class);

	private static final String SILENCE = "idle_in_transaction_session_timeout";

	private static final long NO_LOCK = -1;

	private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(32);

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
		if (create && locks.dialect.locksRows()) {
			boolean before = connection.getAutoCommit();
			connection.setAutoCommit(true);
			try {
				locks.createTable(connection);
			}
			finally {
				connection.setAutoCommit(before);
			}
		}
		locks.checkTable(connection);
		locks.checkStatement(connection);
		if (locks.dialect == JdbcDialect.POSTGRESQL) {
			warnOfSilence(connection);
		}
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
		checkProduct(connection);
		return new TransactionLocks(JdbcDialect.of(connection), table);
	}

	private static void warnOfSilence(Connection connection) throws SQLException {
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

	/** TiDB accepts the statement, but returns the row without locking it. */
	private static void checkProduct(Connection connection) throws SQLException {
		if (connection.getMetaData().getDatabaseProductVersion().contains("TiDB")) {
			throw new SQLFeatureNotSupportedException("TiDB does not lock rows with 'for update skip locked'", "0A000");
		}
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
		if (!this.dialect.storage().isEmpty()) {
			checkEngine(connection);
			warnOfGalera(connection);
		}
	}

	/** Only a warning, because a proxy may send all transactions to one node. */
	private static void warnOfGalera(Connection connection) {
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

	/** Other storage engines silently ignore row locks. */
	private void checkEngine(Connection connection) throws SQLException {
		int dot = this.table.indexOf('.');
		String schema = (dot >= 0) ? "'" + this.table.substring(0, dot) + "'" : "database()";
		try (Statement statement = connection.createStatement();
				ResultSet other = statement
					.executeQuery("select engine from information_schema.tables" + " where table_schema=" + schema
							+ " and table_name='" + this.table.substring(dot + 1) + "' and engine<>'InnoDB'")) {
			if (other.next()) {
				throw new SQLException("The rows of the table " + this.table + " cannot be locked: its engine is "
						+ other.getString(1) + ". Next step: alter table " + this.table + this.dialect.storage());
			}
		}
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
	 * @throws SQLException if the database failed, or is a replica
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
					return false;
				}
			}
			return true;
		}
	}

	private boolean lock(PreparedStatement attempt, long start, Duration wait)
			throws SQLException, InterruptedException {
		long pause = MIN_PAUSE_NANOS;
		while (!succeeds(attempt)) {
			// Unlike toNanos(), this accepts an unlimited wait.
			long left = TimeUnit.NANOSECONDS.convert(wait) - (this.ticker.nanos() - start);
			if (left <= 0) {
				return false;
			}
			TimeUnit.NANOSECONDS.sleep(Math.min(left, ThreadLocalRandom.current().nextLong(pause / 2, pause)));
			pause = Math.min(2 * pause, MAX_PAUSE_NANOS);
		}
		return true;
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
			case NO_TABLE ->
				". Next step: create the table in this database, as " + Guides.URL + "transactions.md shows";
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
