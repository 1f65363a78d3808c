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

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.benchmarks.rival.Library.Held;
import dev.distributedlock.benchmarks.rival.Library.Instance;
import org.jspecify.annotations.Nullable;
import org.redisson.Redisson;
import org.redisson.api.RFencedLock;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/**
 * An application with a Redisson client that has Redisson's own defaults, except for the
 * lease: {@code RLock} with the watchdog, {@code RFairLock} and {@code RFencedLock}.
 */
final class RedissonInstance implements Instance {

	private final RedissonClient client;

	RedissonInstance(String url, Duration lease) {
		Config config = new Config();
		config.setLockWatchdogTimeout(lease.toMillis());
		config.useSingleServer().setAddress(url);
		this.client = Redisson.create(config);
	}

	RedissonInstance(Config config) {
		this.client = Redisson.create(config);
	}

	@Override
	public @Nullable Held lock(String key, Duration wait) throws InterruptedException {
		return lock(this.client.getLock(key), wait);
	}

	@Override
	public @Nullable Held lockFairly(String key, Duration wait) throws InterruptedException {
		return lock(this.client.getFairLock(key), wait);
	}

	private static @Nullable Held lock(RLock lock, Duration wait) throws InterruptedException {
		return lock.tryLock(wait.toMillis(), TimeUnit.MILLISECONDS) ? new Watched(lock) : null;
	}

	@Override
	public long token(String key) {
		RFencedLock lock = this.client.getFencedLock(key);
		long token = lock.lockAndGetToken();
		lock.unlock();
		return token;
	}

	@Override
	public void close() {
		this.client.shutdown();
	}

	private static final class Watched implements Held {

		private final RLock lock;

		Watched(RLock lock) {
			this.lock = lock;
		}

		@Override
		public boolean look() {
			return this.lock.isHeldByCurrentThread();
		}

		@Override
		public void unlock() {
			this.lock.unlock();
		}

	}

}
