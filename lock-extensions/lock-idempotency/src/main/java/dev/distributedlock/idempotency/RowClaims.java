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

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.function.Supplier;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.store.jdbc.ServerChecks;
import dev.distributedlock.store.jdbc.autoconfigure.TransactionDatabase;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Claims rows in the current thread's transaction, and makes sure that a transaction
 * which a failed claim may have damaged does not commit. Thread-safe.
 */
final class RowClaims {

	private final TransactionDatabase database;

	private final ResultTable results;

	RowClaims(TransactionDatabase database, ResultTable results) {
		this.database = database;
		this.results = results;
	}

	/**
	 * Claims the row of a call.
	 * @param wait returns how long the next statement may wait
	 */
	Claim claim(String id, IdempotentMethod method, TransactionStatus transaction, Scope scope, Supplier<Duration> wait)
			throws InterruptedException {
		ConnectionHolder holder = holderOf(transaction);
		Connection connection = DataSourceUtils.getConnection(this.database.dataSource());
		boolean intact = false;
		try {
			this.database.requireTransaction(connection, "An @Idempotent method");
			// JTA does not allow savepoints.
			Savepoint start = (holder != null && scope == Scope.CONTINUED_IF_BUSY) ? connection.setSavepoint() : null;
			Claim claim = this.results.claim(connection, id, method, wait, holder != null && scope == Scope.EMPTY);
			intact = claim != Claim.Outcome.BUSY || (start != null && rollBack(connection, start));
			if (intact && start != null && ResultDialect.of(connection) != ResultDialect.STANDARD) {
				connection.releaseSavepoint(start);
			}
			if (claim != Claim.Outcome.BUSY) {
				// Not before the claim, which must be the first statement, nor after the
				// method, whose result could not be rolled back.
				this.database.check(connection, this.results.name(), this.results::checkEngine);
			}
			return claim;
		}
		catch (SQLException ex) {
			intact = false;
			String nextStep = ServerChecks.isReadOnly(ex)
					? "run it in a read-write transaction on the primary (remove readOnly = true from its @Transactional, or from that of its caller)"
					: "check that this database is available, and has the table that " + Guides.URL
							+ "idempotency.md shows";
			throw LockStoreException.nonRetryable("The call to '" + method.name()
					+ "' did not run, because its key could not be " + "written to the table '" + this.results.name()
					+ "': " + ex.getMessage() + ". Next step: " + nextStep, ex);
		}
		finally {
			if (!intact) {
				transaction.setRollbackOnly();
				// Spring resets this if the savepoint of the nested transaction still
				// exists.
				if (holder != null && transaction.hasSavepoint()) {
					holder.setRollbackOnly();
				}
			}
			DataSourceUtils.releaseConnection(connection, this.database.dataSource());
		}
	}

	/**
	 * Returns the connection of a local transaction, and rejects one on another data
	 * source, which would commit without the result.
	 */
	private @Nullable ConnectionHolder holderOf(TransactionStatus transaction) {
		if (!(transaction instanceof DefaultTransactionStatus status && status.hasTransaction()
				&& status.getTransaction() instanceof JdbcTransactionObjectSupport local)) {
			return null;
		}
		Object bound = TransactionSynchronizationManager.getResource(this.database.dataSource());
		if (!local.hasConnectionHolder() || local.getConnectionHolder() != bound) {
			throw new IllegalTransactionStateException("The transaction of an idempotent method uses a different "
					+ "data source than its stored results: set 'distributed-lock.jdbc.data-source' to that data "
					+ "source, or name another transaction manager in @Transactional");
		}
		return local.getConnectionHolder();
	}

	/** Returns {@code false} if the database has rolled back the whole transaction. */
	private static boolean rollBack(Connection connection, Savepoint savepoint) {
		try {
			connection.rollback(savepoint);
			return true;
		}
		catch (SQLException ex) {
			return false;
		}
	}

	/** What is known about the transaction of a claim. */
	enum Scope {

		/** It has not run a statement, and is rolled back if the key is busy. */
		EMPTY,

		/** It is rolled back if the key is busy. */
		ROLLED_BACK_IF_BUSY,

		/**
		 * It may commit although the key is busy. Only this needs a savepoint, many of
		 * which slow down PostgreSQL.
		 */
		CONTINUED_IF_BUSY

	}

}
