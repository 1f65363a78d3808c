package dev.distributedlock.store.mongodb;

import java.util.Map;
import java.util.concurrent.CompletionStage;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import dev.distributedlock.store.DelegatingLockStore;

/**
 * A store with its own client, whose probe counts the locks that are held or waited for.
 */
final class CountedLocks extends DelegatingLockStore {

	private final MongoClient client;

	CountedLocks(String url) {
		this(MongoClients.create(url));
	}

	private CountedLocks(MongoClient client) {
		super(new MongoLockStore(client.getDatabase("chaos")));
		this.client = client;
	}

	@Override
	public CompletionStage<Map<String, Object>> probe() {
		return list(null, 100).thenApply((locks) -> Map.of("locks", locks.size()));
	}

	@Override
	public void close() {
		super.close();
		this.client.close();
	}

}
