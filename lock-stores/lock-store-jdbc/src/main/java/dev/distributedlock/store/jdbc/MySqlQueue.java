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
import java.sql.SQLException;
import java.sql.Statement;

import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordWaiter;

/**
 * Joins the queue of an exclusively held lock, and passes that lock on, with single
 * statements in MySQL and MariaDB. Thread-safe.
 */
final class MySqlQueue {

	/*-
	 * When commits take time, the row of a contended lock is being written most of the time, so
	 * a read returns a version that is about to be replaced. These two statements need no
	 * version. They apply under the same conditions as those of PostgresQueue, and
	 * SqlRulesIntegrationTests compares them with LockRecord. A statement that waits for the row
	 * has an early clock, which is safe here because waiters read their leases from the row.
	 *
	 * Tabs and line breaks are literal, because the meaning of a backslash depends on the SQL mode.
	 */

	private static final String JOIN = """
			update {table}
			set version = version + 1,
			    state = concat(coalesce(state, '1\n'), :line, {now}, '\n')
			where id = :id and owner <> :owner and held_until > {now}
			  -- A repeated attempt must not add a second line.
			  and (state is null or {hasWaiters} and locate(:lineStart, state) = 0)""";

	/*-
	 * If there is no waiter, its fields are null, and the lock becomes free.
	 * MySQL assigns from left to right, so no column is read after it was set.
	 */
	private static final String PASS_ON = """
			update {table}
			set version = version + 1,
			    owner = {waiter.owner},
			    instance = {waiter.instance},
			    -- An update returns no row, so the generated key reports the grant.
			    first_token = if(state is null, first_token, last_insert_id({nextToken})),
			    last_token = coalesce({nextToken} + cast({waiter.tokens} as signed) - 1, last_token),
			    held_since = {now},
			    held_until = coalesce({now} + least(cast({waiter.lease} as signed), {claim}), 0),
			    state = {stateWithoutWaiter}
			where id = :id and owner = :owner and (:token = 0 or first_token = :token) and held_until > {now}
			  and if({hasWaiters},
			         {waiter.maxHolders} = '1' and {now} - cast({waiter.seen} as signed) < {claim},
			         state is null)""";

	/** A field of the first waiter, whose line follows that of the format version. */
	private static final String FIELD = """
			substring_index(substring_index(substring_index(state, '\n', 2), '\t', %s), '\t', -1)""";

	private final LockTable table;

	private final String address;

	private final NamedSql join;

	private final NamedSql passOn;

	MySqlQueue(LockTable table, String address) {
		this.table = table;
		this.address = address;
		this.join = resolve(JOIN, table);
		this.passOn = resolve(PASS_ON, table);
	}

	private static NamedSql resolve(String template, LockTable table) {
		String sql = RowCodec.resolveWaiterFields(template, "waiter", FIELD)
			.replace("{hasWaiters}", "state like '1\nW%'")
			.replace("{stateWithoutWaiter}", "nullif(concat('1', substr(state, locate('\n', state, 3))), '1\n')")
			.replace("{nextToken}", "greatest(last_token + 1, {now})")
			.replace("{claim}", Long.toString(LockRecord.CLAIM));
		return NamedSql.parse(SqlLayout.compact(table.resolve(sql)));
	}

	/** Adds a new waiter if another owner holds the lock exclusively. */
	void join(Connection connection, String id, AcquireCommand command) throws SQLException {
		String line = RowCodec.lineWithoutTime(RecordWaiter.of(command, this.address, 0));
		try (PreparedStatement statement = this.table.limited(connection.prepareStatement(this.join.text()))) {
			this.join.parameters(statement)
				.set("id", id)
				.set("owner", command.owner())
				.set("line", line)
				.set("lineStart", "\nW\t" + command.owner() + '\t');
			statement.executeUpdate();
		}
	}

	/**
	 * Ends an exclusive grant, and grants the lock to the first waiter if there is one.
	 */
	Passed passOn(Connection connection, String id, String owner, long token) throws SQLException {
		try (PreparedStatement statement = this.table
			.limited(connection.prepareStatement(this.passOn.text(), Statement.RETURN_GENERATED_KEYS))) {
			this.passOn.parameters(statement).set("id", id).set("owner", owner).set("token", token);
			if (statement.executeUpdate() == 0) {
				return Passed.NOT_APPLIED;
			}
			return (LockTable.generatedKey(statement) > 0) ? Passed.TO_WAITER : Passed.TO_NOBODY;
		}
	}

	/** The outcome of {@link #passOn}. */
	enum Passed {

		NOT_APPLIED, TO_NOBODY, TO_WAITER

	}

}
