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
package dev.distributedlock.fencing.jdbc;

import java.sql.Savepoint;
import java.util.Locale;
import java.util.Objects;

import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.IncorrectResultSizeDataAccessException;
import org.springframework.dao.support.DataAccessUtils;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The statements that raise the largest token of a key and lock its row until the end of
 * the transaction.
 */
final class FenceStatements {

	private final Family family;

	private final String table;

	private FenceStatements(Family family, String table) {
		this.family = family;
		this.table = table;
	}

	static FenceStatements of(String databaseProduct, String table) {
		String product = databaseProduct.toLowerCase(Locale.ROOT);
		if (product.contains("postgresql") || product.contains("cockroach")) {
			return new FenceStatements(Family.POSTGRESQL, table);
		}
		if (product.contains("mysql") || product.contains("mariadb")) {
			return new FenceStatements(Family.MYSQL, table);
		}
		return new FenceStatements(Family.STANDARD, table);
	}

	Family family() {
		return this.family;
	}

	/**
	 * Raises the largest token of a key to the given one, unless the given one is
	 * smaller.
	 * @return {@code false} if the given token is smaller
	 */
	boolean advance(JdbcTemplate jdbc, String key, long token) {
		return switch (this.family) {
			case POSTGRESQL -> upsertIfLarger(jdbc, key, token);
			case MYSQL -> upsertLargest(jdbc, key, token) <= token;
			case STANDARD -> update(jdbc, key, token) || insert(jdbc, key, token) || update(jdbc, key, token);
		};
	}

	/**
	 * Returns the largest token of a key that has a row.
	 * @throws ConcurrencyFailureException if the row is not visible because another
	 * transaction has inserted it after this transaction took its snapshot
	 * @throws IncorrectResultSizeDataAccessException if the key has several rows
	 */
	long seen(JdbcTemplate jdbc, String key) {
		return DataAccessUtils
			.optionalResult(
					jdbc.queryForList("select fence from " + this.table + " where lock_key = ?", Long.class, key))
			.orElseThrow(() -> new ConcurrencyFailureException("Another transaction has written the first fencing "
					+ "token for this lock since the current transaction began; retry the transaction"));
	}

	private boolean upsertIfLarger(JdbcTemplate jdbc, String key, long token) {
		return jdbc.update("insert into " + this.table + " as held (lock_key, fence, written_at)"
				+ " values (?, ?, current_timestamp) on conflict (lock_key) do update"
				+ " set fence = excluded.fence, written_at = excluded.written_at where held.fence <= excluded.fence",
				key, token) == 1;
	}

	/**
	 * Inserts first. An update that finds no row would lock the gap where the row would
	 * be, so that two first holders would block each other's insert. The reported number
	 * of rows depends on connection options, so the latest state of the row is read
	 * instead.
	 */
	private long upsertLargest(JdbcTemplate jdbc, String key, long token) {
		jdbc.update("insert into " + this.table + " (lock_key, fence, written_at) values (?, ?, current_timestamp)"
				+ " on duplicate key update"
				+ " written_at = if(fence <= values(fence), values(written_at), written_at),"
				+ " fence = greatest(fence, values(fence))", key, token);
		return Objects.requireNonNull(jdbc
			.queryForObject("select fence from " + this.table + " where lock_key = ? for update", Long.class, key));
	}

	private boolean update(JdbcTemplate jdbc, String key, long token) {
		return jdbc.update(
				"update " + this.table
						+ " set fence = ?, written_at = current_timestamp where lock_key = ? and fence <= ?",
				token, key, token) == 1;
	}

	/**
	 * Inserts the first token of a key. If another transaction is doing the same, the
	 * insert waits for that transaction to end. The savepoint is required by databases
	 * that abort the transaction after a failed statement.
	 */
	private boolean insert(JdbcTemplate jdbc, String key, long token) {
		Savepoint before = Objects
			.requireNonNull(jdbc.execute((ConnectionCallback<Savepoint>) (connection) -> connection.setSavepoint()));
		try {
			jdbc.update("insert into " + this.table + " (lock_key, fence, written_at) values (?, ?, current_timestamp)",
					key, token);
			// Without its key, the table accepts a second row.
			return seen(jdbc, key) == token;
		}
		catch (DuplicateKeyException ex) {
			jdbc.execute((ConnectionCallback<Boolean>) (connection) -> {
				connection.rollback(before);
				return true;
			});
			return false;
		}
	}

	/** Groups of databases with the same dialect. */
	enum Family {

		/** Supports a single statement that is conditional and atomic. */
		POSTGRESQL,

		/** Supports a single statement that is atomic but not conditional. */
		MYSQL,

		/** Uses only statements that every database supports. */
		STANDARD

	}

}
