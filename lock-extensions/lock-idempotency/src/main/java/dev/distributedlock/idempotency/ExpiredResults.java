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
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;

import javax.sql.DataSource;

import dev.distributedlock.store.jdbc.autoconfigure.ApplicationDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Deletes expired results: in the default table on a schedule, and in that of a tenant
 * after some of its calls. Thread-safe.
 */
/*-
 * Only the connection of a call is known to lead to its tenant. A transaction through the call's
 * manager would too, but it either needs a second connection, or shares an open session, which it
 * would flush, and clear after a failure.
 */
final class ExpiredResults {

	private static final Logger logger = LoggerFactory.getLogger(ExpiredResults.class);

	/** Smaller than the batch size, so that more rows are deleted than added. */
	private static final int CALLS_PER_PURGE = 20;

	private final ResultTable results;

	private final DataSource dataSource;

	private final boolean hasDefault;

	private final boolean routed;

	/**
	 * Creates an instance.
	 * @param hasDefault whether a thread without a tenant has a table
	 */
	ExpiredResults(ResultTable results, DataSource dataSource, boolean hasDefault) {
		this.results = results;
		this.dataSource = dataSource;
		this.hasDefault = hasDefault;
		this.routed = !hasDefault || ApplicationDataSource.isRouting(dataSource);
	}

	/**
	 * Cleans the default table, if there is one.
	 * @param retention the shortest retention of the results that instances may add
	 */
	void deleteIfDue(Duration retention, BooleanSupplier running) {
		try {
			if (this.hasDefault) {
				this.results.purgeIfDue(retention, running);
			}
		}
		catch (RuntimeException ex) {
			if (running.getAsBoolean()) {
				logger.warn(
						"Expired results could not be deleted from the table '{}'. The next attempt is within an hour",
						this.results.name(), ex);
			}
		}
	}

	/**
	 * Occasionally deletes a batch once the current transaction has committed, if it may
	 * use another table than the default one.
	 */
	void deleteSomeAfterCommit(boolean hasTenant) {
		// Random, because a counter could always hit the same tenant.
		if ((this.routed || hasTenant) && TransactionSynchronizationManager.isSynchronizationActive()
				&& ThreadLocalRandom.current().nextInt(CALLS_PER_PURGE) == 0) {
			TransactionSynchronizationManager.registerSynchronization(new Purge());
		}
	}

	private void deleteBatch() {
		Connection connection = DataSourceUtils.getConnection(this.dataSource);
		try {
			new ResultTable(this.results.name(),
					new SingleConnectionDataSource(connection, /* suppressClose= */ true))
				.purgeBatch();
		}
		finally {
			DataSourceUtils.releaseConnection(connection, this.dataSource);
		}
	}

	private final class Purge implements TransactionSynchronization {

		/** Before other callbacks, whose writes it would commit or roll back. */
		@Override
		public int getOrder() {
			return Ordered.HIGHEST_PRECEDENCE;
		}

		@Override
		public void afterCommit() {
			try {
				deleteBatch();
			}
			// The call has been committed, and must not appear to have failed.
			catch (RuntimeException ex) {
				logger.warn("Expired results of idempotent calls could not be deleted. A later call will retry", ex);
			}
		}

	}

}
