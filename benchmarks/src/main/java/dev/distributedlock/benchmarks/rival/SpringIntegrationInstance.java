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
package dev.distributedlock.benchmarks.rival;

import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

import dev.distributedlock.benchmarks.rival.Library.Held;
import dev.distributedlock.benchmarks.rival.Library.Instance;
import org.jspecify.annotations.Nullable;

import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.integration.redis.util.RedisLockRegistry.RedisLockType;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * An application with a {@code RedisLockRegistry} that uses publish and subscribe and
 * renews its locks.
 */
final class SpringIntegrationInstance implements Instance {

	private final LettuceConnectionFactory connections;

	private final ThreadPoolTaskScheduler renewals = new ThreadPoolTaskScheduler();

	private final RedisLockRegistry registry;

	SpringIntegrationInstance(String url, Duration lease) {
		this.connections = connect(url);
		this.renewals.setDaemon(true);
		this.renewals.initialize();
		this.registry = new RedisLockRegistry(this.connections, "integration", lease);
		this.registry.setRedisLockType(RedisLockType.PUB_SUB_LOCK);
		this.registry.setRenewalTaskScheduler(this.renewals);
	}

	/** Returns connections with the defaults of Spring Boot. */
	static LettuceConnectionFactory connect(String url) {
		URI uri = URI.create(url);
		LettuceConnectionFactory connections = new LettuceConnectionFactory(uri.getHost(), uri.getPort());
		connections.afterPropertiesSet();
		connections.start();
		return connections;
	}

	@Override
	public @Nullable Held lock(String key, Duration wait) throws InterruptedException {
		Lock lock = this.registry.obtain(key);
		return lock.tryLock(wait.toMillis(), TimeUnit.MILLISECONDS) ? new Renewed(this.registry, key, lock) : null;
	}

	@Override
	public void close() {
		this.registry.destroy();
		this.renewals.shutdown();
		this.connections.destroy();
	}

	private static final class Renewed implements Held {

		private final RedisLockRegistry registry;

		private final String key;

		private final Lock lock;

		Renewed(RedisLockRegistry registry, String key, Lock lock) {
			this.registry = registry;
			this.key = key;
			this.lock = lock;
		}

		@Override
		public boolean look() {
			try {
				this.registry.renewLock(this.key);
				return true;
			}
			catch (IllegalStateException ex) {
				// This is how the registry reports a lost lock.
				return false;
			}
		}

		@Override
		public void unlock() {
			this.lock.unlock();
		}

	}

}
