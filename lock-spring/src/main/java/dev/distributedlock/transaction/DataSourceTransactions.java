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
package dev.distributedlock.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import javax.sql.DataSource;

import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * Recognizes connections that take part in a transaction of their data source.
 */
public final class DataSourceTransactions {

	/*-
	 * In a transaction of another data source, Spring also keeps one connection for all
	 * calls, but returns it to the pool before that transaction commits. If the pool has
	 * auto-commit off, only the connection holder shows the difference. With JTA,
	 * the holder shows no transaction either, but the pool has auto-commit on.
	 */

	private static final long TIMEOUT_SECONDS = 30;

	private final DataSource dataSource;

	private final BooleanSupplier autoCommit;

	private final Manager manager;

	/**
	 * Creates an instance that opens a connection if it must know whether connections are
	 * in auto-commit mode outside of transactions.
	 * @param dataSource the data source
	 */
	public DataSourceTransactions(DataSource dataSource) {
		this(dataSource, SingletonSupplier.of(() -> isAutoCommit(dataSource))::obtain);
	}

	/**
	 * Creates an instance.
	 * @param dataSource the data source
	 * @param autoCommit whether its connections are in auto-commit mode outside of
	 * transactions
	 */
	public DataSourceTransactions(DataSource dataSource, BooleanSupplier autoCommit) {
		this.dataSource = dataSource;
		this.autoCommit = autoCommit;
		this.manager = new Manager(dataSource);
	}

	/**
	 * Runs on another thread, because JTA enlists every connection of the current thread
	 * in its transaction.
	 */
	private static boolean isAutoCommit(DataSource dataSource) {
		ConnectionCallback<Boolean> check = Connection::getAutoCommit;
		return CompletableFuture
			.supplyAsync(() -> Boolean.TRUE.equals(new JdbcTemplate(dataSource).execute(check)),
					(task) -> new Thread(task, "distributed-lock-auto-commit").start())
			.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
			.join();
	}

	/**
	 * Returns whether a connection takes part in a transaction of the data source.
	 * @param connection the connection that Spring supplies to the current thread
	 * @return whether writes through the connection are committed or rolled back with the
	 * transaction
	 * @throws SQLException if the connection failed
	 */
	public boolean include(Connection connection) throws SQLException {
		if (connection.getAutoCommit() && TransactionSynchronizationManager.isActualTransactionActive()) {
			// Atomikos enlists a connection when its first statement is created.
			connection.createStatement().close();
		}
		return !connection.getAutoCommit() && DataSourceUtils
			.isConnectionTransactional(DataSourceUtils.getTargetConnection(connection), this.dataSource)
				&& (this.manager.isActive() || this.autoCommit.getAsBoolean());
	}

	/** Detects the transactions that Spring has begun on a data source. */
	private static final class Manager extends DataSourceTransactionManager {

		private static final long serialVersionUID = 1L;

		Manager(DataSource dataSource) {
			super(dataSource);
		}

		boolean isActive() {
			Object resource = TransactionSynchronizationManager.getResource(obtainDataSource());
			// Only JPA binds connections that are not marked as synchronized.
			boolean ofJpa = resource instanceof ConnectionHolder holder && !holder.isSynchronizedWithTransaction();
			return ofJpa || isExistingTransaction(doGetTransaction());
		}

	}

}
