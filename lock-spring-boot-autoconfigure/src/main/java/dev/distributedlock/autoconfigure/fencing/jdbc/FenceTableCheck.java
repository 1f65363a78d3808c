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
package dev.distributedlock.autoconfigure.fencing.jdbc;

import java.sql.SQLException;

import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.autoconfigure.store.TableChecks;
import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;
import dev.distributedlock.internal.jdbc.UniqueKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Checks the tables of fencing guards at startup, after all migrations have run. Every
 * application with a database has a guard, so only those that a bean uses are checked.
 */
final class FenceTableCheck implements SmartInitializingSingleton {

	private static final Logger logger = LoggerFactory.getLogger(FenceTableCheck.class);

	private final ConfigurableListableBeanFactory beans;

	private final TableChecks checks;

	FenceTableCheck(ConfigurableListableBeanFactory beans, TableChecks checks) {
		this.beans = beans;
		this.checks = checks;
	}

	@Override
	public void afterSingletonsInstantiated() {
		for (String name : this.beans.getBeanNamesForType(JdbcFencingGuard.class, false, false)) {
			if (this.beans.getDependentBeans(name).length > 0
					&& this.beans.getSingleton(name) instanceof JdbcFencingGuard guard) {
				this.checks.attempt(guard.dataSource(), "fencing", () -> check(guard));
			}
		}
	}

	private static void check(JdbcFencingGuard guard) {
		try {
			guard.verifyKey();
		}
		catch (SQLException | RuntimeException ex) {
			if (ex instanceof SQLException failure && UniqueKey.UNFIT_TABLE.equals(failure.getSQLState())) {
				throw new StoreStartupException("The fencing guard cannot reject stale holders. " + ex.getMessage(),
						"Repair the table; see " + UniqueKey.GUIDE, ex);
			}
			// The guard repeats the check when it is first used.
			logger.info("Could not verify the table of the fencing guard: {}", ex.getMessage());
		}
	}

}
