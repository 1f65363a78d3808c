package dev.distributedlock.store.redis.autoconfigure;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the store on Redis. By default, locks are on the server
 * that the application's own client uses. The properties for connections and threads
 * apply to the client that is created for locks.
 *
 * @param client client library: redisson or lettuce. If not set, Lettuce is used if
 * Redisson is absent, or if the application connects through Lettuce to one server or
 * with settings that Redisson cannot be given. If the application has both a
 * RedissonClient and a connection factory, also selects the one whose server has the
 * locks.
 * @param url URL of a separate server for locks, instead of the server that the
 * application uses. Example: redis://user:password@example.com:6379/8
 * @param failFast whether the application fails to start if Redis cannot be used. When
 * disabled, it starts and reports the store as down, and locks work as soon as Redis
 * does.
 * @param connectTimeout how long to wait for a connection to Redis
 * @param replicas number of replicas that must have a lock before it counts as held, so
 * that a failover to one of them does not lose it. Only the number of all replicas
 * prevents two holders. Must be the same for all instances; requires Redisson.
 * @param threads number of threads that deliver notifications of released locks
 * @param nettyThreads number of threads that serve the connections to Redis
 * @param connectionPoolSize maximum number of connections for commands to each Redis
 * master
 * @param connectionMinimumIdleSize minimum number of open connections for commands to
 * each Redis master
 */
@ConfigurationProperties("distributed-lock.redis")
record RedisLockStoreProperties(@Nullable Client client, @Nullable String url, @DefaultValue("true") boolean failFast,
		@DefaultValue("2s") Duration connectTimeout, @DefaultValue("0") int replicas, @DefaultValue("2") int threads,
		@DefaultValue("2") int nettyThreads, @DefaultValue("8") int connectionPoolSize,
		@DefaultValue("1") int connectionMinimumIdleSize) {

	/** The client libraries. */
	public enum Client {

		/** Redisson. */
		REDISSON,

		/** Lettuce, the default of Spring Data Redis. */
		LETTUCE

	}

}
