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
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.distributedlock.internal.Guides;
import dev.distributedlock.internal.Safeguard;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Warns, once per method, that reads under a transaction-scoped lock may return data from
 * before the lock, because the transaction has an older snapshot or a cache.
 */
final class StaleReadNotice {

	private static final Logger logger = LoggerFactory.getLogger(StaleReadNotice.class);

	private final Safeguard inspection = new Safeguard(
			"Stale reads under transaction-scoped locks may not be reported");

	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	private final Set<List<?>> asked = ConcurrentHashMap.newKeySet();

	/**
	 * Reports a call that has acquired a new lock.
	 * @param joined whether the transaction began before the call
	 */
	void report(String call, boolean joined) {
		for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
			String cause = this.reported.contains(call) ? null : cause(call, resource, joined);
			if (cause != null && this.reported.add(call)) {
				logger.warn("{} takes a transaction-scoped lock, but reads under the lock may return older data: {}. "
						+ "Reported once for each method; see " + Guides.URL
						+ "reference/transactions.md#transaction-scoped-locks", call, cause);
			}
		}
	}

	private @Nullable String cause(String call, Object resource, boolean joined) {
		try {
			// Bound by the first statement of a mapper in the transaction.
			if (resource.getClass().getName().equals("org.mybatis.spring.SqlSessionHolder")) {
				Object scope = new DirectFieldAccessor(resource)
					.getPropertyValue("sqlSession.configuration.localCacheScope");
				return String.valueOf(scope).equals("SESSION") ? "MyBatis answers repeated queries from its session "
						+ "cache. Set mybatis.configuration.local-cache-scope=statement, or acquire the lock before "
						+ "the first query" : null;
			}
			// Only once, because most drivers ask the database for the level.
			Integer declared = TransactionSynchronizationManager.getCurrentTransactionIsolationLevel();
			if (!(resource instanceof ConnectionHolder holder) || !this.asked.add(Arrays.asList(call, joined, declared))
					|| holder.getConnection().getTransactionIsolation() <= Connection.TRANSACTION_READ_COMMITTED) {
				return null;
			}
			if (holder.getConnection().getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
				return "at this isolation level, PostgreSQL takes its snapshot before the lock is granted. Use READ_COMMITTED";
			}
			return joined ? "its transaction began earlier, and sees the data as of its first query. Use "
					+ "READ_COMMITTED, or acquire the lock in the method that begins the transaction" : null;
		}
		// A warning must not fail the call.
		catch (SQLException | RuntimeException | LinkageError ex) {
			this.inspection.failed(ex);
			return null;
		}
	}

}
