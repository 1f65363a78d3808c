/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.distributedlock.store.redis.autoconfigure;

import java.time.Duration;

import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.store.redis.RecoveryOptions;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the Redis lock store. By default, locks are stored on the
 * server that the application's own client uses. The connection and thread properties
 * apply to the client that is created for locks.
 *
 * @param client client library: redisson or lettuce. If not set, Lettuce is used if
 * Redisson is absent, or if the application connects through Lettuce to one server or
 * with settings that cannot be passed to Redisson. If the application has both a
 * RedissonClient and a connection factory, also selects the one whose server stores the
 * locks.
 * @param url URL of a separate server for locks, instead of the server that the
 * application uses. Example: redis://user:password@example.com:6379/8
 * @param failFast whether the application fails to start if Redis cannot be used. When
 * disabled, it starts and reports the store as down, and locks work as soon as Redis is
 * available.
 * @param connectTimeout how long to wait for a connection to Redis
 * @param replicas number of replicas that must have a lock before it counts as held. If
 * this is the total number of replicas, a failover loses no lock even without recovery.
 * Must be the same for all instances; requires Redisson.
 * @param threads number of threads that deliver lock release notifications
 * @param nettyThreads number of threads that serve the connections to Redis
 * @param connectionPoolSize maximum number of command connections to each Redis master
 * @param connectionMinimumIdleSize minimum number of open command connections to each
 * Redis master
 * @param recovery how locks are kept across a failover or a restart
 */
@ConfigurationProperties("distributed-lock.redis")
record RedisLockStoreProperties(@Nullable Client client, @Nullable String url, @DefaultValue("true") boolean failFast,
		@DefaultValue("2s") Duration connectTimeout, @DefaultValue("0") int replicas, @DefaultValue("2") int threads,
		@DefaultValue("2") int nettyThreads, @DefaultValue("8") int connectionPoolSize,
		@DefaultValue("1") int connectionMinimumIdleSize, @DefaultValue Recovery recovery) {

	/**
	 * Properties of the recovery after a failover or a restart.
	 *
	 * @param enabled whether instances reclaim their locks from a new master before it
	 * grants any. When disabled, a failover or a restart can give a lock two holders.
	 * @param gracePeriod maximum time for which a new master waits for an instance to
	 * reclaim its locks. Must cover the time between the first and the last instance
	 * reaching it, and should be the same for all instances.
	 */
	public record Recovery(@DefaultValue("true") boolean enabled, @DefaultValue("10s") Duration gracePeriod) {

		RecoveryOptions options(String instance) {
			return ConfiguredValues.use("distributed-lock.redis.recovery",
					"grace-period=" + this.gracePeriod.toMillis() + "ms",
					() -> new RecoveryOptions(this.enabled, this.gracePeriod, instance));
		}

	}

	/** The client libraries. */
	public enum Client {

		/** Redisson. */
		REDISSON,

		/** Lettuce, the default of Spring Data Redis. */
		LETTUCE

	}

}
