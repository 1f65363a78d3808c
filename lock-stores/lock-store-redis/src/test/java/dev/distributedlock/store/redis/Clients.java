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

import java.util.function.Consumer;

import dev.distributedlock.testsupport.RedisCluster;
import dev.distributedlock.testsupport.RedisServer;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.config.ReadMode;
import org.redisson.config.SubscriptionMode;

/**
 * Small Redisson clients for tests.
 */
final class Clients {

	/** Longer than any pause of a busy machine, in milliseconds. */
	private static final int PATIENT = 15_000;

	private Clients() {
	}

	static RedissonClient connect(RedisServer server) {
		return connect(server, (config) -> {
		});
	}

	/** Connects a client that times out quickly if the server does not respond. */
	static RedissonClient connectHasty(RedisServer server) {
		return connect(server, (config) -> config.useSingleServer().setTimeout(2000));
	}

	static RedissonClient connect(RedisCluster cluster) {
		return connect(cluster, (config) -> {
		});
	}

	static RedissonClient connect(RedisCluster cluster, Consumer<Config> customizer) {
		Config config = new Config();
		config.setThreads(2).setNettyThreads(2);
		config.useClusterServers()
			.addNodeAddress(cluster.first().url())
			.setScanInterval(1000)
			.setMasterConnectionMinimumIdleSize(1)
			.setMasterConnectionPoolSize(8)
			.setReadMode(ReadMode.MASTER)
			.setSubscriptionMode(SubscriptionMode.MASTER)
			.setTimeout(PATIENT)
			.setConnectTimeout(PATIENT);
		customizer.accept(config);
		return Redisson.create(config);
	}

	static RedissonClient connect(RedisServer server, Consumer<Config> customizer) {
		Config config = new Config();
		config.setThreads(2).setNettyThreads(2);
		config.useSingleServer()
			.setAddress(server.url())
			.setConnectionMinimumIdleSize(1)
			.setConnectionPoolSize(8)
			.setTimeout(PATIENT)
			.setConnectTimeout(PATIENT);
		customizer.accept(config);
		return Redisson.create(config);
	}

}
