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
package dev.distributedlock.faults;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.redis.RedissonLockStore;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisConnectionException;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

/**
 * One node: a registry on a Redisson client of its own.
 */
final class Node implements AutoCloseable {

	private final RedissonClient client;

	private final RedissonLockStore store;

	private final DefaultLockRegistry registry;

	Node(String url, String prefix, String name, Duration commandTimeout) {
		Config config = new Config();
		config.setThreads(2).setNettyThreads(2).setCodec(StringCodec.INSTANCE);
		config.useSingleServer()
			.setAddress(url)
			.setConnectionPoolSize(8)
			.setConnectionMinimumIdleSize(1)
			.setSubscriptionConnectionMinimumIdleSize(1)
			.setSubscriptionConnectionPoolSize(2)
			.setTimeout((int) commandTimeout.toMillis())
			.setPingConnectionInterval(1000)
			.setRetryAttempts(0);
		this.client = connect(config);
		this.store = new RedissonLockStore(this.client, prefix);
		this.registry = DefaultLockRegistry.builder(this.store).instance(name).commandTimeout(commandTimeout).build();
	}

	/** Creates a client whose timeouts may be too short for its first connection. */
	static RedissonClient connect(Config config) {
		long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
		while (true) {
			try {
				return Redisson.create(config);
			}
			catch (RedisConnectionException ex) {
				// Several processes start on few cores: the first response may be late.
				if (System.nanoTime() - deadline > 0) {
					throw ex;
				}
			}
		}
	}

	RedissonLockStore store() {
		return this.store;
	}

	RedissonClient client() {
		return this.client;
	}

	DefaultLockRegistry locks() {
		return this.registry;
	}

	/** Closes everything but the client. */
	void closeLocks() {
		this.registry.close();
		this.store.close();
	}

	@Override
	public void close() {
		closeLocks();
		this.client.shutdown();
	}

}
