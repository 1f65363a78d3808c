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
package dev.distributedlock.idempotency;

import java.sql.SQLException;
import java.sql.Statement;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import javax.sql.DataSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The stored results, in the same database as the method's work. All methods except the
 * purge methods participate in the caller's transaction.
 */
final class ResultTable {

	/** The name in the schema scripts. */
	static final String NAME = "idempotent_answer";

	private static final int BATCH = 100;

	private final String name;

	private final JdbcTemplate jdbc;

	private final TransactionTemplate transactions;

	private final InstantSource clock = InstantSource.system();

	ResultTable(String name, DataSource dataSource) {
		this.name = name;
		this.jdbc = new Statements(dataSource);
		this.transactions = new TransactionTemplate(new JdbcTransactionManager(dataSource));
	}

	String name() {
		return this.name;
	}

	/**
	 * Rejects a transaction on another data source, which would commit without the
	 * result.
	 */
	void checkIncludedIn(TransactionStatus transaction) {
		Object bound = TransactionSynchronizationManager.getResource(Objects.requireNonNull(this.jdbc.getDataSource()));
		if (transaction instanceof DefaultTransactionStatus status && status.hasTransaction()
				&& status.getTransaction() instanceof JdbcTransactionObjectSupport its
				&& (!its.hasConnectionHolder() || its.getConnectionHolder() != bound)) {
			throw new IllegalTransactionStateException("The transaction of an idempotent method uses a different "
					+ "data source than its stored results: set 'distributed-lock.jdbc.data-source' to that data "
					+ "source, or name another transaction manager in @Transactional");
		}
	}

	/** Returns the stored result of a call, which may have expired. */
	Optional<StoredResult> find(String id) {
		return this.jdbc
			.query("select request, answer, expires_at from " + this.name + " where id = ?",
					(row, number) -> new StoredResult(row.getString(1), row.getString(2),
							row.getLong(3) <= this.clock.millis()),
					id)
			.stream()
			.findFirst();
	}

	/**
	 * Removes the result that was found to be expired, but not a new one that the
	 * transaction cannot see. If there were no such row, MySQL would lock the gap into
	 * which the results of other calls are inserted.
	 */
	void removeExpired(String id) {
		this.jdbc.update("delete from " + this.name + " where id = ? and expires_at <= ?", id, this.clock.millis());
	}

	/**
	 * Inserts a result. Fails if one already exists, even if the transaction cannot see
	 * it.
	 */
	void add(String id, IdempotentMethod method, String request, String json) {
		this.jdbc.update("insert into " + this.name + " (id, name, request, answer, expires_at) values (?, ?, ?, ?, ?)",
				id, method.name(), request, json, this.clock.millis() + method.retention().toMillis());
	}

	/** Deletes all expired results, one batch per transaction. */
	void purge() {
		boolean more = true;
		while (more) {
			more = purgeBatch();
		}
	}

	/** Deletes a batch of expired results, and returns whether there may be more. */
	boolean purgeBatch() {
		return Boolean.TRUE.equals(this.transactions.execute((status) -> deleteSome()));
	}

	/**
	 * Deletes by id, because a range delete would also lock the gap into which results
	 * are inserted.
	 */
	private boolean deleteSome() {
		long now = this.clock.millis();
		List<Object[]> expired = this.jdbc.query(
				"select id from " + this.name + " where expires_at <= ? order by expires_at, id",
				(row, number) -> new Object[] { row.getString(1), now }, now);
		this.jdbc.batchUpdate("delete from " + this.name + " where id = ? and expires_at <= ?", expired);
		return expired.size() == BATCH;
	}

	/**
	 * Ignores the timeout of the transaction, which would commit without these statements
	 * if the method has used up its time outside the database.
	 */
	private static final class Statements extends JdbcTemplate {

		Statements(DataSource dataSource) {
			super(dataSource);
		}

		@Override
		protected void applyStatementSettings(Statement statement) throws SQLException {
			statement.setMaxRows(BATCH);
		}

	}

	/** The stored data of a call. */
	record StoredResult(String request, String json, boolean expired) {
	}

}
