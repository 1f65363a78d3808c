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
package dev.distributedlock.store.mongodb;

import java.time.Duration;

import com.mongodb.client.MongoDatabase;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.record.RecordLockStore;

/**
 * A lock store backed by MongoDB. See the package documentation for the data it writes
 * and for its guarantees and limitations.
 * <p>
 * Commands run on up to {@value #MAX_CONNECTIONS} store threads, which terminate when
 * idle. Use a dedicated client: locks can be lost if renewals have to wait for a
 * connection from a busy pool. Closing the store does not close the client. Thread-safe.
 */
public final class MongoLockStore extends RecordLockStore {

	/** The name of this store type. */
	public static final String NAME = "mongodb";

	/** The default collection. */
	public static final String DEFAULT_COLLECTION = "distributed_lock";

	/** The default command timeout. */
	public static final Duration DEFAULT_COMMAND_TIMEOUT = Duration.ofSeconds(5);

	/**
	 * The maximum number of commands that a store has in flight, each on its own thread
	 * and connection. Half of them are reserved for locks that are held. With a smaller
	 * connection pool, renewals have to wait for connections that acquisitions are using.
	 */
	public static final int MAX_CONNECTIONS = 64;

	private final MongoRecords records;

	/**
	 * Creates a store that uses the collection {@value #DEFAULT_COLLECTION}. Does not
	 * send any commands.
	 * @param database the database
	 */
	public MongoLockStore(MongoDatabase database) {
		this(database, DEFAULT_COLLECTION, DEFAULT_COMMAND_TIMEOUT);
	}

	/**
	 * Creates a store. Does not send any commands.
	 * @param database the database
	 * @param collection the name of the collection
	 * @param commandTimeout how long to wait for a response
	 */
	public MongoLockStore(MongoDatabase database, String collection, Duration commandTimeout) {
		this(new MongoRecords(database, collection, commandTimeout), commandTimeout);
	}

	private MongoLockStore(MongoRecords records, Duration commandTimeout) {
		// The default lease cannot be short: it must outlast an election, which takes 12
		// s. A queued instance polls ten times a second.
		super(NAME, records, StoreTraits.builder().commandTimeout(commandTimeout).with(StoreFeature.EXPENSIVE_QUEUE),
				/* tokenOffset= */ 0);
		this.records = records;
	}

	/**
	 * Creates the collection and the TTL index that removes locks that have been unused
	 * for a day, unless they already exist. This is a blocking call.
	 * @throws LockStoreException if they cannot be created
	 */
	public void createIndex() {
		this.records.createIndex();
	}

}
