package dev.distributedlock.backend.mongodb.autoconfigure;

import java.util.List;

import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.internal.MongoClientImpl;
import dev.distributedlock.autoconfigure.store.LockClient;

/**
 * Creates a small client with the settings of the application's one, so that renewals do
 * not wait for a connection while slow queries occupy the application's pool.
 */
final class MongoClientForLocks {

	/** One for each thread of the store. */
	private static final int CONNECTIONS = 8;

	private MongoClientForLocks() {
	}

	static LockClient<MongoClient> like(LockClient<MongoClient> application) {
		// Only the client knows its settings, if the application has built it itself.
		if (!(application.client() instanceof MongoClientImpl original)) {
			return application;
		}
		MongoClient client = MongoClients.create(MongoClientSettings.builder(original.getSettings())
			.applyToConnectionPoolSettings((pool) -> pool.minSize(0).maxSize(CONNECTIONS))
			// Meters, traces and encryption are for the data of the application.
			.commandListenerList(List.of())
			.autoEncryptionSettings(null)
			.build());
		return new LockClient<>(client, application.target(), client::close);
	}

}
