package dev.distributedlock.store.mongodb;

import java.time.Duration;

import com.mongodb.client.MongoDatabase;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.record.RecordLockStore;

/**
 * The store in MongoDB. The package description says what it writes, what it guarantees
 * and what it does not.
 * <p>
 * Commands run on up to {@value #MAX_CONNECTIONS} threads of the store, which end when
 * they are idle. Give it a client of its own: renewals that wait for a connection of a
 * busy pool lose their locks. The client stays open. Thread-safe.
 */
public final class MongoLockStore extends RecordLockStore {

	/** The name of this kind of store. */
	public static final String NAME = "mongodb";

	/** The default collection. */
	public static final String DEFAULT_COLLECTION = "distributed_lock";

	/** The default time limit for an answer. */
	public static final Duration DEFAULT_COMMAND_TIMEOUT = Duration.ofSeconds(5);

	/**
	 * The maximum number of commands that a store has in flight, each on a thread and a
	 * connection of its own. Half of them are reserved for locks that are held. With a
	 * smaller connection pool, renewals wait for the connections of acquisitions.
	 */
	public static final int MAX_CONNECTIONS = 64;

	private final MongoRecords records;

	/**
	 * Creates a store in the collection {@value #DEFAULT_COLLECTION}. Does not send any
	 * command.
	 * @param database the database
	 */
	public MongoLockStore(MongoDatabase database) {
		this(database, DEFAULT_COLLECTION, DEFAULT_COMMAND_TIMEOUT);
	}

	/**
	 * Creates a store. Does not send any command.
	 * @param database the database
	 * @param collection the name of the collection
	 * @param commandTimeout how long to wait for an answer
	 */
	public MongoLockStore(MongoDatabase database, String collection, Duration commandTimeout) {
		this(new MongoRecords(database, collection, commandTimeout), commandTimeout);
	}

	private MongoLockStore(MongoRecords records, Duration commandTimeout) {
		// No short default lease: it must outlast an election, which takes 12 s.
		super(NAME, records, StoreTraits.builder().commandTimeout(commandTimeout),
				/* tokenOffset= */ 0);
		this.records = records;
	}

	/**
	 * Creates the index by which the server removes locks that were not used for a day,
	 * and the collection, unless they exist. Blocks.
	 * @throws LockStoreException if they cannot be created
	 */
	public void createIndex() {
		this.records.createIndex();
	}

}
