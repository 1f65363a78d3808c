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

import dev.distributedlock.LockKey;
import dev.distributedlock.interceptor.call.TransactionLocking;
import dev.distributedlock.store.jdbc.TransactionLocks;

import org.springframework.jdbc.datasource.DataSourceUtils;

/**
 * Acquires locks through the connection of the current thread's transaction.
 */
final class JdbcTransactionLocking implements TransactionLocking {

	private final TransactionDatabase database;

	private final String table;

	/**
	 * Creates an instance.
	 * @param table the table, for databases that need one
	 */
	JdbcTransactionLocking(TransactionDatabase database, String table) {
		this.database = database;
		this.table = table;
	}

	/**
	 * Checks the database that the data source leads to at startup.
	 * @param create whether a missing table is created
	 */
	void checkDefaultDatabase(boolean create) {
		try (Connection connection = this.database.dataSource().getConnection()) {
			this.database.check(connection, this.table, (same) -> TransactionLocks.of(same, this.table, create));
			if (!connection.getAutoCommit()) {
				connection.rollback();
			}
		}
		catch (SQLException ex) {
			throw JdbcDiagnosis.noTransactionLocks(ex);
		}
	}

	@Override
	public boolean lock(Collection<LockKey> keys, Duration wait) throws InterruptedException {
		Connection connection = DataSourceUtils.getConnection(this.database.dataSource());
		try {
			this.database.requireTransaction(connection, "A lock with inTransaction = true");
			TransactionLocks locks = TransactionLocks.unchecked(connection, this.table);
			boolean acquired = locks.lock(connection, keys, wait);
			this.database.checkBeforeCommit(connection, this.table, locks::checkTable);
			return acquired;
		}
		catch (SQLException ex) {
			throw TransactionLocks.exception(ex);
		}
		finally {
			DataSourceUtils.releaseConnection(connection, this.database.dataSource());
		}
	}

}
