package dev.distributedlock.store.rabbitmq;

import com.rabbitmq.stream.EnvironmentBuilder;
import dev.distributedlock.store.log.LogLockStore;

/**
 * A lock store backed by RabbitMQ streams.
 */
public final class RabbitLockStore extends LogLockStore {

	/** The name of this store in {@code distributed-lock.store}. */
	public static final String NAME = "rabbitmq";

	/**
	 * Creates a store with its own connections. Returns immediately; the nodes need not
	 * be available yet.
	 * @param client the addresses and credentials of RabbitMQ; settings that locks depend
	 * on are overridden
	 * @param options the options
	 */
	public RabbitLockStore(EnvironmentBuilder client, RabbitLockStoreOptions options) {
		super(NAME, new StreamLog(client, options), options.responseTimeout());
	}

}
