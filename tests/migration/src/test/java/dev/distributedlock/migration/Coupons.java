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
package dev.distributedlock.migration;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Counts issued coupons with a read and a write, so that two holders lose an update.
 */
class Coupons {

	/**
	 * What the current thread does after it has read, and before others see its write.
	 */
	static final ThreadLocal<Runnable> BEFORE_COMMIT = ThreadLocal.withInitial(() -> () -> {
	});

	/** What the current thread does after it has read. */
	static final ThreadLocal<Runnable> AFTER_READ = ThreadLocal.withInitial(() -> () -> {
	});

	private final JdbcClient jdbc;

	Coupons(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	void issue(long id) {
		int issued = issued(id);
		AFTER_READ.get().run();
		if (TransactionSynchronizationManager.isActualTransactionActive()) {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void beforeCommit(boolean readOnly) {
					BEFORE_COMMIT.get().run();
				}

			});
		}
		else {
			BEFORE_COMMIT.get().run();
		}
		this.jdbc.sql("insert into coupon values (?, ?) on conflict (id) do update set issued = excluded.issued")
			.params(id, issued + 1)
			.update();
	}

	int issued(long id) {
		return this.jdbc.sql("select issued from coupon where id = ?")
			.param(id)
			.query(Integer.class)
			.optional()
			.orElse(0);
	}

}
