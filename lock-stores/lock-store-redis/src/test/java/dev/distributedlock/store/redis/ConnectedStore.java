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
package dev.distributedlock.store.redis;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/**
 * A store with a client of its own. It sends no heartbeats, so only the commands of a
 * test reach the server.
 *
 * @param store the store
 * @param shutdown shuts down the client
 */
record ConnectedStore(RedisLockStore store, Runnable shutdown) implements AutoCloseable {

	private static final Duration TIMEOUT = Duration.ofSeconds(15);

	static ConnectedStore open(String client, int port) {
		String url = "redis://127.0.0.1:" + port;
		if (client.equals("lettuce")) {
			RedisClient lettuce = RedisClient.create();
			lettuce.setOptions(LettuceLockStore.options(TIMEOUT));
			return new ConnectedStore(
					new LettuceLockStore(lettuce, RedisURI.create(url), "lock", RecoveryOptions.DISABLED),
					() -> lettuce.shutdown(Duration.ZERO, TIMEOUT));
		}
		Config config = new Config();
		config.setThreads(2).setNettyThreads(2);
		config.useSingleServer()
			.setAddress(url)
			.setConnectionMinimumIdleSize(1)
			// A failed PING would replace a connection by chance.
			.setPingConnectionInterval(0)
			.setTimeout((int) TIMEOUT.toMillis());
		RedissonClient redisson = Redisson.create(config);
		return new ConnectedStore(new RedissonLockStore(redisson, "lock", 0, RecoveryOptions.DISABLED),
				() -> redisson.shutdown(0, 2, TimeUnit.SECONDS));
	}

	@Override
	public void close() {
		this.store.close();
		this.shutdown.run();
	}

}
