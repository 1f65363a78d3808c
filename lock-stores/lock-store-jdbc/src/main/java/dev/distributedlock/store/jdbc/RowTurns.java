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
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

import dev.distributedlock.internal.Guides;
import dev.distributedlock.store.jdbc.LockTable.Message;
import dev.distributedlock.store.jdbc.LockTable.Reading;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordHolder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets instances take turns at the row of a lock after conflicts, in PostgreSQL, MySQL
 * and MariaDB. Thread-safe.
 */
final class RowTurns {

	/*-
	 * All readers and permit holders are in one row. If twenty instances read it and then write it,
	 * one succeeds, and some lose until their callers time out. The losers therefore queue for an
	 * advisory lock of the database before they read again. For a while, they also queue
	 * before their first write, or they would keep overtaking the instance whose turn it is.
	 *
	 * An instance that is closer to the database than the others never loses, and so does not know
	 * that they queue. One that keeps losing therefore adds a RowReservation to the row, with a
	 * statement that cannot conflict. All who read it take turns, also at an exclusive lock.
	 *
	 * A turn only avoids conflicts: the write still compares the version. It does not lock the row,
	 * because an instance that is paused or cut off would then block all renewals. Such an instance
	 * keeps only the advisory lock, whose name changes every second, and nobody waits for longer.
	 */

	private static final Logger logger = LoggerFactory.getLogger(RowTurns.class);

	/** The longest wait for a turn, and the lifetime of its name. */
	private static final int SECONDS = 1;

	private static final int IDLE_SECONDS = 5;

	private static final long MICROS = TimeUnit.SECONDS.toMicros(SECONDS);

	/** How long after a conflict all commands for a lock wait for a turn, in µs. */
	private static final long CROWDED_MICROS = 3 * MICROS;

	/**
	 * How long commands for an exclusive lock lose before they reserve its row, in µs.
	 * Close instances also lose a few conflicts, and turns slow down hand-overs.
	 */
	private static final long PATIENCE_MICROS = TimeUnit.MILLISECONDS.toMicros(150);

	private static final int MAX_CROWDED = 1_000;

	/**
	 * PgBouncer in statement mode closes a connection that begins a transaction. Its
	 * other errors have the same SQL state.
	 */
	private static final Pattern NO_TRANSACTIONS = Pattern
		.compile("(transaction blocks|long transactions) not allowed");

	/** The database clock at the last conflict, by the id of the lock. */
	private final Map<String, Long> conflicts = new ConcurrentHashMap<>();

	private final LockTable table;

	private final AtomicBoolean unavailable;

	RowTurns(LockTable table) {
		this.table = table;
		this.unavailable = new AtomicBoolean(table.dialect() != JdbcDialect.POSTGRESQL && !table.dialect().isMySql());
	}

	/** Returns whether a decision that has lost a conflict should wait for a turn. */
	boolean suit(RowDecision decision) {
		return (isShared(decision.lock) || decision.isReserved()) && arePossible(decision);
	}

	private static boolean isShared(LockRecord lock) {
		return lock.holders().stream().anyMatch((holder) -> holder.maxHolders() > 1)
				|| lock.waiters().stream().anyMatch((waiter) -> !waiter.isExclusive());
	}

	/** Holders with very short leases could lose them behind a paused instance. */
	private boolean arePossible(RowDecision decision) {
		if (this.unavailable.get() || decision.needsRow()) {
			return false;
		}
		List<RecordHolder> holders = decision.lock.isHeld() ? decision.lock.holders()
				: decision.reading.lock().holders();
		return holders.isEmpty()
				|| holders.stream().anyMatch((holder) -> holder.until() - decision.time.now() > 2 * MICROS);
	}

	/** Records that a decision has lost a conflict. */
	void lost(RowDecision decision) {
		if (this.conflicts.size() >= MAX_CROWDED) {
			this.conflicts.clear();
		}
		this.conflicts.put(decision.id(), decision.time.now());
	}

	/**
	 * Returns whether a decision that has lost several conflicts should reserve the row.
	 * @param since the database clock when its commands were first decided, in µs
	 */
	boolean needReservation(RowDecision decision, long since) {
		// The release of the last permit leaves no shared lock.
		boolean shared = isShared(decision.lock) || isShared(decision.reading.lock());
		return !decision.isReserved() && (shared || decision.time.now() - since > PATIENCE_MICROS)
				&& decision.commands.stream().anyMatch(LockCommand::isPending) && arePossible(decision);
	}

	/** Returns whether a decision should wait for a turn before it has had a conflict. */
	boolean areExpected(RowDecision decision) {
		Long conflict = this.conflicts.get(decision.id());
		boolean crowded = conflict != null && Math.abs(decision.time.now() - conflict) < CROWDED_MICROS
				&& isShared(decision.lock);
		return (crowded || decision.isReserved()) && decision.needsWrite() && arePossible(decision);
	}

	/** Returns the turn of a connection at a row, which has not been taken yet. */
	Turn at(Connection connection, String id) {
		return this.table.dialect().isMySql() ? new MySqlTurn(connection, id) : new PostgresTurn(connection, id);
	}

	/** Used by one thread. It can be taken again after it was closed. */
	abstract sealed class Turn implements AutoCloseable {

		final LockTable table = RowTurns.this.table;

		final Connection connection;

		final String id;

		Turn(Connection connection, String id) {
			this.connection = connection;
			this.id = id;
		}

		/**
		 * Waits for the turn, and reads the row, also if the turn has not come in time.
		 * @param now a recent reading of the database clock, in µs
		 */
		final @Nullable Reading await(long now) throws SQLException {
			try {
				return takeAndRead(now / MICROS);
			}
			catch (SQLException ex) {
				if (SqlProblem.isDisconnect(ex)) {
					// The call is then repeated on another connection, without a turn.
					if (NO_TRANSACTIONS.matcher(String.valueOf(ex.getMessage())).find()) {
						giveUp(ex);
					}
					throw ex;
				}
				close();
				// If this fails too, the turn was not the problem.
				Reading reading = this.table.readFromPrimary(this.connection, this.id);
				if (!SqlProblem.of(ex).isTemporary()) {
					giveUp(ex);
				}
				return reading;
			}
		}

		/** Makes all instances take turns until this one has written the row. */
		final void reserve(RowDecision decision) throws SQLException {
			close();
			this.table.reserve(this.connection, this.id, new RowReservation(decision.address, decision.time.now()));
		}

		private void giveUp(SQLException rejection) {
			if (!RowTurns.this.unavailable.getAndSet(true)) {
				logger.warn("The database, a pooler or an SQL firewall rejects advisory locks: {}. Calls can fail if "
						+ "many instances share a read lock or permits, or if one is far from the database. See {}",
						SqlProblem.text(rejection), Guides.URL + "reference/stores/jdbc.md#readers-and-permits");
			}
		}

		abstract @Nullable Reading takeAndRead(long period) throws SQLException;

		/** See {@link LockTable#write}. */
		abstract boolean write(LockRow row, List<Message> messages) throws SQLException;

		/** Ends the turn if it is taken. */
		@Override
		public abstract void close() throws SQLException;

	}

	/**
	 * The advisory lock ends with a transaction, because the session may belong to a
	 * pooler. The commit is sent together with the write, so that the row is never locked
	 * while the database waits for this instance.
	 */
	private final class PostgresTurn extends Turn {

		/**
		 * At a higher isolation level, the read would see the row as it was before the
		 * wait. The idle transaction of a lost instance would hold back vacuum for hours.
		 */
		private static final String TAKE = "begin isolation level read committed;"
				+ "select pg_advisory_xact_lock(?,?) from set_config('lock_timeout','" + SECONDS + "s',true) l,"
				+ "set_config('idle_in_transaction_session_timeout','" + IDLE_SECONDS + "s',true) i;";

		private boolean inTransaction;

		PostgresTurn(Connection connection, String id) {
			super(connection, id);
		}

		@Override
		@Nullable Reading takeAndRead(long period) throws SQLException {
			close();
			String sql = TAKE + this.table.statements().readFromPrimary;
			try (PreparedStatement statement = this.table.limited(this.connection.prepareStatement(sql))) {
				statement.setInt(1, this.id.hashCode());
				statement.setInt(2, (int) period);
				statement.setString(3, this.id);
				this.inTransaction = true;
				statement.execute();
				// Skips the results of the begin and of the advisory lock.
				statement.getMoreResults();
				statement.getMoreResults();
				try (ResultSet row = statement.getResultSet()) {
					return Reading.next(row);
				}
			}
		}

		@Override
		boolean write(LockRow row, List<Message> messages) throws SQLException {
			boolean written = this.table.write(this.connection, this.id, row, messages, this.inTransaction);
			this.inTransaction = false;
			return written;
		}

		@Override
		public void close() throws SQLException {
			if (this.inTransaction) {
				this.inTransaction = false;
				try (Statement statement = this.connection.createStatement()) {
					statement.execute("rollback");
				}
			}
		}

	}

	/**
	 * The turn is kept after a further conflict, as long as others use its name. A read
	 * here waits for the previous commit, so an instance without a turn is often faster
	 * than the next one with it.
	 */
	private final class MySqlTurn extends Turn {

		private @Nullable String taken;

		MySqlTurn(Connection connection, String id) {
			super(connection, id);
		}

		@Override
		@Nullable Reading takeAndRead(long period) throws SQLException {
			String name = "distributed-lock:" + this.id.hashCode() + ':' + period;
			if (!name.equals(this.taken)) {
				close();
			}
			if (this.taken == null && call("get_lock(?," + SECONDS + ")", name)) {
				this.taken = name;
			}
			return this.table.readFromPrimary(this.connection, this.id);
		}

		@Override
		boolean write(LockRow row, List<Message> messages) throws SQLException {
			return this.table.write(this.connection, this.id, row, messages);
		}

		@Override
		public void close() throws SQLException {
			String name = this.taken;
			if (name != null) {
				this.taken = null;
				call("release_lock(?)", name);
			}
		}

		private boolean call(String function, String name) throws SQLException {
			String sql = this.table.dialect().fromPrimary("select " + function);
			try (PreparedStatement statement = this.connection.prepareStatement(sql)) {
				statement.setString(1, name);
				try (ResultSet result = statement.executeQuery()) {
					return result.next() && result.getInt(1) == 1;
				}
			}
		}

	}

}
