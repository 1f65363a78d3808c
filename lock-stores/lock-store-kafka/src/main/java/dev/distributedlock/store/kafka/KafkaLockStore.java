package dev.distributedlock.store.kafka;

import java.util.Map;

import dev.distributedlock.store.Ticker;
import dev.distributedlock.store.log.LogLockStore;

/**
 * A lock store backed by Kafka.
 */
public final class KafkaLockStore extends LogLockStore {

	/** The name of this store in {@code distributed-lock.store}. */
	public static final String NAME = "kafka";

	/**
	 * Creates a store with its own Kafka clients. Returns immediately; the brokers need
	 * not be available yet.
	 * @param clients the common settings of all clients, such as
	 * {@code bootstrap.servers} and security; settings that locks depend on are
	 * overridden
	 * @param options the options
	 */
	public KafkaLockStore(Map<String, Object> clients, KafkaLockStoreOptions options) {
		super(NAME, new KafkaLog(clients, options, Ticker.system()), options.responseTimeout());
	}

}
