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
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.store.jdbc.ServerChecks;
import dev.distributedlock.store.jdbc.TransactionLocks;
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

	/** A statement ignores interrupts, and must not run into the socket timeout. */
	private static final Duration SLICE = Duration.ofSeconds(1);

	private final TransactionDatabase database;

	private final ResultTable results;

	RowClaims(TransactionDatabase database, ResultTable results) {
		this.database = database;
		this.results = results;
	}

	/** Claims the row of a call. */
	Claim claim(String id, IdempotentMethod method, TransactionStatus transaction, Scope scope, Wait wait)
			throws InterruptedException {
		ConnectionHolder holder = holderOf(transaction);
		Connection connection = DataSourceUtils.getConnection(this.database.dataSource());
		boolean intact = false;
		try {
			this.database.requireTransaction(connection, "An @Idempotent method");
			// JTA does not allow savepoints.
			boolean repeats = holder != null
					&& (scope != Scope.JOINED || exceedsSocketTimeout(connection, wait.next()));
			Claim claim = repeats ? claimInSlices(connection, id, method, scope, wait)
					: this.results.claim(connection, id, method, wait.next());
			intact = claim.isSettled() || (repeats && claim == Claim.Outcome.BUSY);
			if (claim.isSettled()) {
				// Not before the claim, whose wait would age the snapshot, nor after the
				// method, whose result could not be rolled back.
				this.database.check(connection, this.results.name(), this.results::checkLocking);
			}
			return claim;
		}
		catch (SQLException ex) {
			intact = false;
			throw failure(method, ex);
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

	/** Makes short attempts, and returns to a savepoint after each one that fails. */
	private Claim claimInSlices(Connection connection, String id, IdempotentMethod method, Scope scope, Wait wait)
			throws SQLException, InterruptedException {
		Savepoint start = connection.setSavepoint();
		for (long retries = 0;; retries++) {
			Duration slice = Collections.min(List.of(wait.next(), SLICE));
			// Zero only after a timeout behind another call of this instance. Such
			// duplicates are not limited in number, and must not fill the pool.
			Claim claim = (slice.isZero() && this.results.isKnownToBeLocked(connection, id, start)) ? Claim.Outcome.BUSY
					: this.results.claim(connection, id, method, slice);
			if (claim == Claim.Outcome.CONFLICT || (claim == Claim.Outcome.BUSY && !rollBack(connection, start))) {
				return Claim.Outcome.CONFLICT;
			}
			if (claim.isSettled() || wait.left().get().isZero()) {
				// Otherwise, each call of a batch would be nested in the previous one.
				if (scope != Scope.OWN && ResultDialect.of(connection) != ResultDialect.STANDARD) {
					connection.releaseSavepoint(start);
				}
				return claim;
			}
			TransactionLocks.backOff(retries, wait.left().get());
		}
	}

	private static boolean exceedsSocketTimeout(Connection connection, Duration wait) throws SQLException {
		try {
			int timeout = connection.getNetworkTimeout();
			return timeout > 0 && wait.compareTo(Duration.ofMillis(timeout / 2)) > 0;
		}
		catch (SQLFeatureNotSupportedException ex) {
			return false;
		}
	}

	private LockStoreException failure(IdempotentMethod method, SQLException cause) {
		String nextStep = ServerChecks.isReadOnly(cause)
				? "run it in a read-write transaction on the primary (remove readOnly = true from its @Transactional, "
						+ "or from that of its caller)"
				: "check that this database is available, and has the table that " + Guides.URL
						+ "guides/idempotency.md#2-create-the-table shows";
		return LockStoreException.nonRetryable(
				"The call to '" + method.name() + "' did not run, because its key could not be written to the table '"
						+ this.results.name() + "': " + cause.getMessage() + ". Next step: " + nextStep,
				cause);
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

	/**
	 * How long a claim waits.
	 *
	 * @param left returns the remaining wait time of the call
	 * @param min how long a statement may wait in any case
	 */
	record Wait(Supplier<Duration> left, Duration min) {

		Duration next() {
			return Collections.max(List.of(this.left.get(), this.min));
		}

	}

	/** What is known about the transaction of a claim. */
	enum Scope {

		/** The call has begun it. */
		OWN,

		/**
		 * It belongs to a caller, and must survive a timeout, because it commits although
		 * the key is busy.
		 */
		PRESERVED,

		/**
		 * It belongs to a caller that may claim many rows, and a savepoint for each would
		 * slow down PostgreSQL.
		 */
		JOINED

	}

}
