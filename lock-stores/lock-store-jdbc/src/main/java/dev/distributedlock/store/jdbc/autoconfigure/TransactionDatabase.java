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
import java.sql.SQLFeatureNotSupportedException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.sql.DataSource;

import dev.distributedlock.autoconfigure.store.StartupDatabase;
import dev.distributedlock.autoconfigure.store.TableChecks;
import dev.distributedlock.store.jdbc.ServerChecks;
import dev.distributedlock.store.jdbc.TransactionLocks;
import dev.distributedlock.transaction.DataSourceTransactions;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * The database of the application's transactions, which holds transaction-scoped locks
 * and the results of idempotent calls. Thread-safe.
 */
public final class TransactionDatabase {

	private static final String SHARDING = "org.apache.shardingsphere.driver.jdbc.core.connection.ShardingSphereConnection";

	private static final String FEATURE = "@Idempotent or locks with inTransaction = true";

	private final DataSource dataSource;

	private final TableChecks checks;

	private final StartupDatabase atStartup;

	private final DataSourceTransactions transactions;

	private final @Nullable Class<?> sharding = ClassUtils.isPresent(SHARDING, null)
			? ClassUtils.resolveClassName(SHARDING, null) : null;

	private final Set<Location> inspected = ConcurrentHashMap.newKeySet();

	private final Set<Table> checked = ConcurrentHashMap.newKeySet();

	/**
	 * Checks the database that a data source leads to at startup, if there is one.
	 * @param dataSource the data source, as transaction managers know it
	 */
	TransactionDatabase(DataSource dataSource, TableChecks checks) {
		this.dataSource = dataSource;
		this.checks = checks;
		AtomicBoolean autoCommit = new AtomicBoolean();
		this.atStartup = checks.require(dataSource, FEATURE, () -> autoCommit.set(inspectDefault()));
		this.transactions = switch (this.atStartup) {
			case AVAILABLE, NONE -> new DataSourceTransactions(dataSource, autoCommit::get);
			case PENDING, UNAVAILABLE -> new DataSourceTransactions(dataSource);
		};
	}

	/** Returns whether connections are in auto-commit mode outside of transactions. */
	private boolean inspectDefault() {
		try (Connection connection = this.dataSource.getConnection()) {
			inspect(connection);
			ServerChecks.warnOfSilence(connection);
			if (!connection.getAutoCommit()) {
				connection.rollback();
			}
			return connection.getAutoCommit();
		}
		catch (SQLException ex) {
			throw JdbcDiagnosis.unsupportedInTransactions(ex);
		}
	}

	private void inspect(Connection connection) throws SQLException {
		// Its metadata has the URL and the product of a shard.
		if (this.sharding != null && connection.isWrapperFor(this.sharding)) {
			throw new SQLFeatureNotSupportedException("The data source is ShardingSphere-JDBC, which may send "
					+ "a lock to any shard, and commits each shard separately", "0A000");
		}
		ServerChecks.supportedDialect(connection);
		if (this.inspected.add(Location.of(connection))) {
			ServerChecks.warnOfGalera(connection);
		}
	}

	/**
	 * Returns the data source.
	 * @return the data source, as transaction managers know it
	 */
	public DataSource dataSource() {
		return this.dataSource;
	}

	/**
	 * Returns what the data source led to at startup.
	 * @return whether there is a default database
	 */
	public StartupDatabase atStartup() {
		return this.atStartup;
	}

	/**
	 * Creates and checks tables at startup, unless the database is known to be
	 * unavailable, or there is none.
	 * @param tables creates and checks the tables, on any thread
	 */
	public void prepare(Runnable tables) {
		if (this.atStartup == StartupDatabase.AVAILABLE || this.atStartup == StartupDatabase.PENDING) {
			this.checks.require(this.dataSource, FEATURE, tables);
		}
	}

	/**
	 * Checks that a connection can hold locks until the current transaction ends.
	 * @param connection the connection that Spring supplies to the current thread
	 * @param user what needs the transaction, for the message
	 * @throws SQLException if the database is not supported, or the connection failed
	 */
	public void requireTransaction(Connection connection, String user) throws SQLException {
		if (!this.transactions.include(connection)) {
			throw new IllegalTransactionStateException(
					user + " needs a transaction on its data source, and none is active: add "
							+ "@Transactional to the method, or set 'distributed-lock.jdbc.data-source' to the data "
							+ "source of its transaction");
		}
		inspect(connection);
	}

	/**
	 * Checks a table now, unless it has passed in this database before.
	 * @param connection a connection to the database
	 * @param table the name of the table
	 * @param check the check
	 * @throws SQLException if the table is invalid
	 */
	public void check(Connection connection, String table, TableCheck check) throws SQLException {
		Table located = new Table(Location.of(connection), table);
		if (!this.checked.contains(located)) {
			check.run(connection);
			this.checked.add(located);
		}
	}

	/**
	 * Checks a table in a database that a routing data source did not lead to at startup,
	 * and rolls the current transaction back if it is invalid. The check runs last: in
	 * MySQL, a query would establish the snapshot before the transaction has all of its
	 * locks.
	 * @param connection the connection of the transaction
	 * @param table the name of the table
	 * @param check the check
	 * @throws SQLException if the connection failed
	 */
	void checkBeforeCommit(Connection connection, String table, TableCheck check) throws SQLException {
		if (TransactionSynchronizationManager.isSynchronizationActive()
				&& !this.checked.contains(new Table(Location.of(connection), table))) {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void beforeCommit(boolean readOnly) {
					checkInTransaction(table, check);
				}

			});
		}
	}

	private void checkInTransaction(String table, TableCheck check) {
		Connection connection = DataSourceUtils.getConnection(this.dataSource);
		try {
			check(connection, table, check);
		}
		catch (SQLException ex) {
			throw TransactionLocks.exception(ex);
		}
		finally {
			DataSourceUtils.releaseConnection(connection, this.dataSource);
		}
	}

	/** Checks that a table can hold locks. */
	@FunctionalInterface
	public interface TableCheck {

		/**
		 * Runs the check.
		 * @param connection a connection to the database
		 * @throws SQLException if the table is invalid
		 */
		void run(Connection connection) throws SQLException;

	}

	private record Table(Location location, String name) {
	}

	private record Location(@Nullable String url, @Nullable String catalog) {

		static Location of(Connection connection) throws SQLException {
			return new Location(connection.getMetaData().getURL(), connection.getCatalog());
		}

	}

}
