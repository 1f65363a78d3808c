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
package dev.distributedlock.store.cassandra.autoconfigure;

import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.store.cassandra.CassandraLockStore;

import org.springframework.core.NestedExceptionUtils;

/**
 * Describes why Cassandra cannot be used.
 */
final class CassandraDiagnosis {

	private static final String OTHER_STORE = " To use another store, set 'distributed-lock.store'.";

	private static final String WAY_OUT = System.lineSeparator()
			+ "To start anyway, set 'distributed-lock.cassandra.fail-fast' to false: the store is reported as down, "
			+ "and locks work as soon as Cassandra does." + OTHER_STORE;

	private CassandraDiagnosis() {
	}

	static StoreStartupException unavailable(String target, String table, Throwable failure) {
		return new StoreStartupException(
				"Cannot use Cassandra as the store for distributed locks: " + target + "." + System.lineSeparator()
						+ "Tried a lightweight transaction: " + failure.getMessage(),
				check(table, CassandraLockStore.problem(failure)) + WAY_OUT, failure);
	}

	private static String check(String table, CassandraLockStore.Problem problem) {
		return switch (problem) {
			case NO_KEYSPACE -> "Set 'spring.cassandra.keyspace-name', or 'distributed-lock.cassandra.table' to "
					+ "<keyspace>.<table>, and create the keyspace with three replicas if it does not exist.";
			case NO_TABLE ->
				"Create the table with cqlsh, or set 'distributed-lock.cassandra.create-table' to true for "
						+ "the first startup:" + System.lineSeparator() + CassandraLockStore.schema(table) + ";";
			case OTHER_TABLE -> "Choose another name with 'distributed-lock.cassandra.table', or recreate the table:"
					+ System.lineSeparator() + CassandraLockStore.schema(table) + ";";
			case NO_PERMISSION ->
				"Check 'spring.cassandra.username' and 'spring.cassandra.password', and grant the user "
						+ "SELECT and MODIFY on the table '" + table + "'.";
			case UNFIT_SERVER -> "Change the cluster as described above.";
			case PASSING -> "Check that a majority of the replicas of the keyspace is running, and 'nodetool status'.";
		};
	}

	static StoreStartupException unreachable(Throwable failure) {
		boolean login = CassandraLockStore.problem(failure) == CassandraLockStore.Problem.NO_PERMISSION;
		return new StoreStartupException(
				"Cannot connect to Cassandra, the store for distributed locks: the application's CqlSession bean "
						+ "could not be created." + System.lineSeparator()
						+ NestedExceptionUtils.getMostSpecificCause(failure).getMessage(),
				(login ? "Check 'spring.cassandra.username' and 'spring.cassandra.password'."
						: "Check that Cassandra is running, that 'spring.cassandra.contact-points', "
								+ "'spring.cassandra.local-datacenter', 'spring.cassandra.keyspace-name' and "
								+ "'spring.cassandra.ssl' are correct, and that firewalls allow the traffic.")
						+ OTHER_STORE,
				failure);
	}

	static StoreStartupException unconfigured() {
		return new StoreStartupException(
				"The store for distributed locks is Cassandra ('distributed-lock.store' is 'cassandra'), but the "
						+ "application has no CqlSession bean.",
				"Add a dependency on 'org.springframework.boot:spring-boot-starter-cassandra' and set "
						+ "'spring.cassandra.*', or define a CqlSession bean." + OTHER_STORE,
				null);
	}

}
