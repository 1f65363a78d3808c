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

import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

import dev.distributedlock.LockKey;
import dev.distributedlock.internal.jdbc.UniqueKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.jdbc.NamedSql.Parameters;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.WaiterLiveness;
import org.jspecify.annotations.Nullable;

/**
 * Executes the statements for the lock table. Contains no decisions.
 */
final class LockTable {

	/** The address prefix of an instance that receives no messages. */
	static final String NOWHERE = "-";

	/** Sorts before all ids, also in Oracle, where an empty string is null. */
	static final String BEGIN = " ";

	static final String NO_TOKEN = "The database granted a lock but returned no token";

	private static final int MAX_IDS = 256;

	private final JdbcDialect dialect;

	private final String name;

	private final LockStatements statements;

	private final int limitSeconds;

	LockTable(JdbcDialect dialect, String table, Duration limit) {
		this.dialect = dialect;
		this.name = table;
		this.statements = new LockStatements(dialect, table);
		this.limitSeconds = (int) Math.max(1, limit.plusMillis(999).toSeconds());
	}

	JdbcDialect dialect() {
		return this.dialect;
	}

	LockStatements statements() {
		return this.statements;
	}

	/** Replaces the placeholders for the table, its columns and the clock. */
	String resolve(String template) {
		return this.dialect.resolve(template, this.name);
	}

	/** Grants a lock to one owner if it has no holder and no waiter. */
	OptionalLong grant(Connection connection, AcquireCommand command, String id) throws SQLException {
		return grant(connection, this.statements.grant, command, id);
	}

	/** Grants a lock without a row; has no effect if the row was created meanwhile. */
	OptionalLong grantNew(Connection connection, AcquireCommand command, String id) throws SQLException {
		try {
			return grant(connection, this.statements.grantNew, command, id);
		}
		catch (SQLException ex) {
			return ignoreDuplicate(ex, OptionalLong.empty());
		}
	}

	private static <T> T ignoreDuplicate(SQLException failure, T result) throws SQLException {
		if (failure.getSQLState() == null || !failure.getSQLState().startsWith("23")) {
			throw failure;
		}
		return result;
	}

	private OptionalLong grant(Connection connection, NamedSql sql, AcquireCommand command, String id)
			throws SQLException {
		return switch (this.dialect.tokenSource()) {
			case ROW -> {
				try (PreparedStatement statement = limited(connection.prepareStatement(sql.text()))) {
					bindGrant(statement, sql, command, id);
					try (ResultSet row = statement.executeQuery()) {
						this.dialect.requireWrite(statement);
						OptionalLong first = row.next() ? OptionalLong.of(row.getLong(1)) : OptionalLong.empty();
						if (first.isPresent()) {
							// SQL Server sends the token before the statement ends,
							// and any failure afterwards.
							row.next();
						}
						yield first;
					}
				}
			}
			case GENERATED_KEY -> {
				try (PreparedStatement statement = limited(
						connection.prepareStatement(sql.text(), Statement.RETURN_GENERATED_KEYS))) {
					bindGrant(statement, sql, command, id);
					int count = statement.executeUpdate();
					long token = generatedKey(statement);
					// An updated row counts twice, and an unchanged one at most once.
					if (count > 1 && token == 0) {
						throw new SQLException(NO_TOKEN, UniqueKey.UNFIT_TABLE);
					}
					yield (count > 0 && token > 0) ? OptionalLong.of(token) : OptionalLong.empty();
				}
			}
			case OUT_PARAMETER -> {
				try (CallableStatement statement = limited(connection.prepareCall(sql.text()))) {
					bindGrant(statement, sql, command, id);
					int last = sql.names().size() + 1;
					statement.registerOutParameter(last, Types.BIGINT);
					statement.execute();
					long token = statement.getLong(last);
					yield statement.wasNull() ? OptionalLong.empty() : OptionalLong.of(token);
				}
			}
		};
	}

	/** Returns the last insert id of a statement, or 0. */
	static long generatedKey(Statement statement) throws SQLException {
		try (ResultSet key = statement.getGeneratedKeys()) {
			return key.next() ? key.getLong(1) : 0;
		}
	}

	private static void bindGrant(PreparedStatement statement, NamedSql sql, AcquireCommand command, String id)
			throws SQLException {
		Parameters parameters = sql.parameters(statement)
			.set("id", id)
			.set("owner", command.owner())
			.set("instance", RowCodec.instance(command.instance()))
			.set("additionalTokens", command.tokens() - 1L)
			.set("lease", RowCodec.micros(command.lease()));
		// Only a statement that can create the row needs the name.
		if (sql.names().contains("name")) {
			parameters.set("name", NameCodec.name(command.key()));
		}
	}

	/** Sets parameters that are numbers, strings or {@code null}. */
	static void bind(PreparedStatement statement, List<? extends @Nullable Object> parameters) throws SQLException {
		for (int i = 0; i < parameters.size(); i++) {
			if (parameters.get(i) instanceof Long number) {
				statement.setLong(i + 1, number);
			}
			else {
				statement.setString(i + 1, (String) parameters.get(i));
			}
		}
	}

	/** Creates the row of a lock if there is none. */
	void insertFree(Connection connection, LockKey key, String id) throws SQLException {
		try (PreparedStatement statement = limited(connection.prepareStatement(this.statements.insertFree))) {
			statement.setString(1, id);
			statement.setString(2, NameCodec.name(key));
			statement.executeUpdate();
		}
		catch (SQLException ex) {
			ignoreDuplicate(ex, "");
		}
	}

	/** Ends an exclusive grant of a lock without waiters. */
	boolean release(Connection connection, String id, String owner, long token) throws SQLException {
		try (PreparedStatement statement = limited(connection.prepareStatement(this.statements.release.text()))) {
			this.statements.release.parameters(statement).set("id", id).set("owner", owner).set("token", token);
			return statement.executeUpdate() == 1;
		}
	}

	/**
	 * Renews exclusive grants, and returns for each whether it was renewed.
	 */
	List<Boolean> renew(Connection connection, List<RenewCommand> commands) throws SQLException {
		return updateEach(connection, this.statements.renew, commands, this::bindRenewal);
	}

	/**
	 * Renews leases of a shared lock, each provided that it is unchanged since a reading.
	 * @param holders the holders in that reading, by their owners
	 * @param now the time of that reading
	 * @return for each command, whether it is known to have renewed the lease
	 */
	List<Boolean> renewInState(Connection connection, List<RenewCommand> commands, Map<String, RecordHolder> holders,
			long now) throws SQLException {
		return updateEach(connection, this.statements.renewInState, commands, (statement, command) -> {
			RecordHolder holder = Objects.requireNonNull(holders.get(command.owner()));
			long until = Math.max(holder.until(), now + RowCodec.micros(command.lease()));
			String before = RowCodec.grantFields(holder, holder.until());
			this.statements.renewInState.parameters(statement)
				.set("id", NameCodec.id(command.key()))
				.set("before", before)
				.set("pattern", '%' + before + '%')
				.set("after", RowCodec.grantFields(holder, until))
				.set("end", holder.until())
				.set("until", until);
		});
	}

	private List<Boolean> updateEach(Connection connection, NamedSql sql, List<RenewCommand> commands, Binder binder)
			throws SQLException {
		int[] counts;
		try (PreparedStatement statement = limited(connection.prepareStatement(sql.text()))) {
			for (RenewCommand command : commands) {
				binder.bind(statement, command);
				if (commands.size() > 1) {
					statement.addBatch();
				}
			}
			counts = (commands.size() > 1) ? statement.executeBatch() : new int[] { statement.executeUpdate() };
			this.dialect.requireWrite(statement);
		}
		List<Boolean> renewed = new ArrayList<>(counts.length);
		for (int count : counts) {
			renewed.add(count == 1);
		}
		return renewed;
	}

	private void bindRenewal(PreparedStatement statement, RenewCommand command) throws SQLException {
		this.statements.renew.parameters(statement)
			.set("id", NameCodec.id(command.key()))
			.set("owner", command.owner())
			.set("token", command.token())
			.set("lease", RowCodec.micros(command.lease()));
	}

	/** Adds a reservation to a row, whatever else has changed. */
	void reserve(Connection connection, String id, RowReservation reservation) throws SQLException {
		try (PreparedStatement statement = limited(connection.prepareStatement(this.statements.reserve.text()))) {
			this.statements.reserve.parameters(statement).set("id", id).set("state", RowCodec.state(reservation));
			statement.executeUpdate();
		}
	}

	/** Reads a row, which may be stale if a proxy sends queries to a replica. */
	@Nullable Reading read(Connection connection, String id) throws SQLException {
		return read(connection, this.statements.read, id);
	}

	/** Reads the current row. In MySQL, this waits for a transaction that writes it. */
	@Nullable Reading readFromPrimary(Connection connection, String id) throws SQLException {
		return read(connection, this.statements.readFromPrimary, id);
	}

	private @Nullable Reading read(Connection connection, String sql, String id) throws SQLException {
		try (PreparedStatement statement = limited(connection.prepareStatement(sql))) {
			statement.setString(1, id);
			try (ResultSet row = statement.executeQuery()) {
				return Reading.next(row);
			}
		}
	}

	/** Reads several locks; the result does not contain locks without a row. */
	Map<String, Reading> readAll(Connection connection, List<String> ids) throws SQLException {
		Map<String, Reading> found = new HashMap<>();
		for (List<String> some : parts(ids)) {
			try (PreparedStatement statement = limited(
					connection.prepareStatement(this.statements.readAll(some.size())))) {
				bind(statement, some);
				read(statement, found);
			}
		}
		return found;
	}

	/** Splits ids into padded lists, each of which fits into one statement. */
	private static List<List<String>> parts(List<String> ids) {
		List<List<String>> parts = new ArrayList<>();
		for (int from = 0; from < ids.size(); from += MAX_IDS) {
			parts.add(padded(ids.subList(from, Math.min(from + MAX_IDS, ids.size())), ids.get(from)));
		}
		return parts;
	}

	/**
	 * Fills a list up to a power of two. That limits the number of distinct statements,
	 * each of which drivers and servers may keep prepared for every connection.
	 */
	static <T> List<T> padded(List<T> elements, T filler) {
		List<T> padded = new ArrayList<>(elements);
		padded.addAll(Collections.nCopies(Integer.highestOneBit(2 * elements.size() - 1) - elements.size(), filler));
		return padded;
	}

	/**
	 * Reads locks that may have a holder or a waiter, by name: either all locks, or one
	 * lock and those whose names extend it.
	 */
	Map<String, Reading> list(Connection connection, @Nullable String within, int limit) throws SQLException {
		Map<String, Reading> found = new HashMap<>();
		try (PreparedStatement statement = limited(
				connection.prepareStatement(this.statements.list(within == null, limit)))) {
			if (within != null) {
				statement.setString(1, within);
				statement.setString(2, this.statements.beginning(within + ':'));
			}
			read(statement, found);
		}
		return found;
	}

	static void read(PreparedStatement statement, Map<String, Reading> found) throws SQLException {
		try (ResultSet row = statement.executeQuery()) {
			while (row.next()) {
				found.put(row.getString(LockRow.ID), new Reading(LockRow.of(row), row.getLong(LockRow.NOW)));
			}
		}
	}

	/**
	 * Writes a row if it still has the version that was read.
	 * @return whether the row was written
	 */
	boolean write(Connection connection, String id, LockRow row, List<Message> messages) throws SQLException {
		return write(connection, id, row, messages, /* commit= */ false);
	}

	/** Can also end a transaction in the same request, in PostgreSQL. */
	boolean write(Connection connection, String id, LockRow row, List<Message> messages, boolean commit)
			throws SQLException {
		List<Message> heard = messages.stream().filter(this::isHeard).toList();
		String sql = heard.isEmpty() ? this.statements.write : this.statements.writeAndNotify(heard.size());
		try (PreparedStatement statement = limited(connection.prepareStatement(commit ? sql + ";commit" : sql))) {
			row.bind(statement, id);
			int parameter = 10;
			for (Message message : heard) {
				statement.setString(parameter++, message.channel());
				statement.setString(parameter++, message.text());
			}
			boolean written = heard.isEmpty() ? statement.executeUpdate() == 1
					: statement.execute() && statement.getResultSet().next();
			this.dialect.requireWrite(statement);
			return written;
		}
	}

	/**
	 * Returns whether an instance can receive a message. In PostgreSQL, commits of
	 * transactions with notifications wait for each other.
	 */
	private boolean isHeard(Message message) {
		return this.dialect.canNotify() && !message.channel().startsWith(NOWHERE);
	}

	/** Sends a message, if an instance can receive it. */
	void publish(Connection connection, Message message) throws SQLException {
		if (!isHeard(message)) {
			return;
		}
		try (PreparedStatement statement = limited(connection.prepareStatement("select pg_notify(?,?)"))) {
			statement.setString(1, message.channel());
			statement.setString(2, message.text());
			statement.execute();
		}
	}

	/** Returns the last of a number of ids after the given one, if there are any. */
	@Nullable String rangeEnd(Connection connection, String after, int rows) throws SQLException {
		try (PreparedStatement statement = limited(connection.prepareStatement(this.statements.rangeEnd(rows)))) {
			statement.setString(1, after);
			try (ResultSet row = statement.executeQuery()) {
				row.next();
				return row.getString(1);
			}
		}
	}

	/**
	 * Deletes the rows in a range that have been unused for the given time. It deletes by
	 * id, because some databases would lock the whole range.
	 * @param after the id before the range
	 * @return the number of deleted rows
	 */
	int purge(Connection connection, Duration idle, String after, String last) throws SQLException {
		long micros = RowCodec.micros(idle);
		List<String> ids = new ArrayList<>();
		try (PreparedStatement statement = limited(connection.prepareStatement(this.statements.findUnused(micros)))) {
			bind(statement, List.of(after, last));
			try (ResultSet row = statement.executeQuery()) {
				while (row.next()) {
					ids.add(row.getString(1));
				}
			}
		}
		int deleted = 0;
		for (List<String> some : parts(ids)) {
			try (PreparedStatement statement = limited(
					connection.prepareStatement(this.statements.purge(micros, some.size())))) {
				bind(statement, some);
				deleted += statement.executeUpdate();
			}
		}
		return deleted;
	}

	/** Returns the condition for rows that have been unused for the given time. */
	String unused(Duration idle) {
		return this.statements.unused(RowCodec.micros(idle));
	}

	/** Checks the permissions that a grant needs, without changing anything. */
	void probe(Connection connection) throws SQLException {
		try (PreparedStatement statement = limited(connection.prepareStatement(this.statements.probe))) {
			statement.executeUpdate();
		}
	}

	<S extends Statement> S limited(S statement) throws SQLException {
		if (this.dialect.limitsStatements()) {
			statement.setQueryTimeout(this.limitSeconds);
		}
		return statement;
	}

	/** Leaves the commands of a blocked batch enough time to run separately. */
	PreparedStatement halfLimited(PreparedStatement statement) throws SQLException {
		statement.setQueryTimeout(halfLimitSeconds());
		return statement;
	}

	int halfLimitSeconds() {
		return Math.max(1, this.limitSeconds / 2);
	}

	/**
	 * A row, and the database clock when it was read.
	 *
	 * @param row the row
	 * @param now the clock in µs
	 */
	record Reading(LockRow row, long now) {

		/** Returns the next row of a result, if there is one. */
		static @Nullable Reading next(ResultSet row) throws SQLException {
			return row.next() ? new Reading(LockRow.of(row), row.getLong(LockRow.NOW)) : null;
		}

		/** Returns a new record on which to decide. */
		LockRecord lock() {
			return WaiterLiveness.apply(RowCodec.record(this.row), this.now);
		}

	}

	/**
	 * A message to another instance.
	 *
	 * @param channel the channel of the other instance
	 * @param text the payload, in ASCII
	 */
	record Message(String channel, String text) {
	}

	@FunctionalInterface
	private interface Binder {

		void bind(PreparedStatement statement, RenewCommand command) throws SQLException;

	}

}
