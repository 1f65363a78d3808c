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
import java.util.List;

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
			update {table} set version=version+1,state=concat(coalesce(state,'1\n'),?,{now},'\n')
			where id=? and owner<>? and held_until>{now}
			 and (state is null or state like '1\nW%' and locate(?,state)=0)""";

	/*-
	 * A number stands for that field of the first waiter's line, which is null if there is none.
	 * MySQL assigns from left to right, so no column is read after it was set.
	 */
	private static final String PASS_ON = """
			update {table} set version=version+1,owner={2},instance={3}
			 ,first_token=if(state is null,first_token,last_insert_id(greatest(last_token+1,{now})))
			 ,last_token=coalesce(greatest(last_token+1,{now})+cast({6} as signed)-1,last_token)
			 ,held_since={now},held_until=coalesce({now}+least(cast({5} as signed),{claim}),0)
			 ,state=nullif(concat('1',substr(state,locate('\n',state,3))),'1\n')
			where id=? and owner=? and (?=0 or first_token=?) and held_until>{now}
			 and if(state like '1\nW%',{7}='1' and {now}-cast({8} as signed)<{claim},state is null)""";

	private static final String FIELD = "substring_index(substring_index(substring_index(state,'\n',2),'\t',$1),'\t',-1)";

	private final LockTable table;

	private final String address;

	private final String join;

	private final String passOn;

	MySqlQueue(LockTable table, String address) {
		this.table = table;
		this.address = address;
		this.join = table.resolve(JOIN);
		this.passOn = table.resolve(PASS_ON)
			.replaceAll("\\{(\\d)}", FIELD)
			.replace("{claim}", Long.toString(LockRecord.CLAIM));
	}

	/** Adds a new waiter if another owner holds the lock exclusively. */
	void join(Connection connection, String id, AcquireCommand command) throws SQLException {
		String line = RowCodec.lineWithoutTime(RecordWaiter.of(command, this.address, 0));
		try (PreparedStatement statement = this.table.limited(connection.prepareStatement(this.join))) {
			LockTable.bind(statement, List.of(line, id, command.owner(), "\nW\t" + command.owner() + '\t'));
			statement.executeUpdate();
		}
	}

	/**
	 * Ends an exclusive grant, and grants the lock to the first waiter if there is one.
	 */
	Passed passOn(Connection connection, String id, String owner, long token) throws SQLException {
		try (PreparedStatement statement = this.table
			.limited(connection.prepareStatement(this.passOn, Statement.RETURN_GENERATED_KEYS))) {
			LockTable.bind(statement, List.of(id, owner, token, token));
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
