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
package dev.distributedlock.store.cassandra;

import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Options for a {@link CassandraLockStore}.
 *
 * @param table the table name, qualified as {@code keyspace.table} if the table is not in
 * the session's keyspace
 * @param localDatacenter whether to use a quorum in the session's data center instead of
 * a quorum across all data centers. If enabled, there is no mutual exclusion with
 * instances in other data centers. Must be the same for all instances
 * @param commandTimeout how long to wait for a response; must be longer than the
 * server-side timeouts
 */
public record CassandraLockStoreOptions(String table, boolean localDatacenter, Duration commandTimeout) {

	/** The default table. */
	public static final String DEFAULT_TABLE = "distributed_lock";

	private static final Pattern TABLE = Pattern.compile("((\\w+|\"\\w+\")\\.)?\\w+");

	public CassandraLockStoreOptions {
		if (!TABLE.matcher(table).matches()) {
			throw new IllegalArgumentException(
					"'table' must consist of letters, digits and '_', optionally after a keyspace and '.', but was "
							+ "'" + table + "'");
		}
		if (commandTimeout.isNegative() || commandTimeout.isZero()) {
			throw new IllegalArgumentException("'commandTimeout' must be positive but was " + commandTimeout);
		}
	}

	/**
	 * Returns the default options: the table {@value #DEFAULT_TABLE} in the session's
	 * keyspace, a quorum across all data centers, and a command timeout of 5 seconds.
	 * @return the options
	 */
	public static CassandraLockStoreOptions defaults() {
		return new CassandraLockStoreOptions(DEFAULT_TABLE, false, Duration.ofSeconds(5));
	}

	/**
	 * Returns a copy with the given table.
	 * @param table the table, optionally with its keyspace
	 * @return the options
	 */
	public CassandraLockStoreOptions withTable(String table) {
		return new CassandraLockStoreOptions(table, this.localDatacenter, this.commandTimeout);
	}

	/**
	 * Returns a copy with the given quorum scope.
	 * @param localDatacenter whether to use a quorum in the session's data center
	 * @return the options
	 */
	public CassandraLockStoreOptions withLocalDatacenter(boolean localDatacenter) {
		return new CassandraLockStoreOptions(this.table, localDatacenter, this.commandTimeout);
	}

	/**
	 * Returns a copy with the given command timeout.
	 * @param commandTimeout how long to wait for a response
	 * @return the options
	 */
	public CassandraLockStoreOptions withCommandTimeout(Duration commandTimeout) {
		return new CassandraLockStoreOptions(this.table, this.localDatacenter, commandTimeout);
	}

}
