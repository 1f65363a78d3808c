package dev.distributedlock.store.mongodb.autoconfigure;

import java.time.Duration;

import com.mongodb.client.MongoClient;
import com.mongodb.connection.ClusterSettings;
import dev.distributedlock.autoconfigure.store.LockClient;
import org.bson.Document;

/**
 * A blocking or reactive client of the application.
 */
interface ApplicationClient {

	/** Returns the configured addresses. Does not contact a server. */
	ClusterSettings cluster();

	/** Returns a client for locks that connects to the same servers. */
	LockClient<MongoClient> forLocks();

	/** Runs a command on the primary. Blocks. */
	Document run(String database, Document command, Duration timeout);

}
