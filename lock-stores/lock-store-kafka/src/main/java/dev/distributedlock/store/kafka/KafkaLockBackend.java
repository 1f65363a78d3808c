package dev.distributedlock.store.kafka;

import java.util.Map;

import dev.distributedlock.store.Ticker;
import dev.distributedlock.store.log.LogLockBackend;

/**
 * The store on Kafka.
 */
public final class KafkaLockBackend extends LogLockBackend {

	/** The name of this store in {@code distributed-lock.backend}. */
	public static final String NAME = "kafka";

	/**
	 * Creates a store with clients of its own. Returns immediately; the brokers need not
	 * be available yet.
	 * @param clients the common settings of all clients, such as
	 * {@code bootstrap.servers} and security; settings that locks depend on are
	 * overridden
	 * @param options the options
	 */
	public KafkaLockBackend(Map<String, Object> clients, KafkaLockBackendOptions options) {
		super(NAME, new KafkaLog(clients, options, Ticker.system()), options.answerTimeout());
	}

}
