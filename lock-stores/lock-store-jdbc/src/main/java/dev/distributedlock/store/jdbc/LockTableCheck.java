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
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;

import dev.distributedlock.LockKey;
import dev.distributedlock.internal.jdbc.TableLayout;
import dev.distributedlock.internal.jdbc.TableName;
import dev.distributedlock.internal.jdbc.UniqueKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.LockStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proves that the lock table has one row for each lock, and that grants return their
 * tokens. A check is repeated until it has passed. Thread-safe.
 */
final class LockTableCheck {

	private static final Logger logger = LoggerFactory.getLogger(LockTableCheck.class);

	private static final String OWNER = "probe";

	private final LockTable table;

	private final UniqueKey key;

	private volatile boolean keyChecked;

	private volatile Tokens tokens;

	LockTableCheck(LockTable table, String name) {
		this.table = table;
		this.key = new UniqueKey(name, "id", Set.of(LockStatements.COLUMNS.split(",", -1)));
		// The other databases return the column itself.
		this.tokens = (table.dialect().tokenSource() == JdbcDialect.TokenSource.GENERATED_KEY) ? Tokens.UNKNOWN
				: Tokens.RETURNED;
	}

	/** Runs all checks. */
	void run(Connection connection) throws SQLException {
		checkKey(connection);
		if (this.tokens != Tokens.RETURNED) {
			checkTokens(connection);
		}
	}

	/**
	 * Covers a store that has started without a successful probe. A caller is waiting, so
	 * the trial with its five commits runs only if it has failed before.
	 */
	void beforeGrant(Connection connection) throws SQLException {
		checkKey(connection);
		if (this.tokens == Tokens.LOST) {
			checkTokens(connection);
		}
	}

	private void checkKey(Connection connection) throws SQLException {
		if (!this.keyChecked) {
			// A missing table must not count as one that cannot be inspected.
			this.table.read(connection, LockTable.BEGIN);
			this.key.verify(connection);
			this.keyChecked = true;
		}
	}

	private void checkTokens(Connection connection) throws SQLException {
		AcquireCommand command = new AcquireCommand(LockKey.of("probe").with(UUID.randomUUID().toString()), OWNER,
				OWNER, Duration.ofMinutes(5), /* waiting= */ false);
		String id = NameCodec.id(command.key());
		try {
			boolean returned = returnsTokens(connection, command, id);
			// The keys of a view are not in the metadata.
			if (hasSeveralRows(connection, id)) {
				throw refuse(this.key.missing());
			}
			if (!returned) {
				throw refuse(LockTable.NO_TOKEN + ". " + repair(connection));
			}
			this.tokens = Tokens.RETURNED;
		}
		finally {
			delete(connection, id);
		}
	}

	/**
	 * Attempts a lock without a row, then while it is held, and then after its release.
	 */
	private boolean returnsTokens(Connection connection, AcquireCommand command, String id) throws SQLException {
		try {
			// An insert trigger hides this token, but the store then reads the new row.
			long first = this.table.grant(connection, command, id).orElse(LockStore.ANY_GRANT);
			if (this.table.grant(connection, command, id).isPresent()
					|| !this.table.release(connection, id, OWNER, first)) {
				return false;
			}
			OptionalLong second = this.table.grant(connection, command, id);
			return second.isPresent() && this.table.release(connection, id, OWNER, second.getAsLong());
		}
		catch (SQLException ex) {
			if (!UniqueKey.UNFIT_TABLE.equals(ex.getSQLState())) {
				throw ex;
			}
			return false;
		}
	}

	private boolean hasSeveralRows(Connection connection, String id) throws SQLException {
		try (PreparedStatement query = prepare(connection, "select id from {table} where id=? for update")) {
			query.setString(1, id);
			try (ResultSet row = query.executeQuery()) {
				row.next();
				return row.next();
			}
		}
	}

	private PreparedStatement prepare(Connection connection, String template) throws SQLException {
		return this.table.limited(connection.prepareStatement(this.table.resolve(template)));
	}

	private SQLException refuse(String reason) {
		this.tokens = Tokens.LOST;
		return new SQLException(reason, UniqueKey.UNFIT_TABLE);
	}

	private String repair(Connection connection) throws SQLException {
		TableLayout layout = TableLayout.read(connection, this.key.table()).orElse(null);
		if (layout != null && layout.autoIncrement().isPresent()) {
			return "It returns the auto-increment column instead. To repair the table, run: " + layout.restoreKey("id")
					+ ";";
		}
		if (isVersioned(connection)) {
			return "The table is system-versioned. To repair it, run: alter table " + this.key.table()
					+ " drop system versioning;";
		}
		String drops = dropTriggers(connection);
		return drops.isEmpty()
				? "As an administrator, find the table's update triggers with 'show triggers', and remove them with 'drop trigger'. "
						+ "The table must have no auto-increment column, and a proxy must support last_insert_id(expr)"
				: "A trigger resets it. To repair the table, run: " + drops;
	}

	private boolean isVersioned(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement();
				ResultSet row = statement
					.executeQuery(ServerChecks.describe(connection, "table_type", this.key.table()))) {
			return row.next() && "SYSTEM VERSIONED".equals(row.getString(1));
		}
	}

	/** Only a user with the trigger privilege sees them. */
	private String dropTriggers(Connection connection) throws SQLException {
		TableName name = TableName.of(connection, this.key.table());
		try (PreparedStatement query = connection
			.prepareStatement("select trigger_name from information_schema.triggers "
					+ "where event_object_schema=? and event_object_table=? and event_manipulation='UPDATE'")) {
			query.setString(1, name.schema());
			query.setString(2, name.name());
			StringJoiner drops = new StringJoiner(" ");
			try (ResultSet row = query.executeQuery()) {
				while (row.next()) {
					drops.add("drop trigger `" + name.schema() + "`.`" + row.getString(1) + "`;");
				}
			}
			return drops.toString();
		}
	}

	private void delete(Connection connection, String id) {
		try (PreparedStatement statement = prepare(connection, "delete from {table} where id=?")) {
			statement.setString(1, id);
			statement.executeUpdate();
		}
		catch (SQLException ex) {
			// Locks do not need this permission.
			logger.debug("The row of the startup check is left to the purge", ex);
		}
	}

	/** The result of the last trial. */
	private enum Tokens {

		UNKNOWN, LOST, RETURNED

	}

}
