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

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

import org.jspecify.annotations.Nullable;

/**
 * The row of a lock. A single exclusive holder has dedicated columns, which the fast
 * statements check. Everything else is in the state; the fast statements do not apply to
 * a row with a state.
 *
 * @param version changes with each write
 * @param owner the exclusive holder
 * @param instance the instance of that owner
 * @param firstToken the first token of that owner
 * @param lastToken the last token that was issued
 * @param since when the lock was granted to that owner, in µs
 * @param until when its lease ends, or the last one of several holders, in µs
 * @param state the holders that share the lock, and the waiters; {@code null} if there
 * are none
 */
record LockRow(long version, @Nullable String owner, @Nullable String instance, long firstToken, long lastToken,
		long since, long until, @Nullable String state) {

	/**
	 * The column that follows the row's columns: the database clock when the row was
	 * read.
	 */
	static final int NOW = 9;

	/** The column after the clock, if several rows are read: their id or name. */
	static final int ID = 10;

	static LockRow of(ResultSet row) throws SQLException {
		return new LockRow(row.getLong(1), row.getString(2), row.getString(3), row.getLong(4), row.getLong(5),
				row.getLong(6), row.getLong(7), row.getString(8));
	}

	/**
	 * Sets the parameters of the statement that replaces the version that was read.
	 */
	void bind(PreparedStatement statement, String id) throws SQLException {
		statement.setString(1, this.owner);
		statement.setString(2, this.instance);
		statement.setLong(3, this.firstToken);
		statement.setLong(4, this.lastToken);
		statement.setLong(5, this.since);
		statement.setLong(6, this.until);
		statement.setString(7, this.state);
		statement.setString(8, id);
		statement.setLong(9, this.version);
	}

}
