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

import java.util.Collection;

import javax.sql.DataSource;

import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.store.jdbc.JdbcLockStore;
import dev.distributedlock.store.jdbc.TransactionLocks;

import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.util.StringUtils;

/**
 * Describes why the database cannot be used.
 */
final class JdbcDiagnosis {

	private static final String WAY_OUT = StoreStartupException.wayOut("the database", "jdbc");

	private static final String ONE_PRIMARY = "Set 'distributed-lock.jdbc.url', '.username' and '.password' to one "
			+ "primary database, or set 'distributed-lock.jdbc.data-source' to the name of a DataSource bean that "
			+ "connects to one directly.";

	private static final String TRANSACTION_TABLE = "Create or correct the table '" + TransactionLocks.DEFAULT_TABLE
			+ "' as " + Guides.URL
			+ "reference/transactions.md#the-slot-table shows. If it is missing, you can also set "
			+ "'distributed-lock.jdbc.initialize-schema' to 'always': the application then creates it at startup. "
			+ "If it is in another schema, set 'distributed-lock.jdbc.schema'. "
			+ "If the database rejects the statement, use a later version (MariaDB has such locks from 10.6 on), or "
			+ "remove inTransaction = true from @DistributedLock.";

	private JdbcDiagnosis() {
	}

	static StoreStartupException unavailable(LockDataSource connections, Throwable failure) {
		String nextStep = JdbcLockStore.nextStep(failure);
		String reason = String.valueOf(failure.getMessage()).replace(" Next step: " + nextStep, "");
		return new StoreStartupException(
				"Cannot use the database as the store for distributed locks: " + connections.description() + "."
						+ System.lineSeparator() + reason,
				StringUtils.capitalize(nextStep) + "." + otherDataSource(connections, failure) + WAY_OUT, failure);
	}

	/** The store cannot be created without its dialect, whatever 'fail-fast' says. */
	static StoreStartupException undetected(LockDataSource connections, Throwable failure) {
		StoreStartupException unavailable = unavailable(connections, failure);
		return new StoreStartupException(String.valueOf(unavailable.getMessage()),
				unavailable.action() + System.lineSeparator()
						+ "If the JDBC URL is hidden or does not name the database product, starting without the "
						+ "database also requires 'distributed-lock.jdbc.dialect'.",
				failure);
	}

	private static String otherDataSource(LockDataSource connections, Throwable failure) {
		DataSource application = connections.application();
		if (application == null) {
			return "";
		}
		// A data source without a URL may route as well.
		if (ApplicationDataSource.isRouting(application) || connections.url() == null) {
			return " With a routing data source, the store uses the database that is selected without a tenant or "
					+ "transaction. To use another one, set 'distributed-lock.jdbc.data-source' to the name of a "
					+ "DataSource bean that always leads to the same primary, or set 'distributed-lock.jdbc.url'.";
		}
		boolean mayLackSettings = !connections.source().equals(application) && StoreProbe.isPermanent(failure);
		return mayLackSettings ? " If the application's data source has settings that the store's own connections "
				+ "lack, set 'distributed-lock.jdbc.connections' to 'application'." : "";
	}

	static StoreStartupException elsewhere(String table, String locks, String application) {
		return new StoreStartupException(
				"Locks would not be stored with the application's data: the lock store uses the table '" + table
						+ "' in " + locks + ", but the application's data source leads to " + application
						+ ", and does not see its rows.",
				"Set 'distributed-lock.jdbc.connections' to 'application', so that locks use the application's connections. "
						+ "To choose the location yourself, set 'distributed-lock.jdbc.schema' for a schema "
						+ "of the same database, or 'distributed-lock.jdbc.url' for another database.",
				null);
	}

	static StoreStartupException alternating(String one, String other) {
		return new StoreStartupException("Locks would not exclude each other: the application's data source alternates "
				+ "between " + one + " and " + other + ".", ONE_PRIMARY, null);
	}

	static StoreStartupException sharded() {
		return new StoreStartupException("The application's data source is ShardingSphere-JDBC, which rejects some "
				+ "statements of the lock store, and may send its queries to a replica.", ONE_PRIMARY, null);
	}

	static StoreStartupException severalDataSources(NoUniqueBeanDefinitionException failure) {
		StoreStartupException ambiguous = StoreStartupException.ambiguous(failure);
		return new StoreStartupException(String.valueOf(ambiguous.getMessage()),
				"Set 'distributed-lock.jdbc.data-source' to the name of the right one. Or: " + ambiguous.action(),
				failure);
	}

	static StoreStartupException unknownDataSource(String name, Collection<String> names) {
		return new StoreStartupException(
				"'distributed-lock.jdbc.data-source' is '" + name + "', but no DataSource bean has that name. "
						+ "Available: " + names + ".",
				"Correct the name, or remove the property if there is only one DataSource bean.", null);
	}

	static StoreStartupException unsupportedInTransactions(Throwable failure) {
		return new StoreStartupException(
				"@Idempotent and locks with inTransaction = true cannot use the application's database: "
						+ failure.getMessage(),
				"Remove inTransaction = true to use a lock in the store, and replace @Idempotent with a unique key. If such "
						+ "methods only write to one supported database, you can also give it a DataSource bean and a transaction manager "
						+ "of its own, and name them in 'distributed-lock.jdbc.data-source' and in @Transactional.",
				failure);
	}

	static StoreStartupException noTransactionLocks(Throwable failure) {
		String description = "Locks with inTransaction = true cannot be taken in the application's database: "
				+ failure.getMessage();
		return new StoreStartupException(description, TRANSACTION_TABLE, failure);
	}

	static StoreStartupException notAJdbcUrl() {
		return new StoreStartupException(
				"'distributed-lock.jdbc.url' does not begin with 'jdbc:'. It is not shown, as it may contain a password.",
				"Set it to a JDBC URL such as 'jdbc:postgresql://db/shop', also if the application uses R2DBC.", null);
	}

	static StoreStartupException credentialsWithoutUrl() {
		return new StoreStartupException(
				"'distributed-lock.jdbc.username' or '.password' is set, but 'distributed-lock.jdbc.url' is not.",
				"Set 'distributed-lock.jdbc.url' as well, or remove them to use the application's data source.", null);
	}

	static StoreStartupException unconfigured() {
		return new StoreStartupException(
				"The store for distributed locks is a relational database ('distributed-lock.store' is 'jdbc'), "
						+ "but the application has no DataSource bean.",
				"Set 'distributed-lock.jdbc.url', '.username' and '.password', and add the JDBC driver of the database. "
						+ "This is required for applications that use R2DBC, in which Spring Boot ignores "
						+ "'spring.datasource.*'. Otherwise, add a dependency on "
						+ "'org.springframework.boot:spring-boot-starter-jdbc' and set 'spring.datasource.*', or define a "
						+ "DataSource bean, or set 'distributed-lock.store' to another store.",
				null);
	}

}
