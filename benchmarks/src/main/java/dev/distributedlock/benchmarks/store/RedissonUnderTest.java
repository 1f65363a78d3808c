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
package dev.distributedlock.benchmarks.store;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.benchmarks.rival.OurApplication;
import dev.distributedlock.benchmarks.rival.RedissonLocks;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.testsupport.RedisServer;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/**
 * Redis. Each instance has a Redisson client, with the same configuration for all rivals.
 */
public final class RedissonUnderTest extends StoreUnderTest {

	private final RedisServer server = closing(RedisServer.start());

	private RedissonClient connect(String url) {
		// Few threads and idle connections, so that a hundred clients fit into one JVM.
		Config config = new Config().setThreads(2).setNettyThreads(2);
		config.useSingleServer().setAddress(url).setConnectionMinimumIdleSize(1);
		RedissonClient client = Redisson.create(config);
		closing(() -> client.shutdown(0, 2, TimeUnit.SECONDS));
		return client;
	}

	@Override
	public String url() {
		return this.server.url();
	}

	@Override
	public List<String> peers() {
		return List.of("RLock", "RFairLock");
	}

	@Override
	protected Lock open(String rival, String url) {
		RedissonLocks locks = new RedissonLocks(connect(url));
		return rival.equals("RFairLock") ? locks.fairLock() : locks.lock();
	}

	@Override
	public OurApplication startApplication(String url) {
		return new OurApplication(Map.of("distributed-lock.store", "redis", "distributed-lock.redis.url", url,
				"distributed-lock.redis.client", "redisson"));
	}

	@Override
	protected LockStore openStore(String url) {
		return new RedissonLockStore(connect(url), "lock");
	}

}
