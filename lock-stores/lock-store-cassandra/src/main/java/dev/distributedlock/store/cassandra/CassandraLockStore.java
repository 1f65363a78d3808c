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

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.record.RecordLockStore;

/**
 * A lock store backed by Cassandra. See the package documentation for the data it writes
 * and for its guarantees and limitations.
 * <p>
 * Closing the store does not close the session. Thread-safe.
 */
public final class CassandraLockStore extends RecordLockStore {

	/** The name of this store type. */
	public static final String NAME = "cassandra";

	/** The driver also waits until all servers agree on the schema. */
	private static final Duration SCHEMA_TIMEOUT = Duration.ofMinutes(1);

	private final CqlSession session;

	private final CassandraLockStoreOptions options;

	/**
	 * Creates a store with default options. Does not send any statements.
	 * @param session the session to use
	 */
	public CassandraLockStore(CqlSession session) {
		this(session, CassandraLockStoreOptions.defaults());
	}

	/**
	 * Creates a store. Does not send any statements.
	 * @param session the session to use
	 * @param options the options
	 */
	public CassandraLockStore(CqlSession session, CassandraLockStoreOptions options) {
		super(NAME, new CassandraRecords(session, qualified(session, options)),
				StoreTraits.builder().commandTimeout(options.commandTimeout()),
				/* tokenOffset= */ 0);
		this.session = session;
		this.options = qualified(session, options);
	}

	/** The application may change the keyspace of its session. */
	private static CassandraLockStoreOptions qualified(CqlSession session, CassandraLockStoreOptions options) {
		return (options.table().indexOf('.') >= 0) ? options
				: session.getKeyspace()
					.map((keyspace) -> options.withTable(keyspace.asCql(/* pretty= */ true) + '.' + options.table()))
					.orElse(options);
	}

	/**
	 * Creates the table if it does not exist. This is a blocking call. It must not run on
	 * two instances at the same time, because Cassandra does not support concurrent table
	 * creation.
	 * @throws LockStoreException if the table cannot be created
	 */
	public void createTable() {
		try {
			this.session.execute(SimpleStatement.newInstance(schema(this.options.table())).setTimeout(SCHEMA_TIMEOUT));
		}
		catch (RuntimeException ex) {
			throw CassandraFailure.of(ex, this.options);
		}
	}

	/**
	 * Returns the statement that creates a lock table.
	 * @param table the table, optionally with its keyspace
	 * @return the statement
	 */
	public static String schema(String table) {
		return CassandraRecords.SCHEMA.formatted(table);
	}

	/**
	 * Returns the reason why a command failed.
	 * @param failure the failure of the command
	 * @return the problem
	 */
	public static Problem problem(Throwable failure) {
		return CassandraFailure.problem(failure);
	}

	/** The reasons why Cassandra cannot serve locks. */
	public enum Problem {

		/**
		 * Too many servers are unavailable or overloaded; a later attempt may succeed.
		 */
		PASSING,

		/**
		 * Neither the session nor the table name specifies a keyspace, or the keyspace
		 * does not exist.
		 */
		NO_KEYSPACE,

		/** The table does not exist. */
		NO_TABLE,

		/** The table does not have the expected columns. */
		OTHER_TABLE,

		/** The user lacks permission to read or modify the table. */
		NO_PERMISSION,

		/** A server is too old, or the keyspace does not have durable writes. */
		UNFIT_SERVER

	}

}
