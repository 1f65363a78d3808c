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
package dev.distributedlock.store.jdbc.autoconfigure;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import javax.sql.DataSource;

import dev.distributedlock.LockKey;
import dev.distributedlock.autoconfigure.store.StartupDatabase;
import dev.distributedlock.interceptor.call.TransactionLocking;
import dev.distributedlock.store.jdbc.TransactionLocks;
import dev.distributedlock.transaction.DataSourceTransactions;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Acquires locks through the connection of the current thread's transaction.
 */
final class JdbcTransactionLocking implements TransactionLocking {

	/*-
	 * A routing data source leads to databases that cannot be checked at startup. Each of them
	 * is checked by the first transaction that acquires a lock in it. The check runs at the end of
	 * that transaction: in MySQL, a query would establish its snapshot before it has all
	 * of its locks.
	 */

	private final DataSource dataSource;

	private final String table;

	private final DataSourceTransactions transactions;

	private final Map<Database, TransactionLocks> checked = new ConcurrentHashMap<>();

	/**
	 * Whether connections are known to be in auto-commit mode outside of transactions.
	 */
	private volatile boolean autoCommit;

	/**
	 * Creates an instance.
	 * @param dataSource the data source, as transaction managers know it
	 * @param table the table, for databases that need one
	 * @param database what the data source leads to at startup
	 */
	JdbcTransactionLocking(DataSource dataSource, String table, StartupDatabase database) {
		this.dataSource = dataSource;
		this.table = table;
		this.transactions = (database == StartupDatabase.UNAVAILABLE) ? new DataSourceTransactions(dataSource)
				: new DataSourceTransactions(dataSource, () -> this.autoCommit);
	}

	/**
	 * Checks the database that the data source leads to at startup.
	 * @param create whether a missing table is created
	 */
	void checkDefaultDatabase(boolean create) throws SQLException {
		try (Connection connection = this.dataSource.getConnection()) {
			this.autoCommit = connection.getAutoCommit();
			this.checked.put(Database.of(connection), TransactionLocks.of(connection, this.table, create));
			if (!this.autoCommit) {
				connection.rollback();
			}
		}
	}

	@Override
	public boolean lock(Collection<LockKey> keys, Duration wait) throws InterruptedException {
		Connection connection = DataSourceUtils.getConnection(this.dataSource);
		try {
			if (!this.transactions.include(connection)) {
				throw new IllegalTransactionStateException(
						"A lock with inTransaction = true needs a transaction on its data source, and none is active: add "
								+ "@Transactional to the method, or set 'distributed-lock.jdbc.data-source' to the data "
								+ "source of its transaction");
			}
			Database database = Database.of(connection);
			TransactionLocks known = this.checked.get(database);
			TransactionLocks locks = (known != null) ? known : TransactionLocks.unchecked(connection, this.table);
			boolean acquired = locks.lock(connection, keys, wait);
			if (known == null && TransactionSynchronizationManager.isSynchronizationActive()) {
				TransactionSynchronizationManager.registerSynchronization(new FirstUse(database, locks, acquired));
			}
			return acquired;
		}
		catch (SQLException ex) {
			throw TransactionLocks.exception(ex);
		}
		finally {
			DataSourceUtils.releaseConnection(connection, this.dataSource);
		}
	}

	private record Database(@Nullable String url, @Nullable String catalog) {

		static Database of(Connection connection) throws SQLException {
			return new Database(connection.getMetaData().getURL(), connection.getCatalog());
		}

	}

	/** Rolls a transaction back if the table in its database is invalid. */
	private final class FirstUse implements TransactionSynchronization {

		private final Database database;

		private final TransactionLocks locks;

		/** A missing row looks like a busy lock, after which there may be no commit. */
		private boolean checkBeforeRollback;

		FirstUse(Database database, TransactionLocks locks, boolean acquired) {
			this.database = database;
			this.locks = locks;
			this.checkBeforeRollback = !acquired;
		}

		@Override
		public void beforeCommit(boolean readOnly) {
			this.checkBeforeRollback = false;
			check();
		}

		@Override
		public void beforeCompletion() {
			if (this.checkBeforeRollback) {
				// Spring logs the exception.
				check();
			}
		}

		private void check() {
			DataSource source = JdbcTransactionLocking.this.dataSource;
			Connection connection = DataSourceUtils.getConnection(source);
			try {
				if (!JdbcTransactionLocking.this.checked.containsKey(this.database)) {
					this.locks.checkTable(connection);
					JdbcTransactionLocking.this.checked.put(this.database, this.locks);
				}
			}
			catch (SQLException ex) {
				throw TransactionLocks.exception(ex);
			}
			finally {
				DataSourceUtils.releaseConnection(connection, source);
			}
		}

	}

}
