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

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;

import javax.sql.DataSource;

import dev.distributedlock.StaleTokenException;
import dev.distributedlock.fencing.FencingGuard;
import dev.distributedlock.fencing.FencingToken;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.internal.Internal;
import dev.distributedlock.internal.jdbc.TableName;
import dev.distributedlock.internal.jdbc.UniqueKey;
import dev.distributedlock.transaction.DataSourceTransactions;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.IncorrectResultSizeDataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Rejects stale holders by tracking the largest token of each lock in a table. The table
 * has one row for each lock and is in the database that the holders write to.
 *
 * <pre>
 * &#64;DistributedLock(name = "stock", key = "#id")
 * public void sell(long id) {
 *     transactions.executeWithoutResult((status) -&gt; {
 *         guard.check();
 *         int left = jdbc.sql("select stock from product where id = ?").param(id).query(Integer.class).single();
 *         jdbc.sql("update product set stock = ? where id = ?").params(left - 1, id).update();
 *     });
 * }
 * </pre>
 * <p>
 * <strong>Guarantee.</strong> The check runs in the caller's transaction, on the same
 * data source, and keeps the lock's row locked until the transaction ends. If two
 * transactions use the same lock, the check of the second one waits for the first one.
 * After a transaction has committed, no transaction with a smaller token can commit. A
 * transaction that rolls back leaves no trace. This applies to all isolation levels. With
 * levels that use a snapshot from before the wait (repeatable read and serializable in
 * PostgreSQL), the second transaction fails with a
 * {@link org.springframework.dao.ConcurrencyFailureException} and can be retried.
 * <p>
 * Writes in transactions without a check and writes to other databases are not covered.
 * <p>
 * Rows are never deleted automatically. A row may be deleted if its last write is older
 * than the longest possible process pause:
 * {@code delete from distributed_lock_fence where written_at < …}.
 * <p>
 * This class is thread-safe. It does not create the table; see {@code schema-*.sql} in
 * this package. Unless startup has checked the key of the table, the first transaction
 * does so before it commits, and is rolled back if the key is missing.
 */
public final class JdbcFencingGuard implements FencingGuard {

	/** The default name of the table. */
	public static final String DEFAULT_TABLE = "distributed_lock_fence";

	private final DataSourceTransactions transactions;

	private final JdbcTemplate jdbc;

	private final String table;

	// Not synchronized, because every thread determines the same value.
	private volatile @Nullable FenceStatements statements;

	private volatile boolean keyVerified;

	/**
	 * Creates a guard that uses the table {@value #DEFAULT_TABLE}.
	 * @param dataSource the data source of the protected transactions
	 */
	public JdbcFencingGuard(DataSource dataSource) {
		this(dataSource, DEFAULT_TABLE);
	}

	/**
	 * Creates a guard.
	 * @param dataSource the data source of the protected transactions
	 * @param table the table, optionally with a schema; both may be quoted
	 */
	public JdbcFencingGuard(DataSource dataSource, String table) {
		Objects.requireNonNull(dataSource, "'dataSource' must not be null");
		TableName.requireValid(table);
		this.table = table;
		this.jdbc = new JdbcTemplate(dataSource);
		this.transactions = new DataSourceTransactions(dataSource);
	}

	/**
	 * {@inheritDoc}
	 * @throws StaleTokenException if a larger token has been accepted; the transaction
	 * must be rolled back, as {@code @Transactional} does
	 * @throws IllegalStateException if there is no transaction on this data source, or if
	 * the table does not exist or lacks its key
	 * @throws org.springframework.dao.DataAccessException if the database failed
	 */
	@Override
	public void check(FencingToken token) {
		FenceStatements statements = transactionalStatements();
		try {
			if (!statements.advance(this.jdbc, token.key().value(), token.value())) {
				throw token.rejectedBy("the table '" + this.table + "'",
						statements.seen(this.jdbc, token.key().value()));
			}
		}
		catch (IncorrectResultSizeDataAccessException ex) {
			throw missingKey(ex);
		}
		catch (BadSqlGrammarException ex) {
			if (ex.getCause() instanceof SQLException cause && UniqueKey.UNFIT_TABLE.equals(cause.getSQLState())) {
				throw missingKey(ex);
			}
			throw new IllegalStateException("The fencing guard cannot use the table '" + this.table
					+ "'. Create it with your migration tool, as shown in " + Guides.URL
					+ "guides/fencing.md#create-the-table, or set distributed-lock.fencing.jdbc.initialize-schema=embedded to create it "
					+ "at startup in an in-memory database such as H2 ('always' for any database). "
					+ "If you have its predecessor 'lock_fence', rename that instead: "
					+ "with an empty table, stale holders can write", ex);
		}
		// In PostgreSQL, the statement itself fails without the key.
		if (!this.keyVerified && statements.family() != FenceStatements.Family.POSTGRESQL) {
			verifyKeyBeforeCommit();
		}
	}

	/**
	 * Runs last: in MySQL, a query would establish the snapshot before the transaction
	 * has all of its locks.
	 */
	private void verifyKeyBeforeCommit() {
		if (!TransactionSynchronizationManager.isSynchronizationActive()) {
			verifyKeyInTransaction();
			return;
		}
		TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

			@Override
			public void beforeCommit(boolean readOnly) {
				verifyKeyInTransaction();
			}

		});
	}

	private void verifyKeyInTransaction() {
		if (this.keyVerified) {
			return;
		}
		this.jdbc.execute((ConnectionCallback<Boolean>) (connection) -> {
			try {
				key().verify(connection);
				return true;
			}
			catch (SQLException ex) {
				if (UniqueKey.UNFIT_TABLE.equals(ex.getSQLState())) {
					throw missingKey(ex);
				}
				throw ex;
			}
		});
		this.keyVerified = true;
	}

	/**
	 * Returns the data source.
	 * @return the data source of the protected transactions
	 * @hidden
	 */
	@Internal
	public DataSource dataSource() {
		return Objects.requireNonNull(this.jdbc.getDataSource());
	}

	/**
	 * Checks the key of the table, outside of a transaction.
	 * @throws SQLException if the key is missing, or the database failed
	 * @hidden
	 */
	@Internal
	public void verifyKey() throws SQLException {
		try (Connection connection = dataSource().getConnection()) {
			key().verify(connection);
			this.keyVerified = true;
			if (!connection.getAutoCommit()) {
				connection.rollback();
			}
		}
	}

	private UniqueKey key() {
		return new UniqueKey(this.table, "lock_key", Set.of("fence", "written_at"));
	}

	private IllegalStateException missingKey(Exception cause) {
		return new IllegalStateException(key().missing() + ". Next step: repair it; see " + UniqueKey.GUIDE, cause);
	}

	private FenceStatements transactionalStatements() {
		FenceStatements known = this.statements;
		FenceStatements found = this.jdbc.execute((ConnectionCallback<FenceStatements>) (connection) -> {
			if (!this.transactions.include(connection)) {
				throw new IllegalStateException("A fencing token must be checked in the transaction that performs "
						+ "the write, but there is none on this data source. Put @Transactional inside the lock, "
						+ "around the check and the write");
			}
			return (known != null) ? known
					: FenceStatements.of(connection.getMetaData().getDatabaseProductName(), this.table);
		});
		this.statements = found;
		return Objects.requireNonNull(found);
	}

}
