package dev.distributedlock.store.redis.autoconfigure;

import org.redisson.config.Config;

/**
 * A Redisson configuration together with its description.
 *
 * @param config the configuration
 * @param description describes the servers for messages, without secrets
 */
record RedisTarget(Config config, String description) {

	@Override
	public String toString() {
		// The default would print the configuration, which contains the password.
		return this.description;
	}

}
