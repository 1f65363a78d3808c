package dev.distributedlock.store.redis.autoconfigure;

import dev.distributedlock.store.redis.ManagedStore.Marker;

/**
 * A bean through which the application reaches its own data in Redis.
 */
interface ApplicationClient {

	/**
	 * Deletes the key {@code ARGV[1]}. A write reaches the master even if the application
	 * reads from replicas, and a client that maps keys leaves arguments alone.
	 * {@code KEYS[1]} only routes the script in a cluster or through a proxy.
	 */
	String DELETE = "return redis.call('DEL', ARGV[1])";

	/** Returns the type and name of the bean, for messages. */
	String name();

	/** Returns its servers for messages, without secrets. */
	String address();

	/**
	 * Deletes a key with {@link #DELETE}. May block.
	 * @return whether the key was there
	 */
	boolean delete(Marker marker);

}
