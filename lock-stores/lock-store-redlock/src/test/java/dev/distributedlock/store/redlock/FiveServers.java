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
package dev.distributedlock.store.redlock;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import dev.distributedlock.store.redis.RecoveryOptions;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.testsupport.RedisServer;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/**
 * Five independent Redis servers, and the clients that are connected to them.
 */
final class FiveServers implements AutoCloseable {

	private final List<RedisServer> servers = Stream.generate(() -> RedisServer.start()).limit(5).toList();

	private final List<RedissonClient> clients = new ArrayList<>();

	RedisServer get(int number) {
		return this.servers.get(number);
	}

	/** Kills all of them. */
	void kill() {
		this.servers.forEach(RedisServer::kill);
	}

	/** Connects an application instance, with a client for each server. */
	List<RedissonClient> connect() {
		return this.servers.stream().map((server) -> connect(server.url())).toList();
	}

	RedissonClient connect(String url) {
		Config config = new Config();
		config.setThreads(2).setNettyThreads(2);
		config.useSingleServer()
			.setAddress(url)
			.setConnectionMinimumIdleSize(1)
			.setConnectionPoolSize(4)
			.setTimeout(10_000)
			.setConnectTimeout(10_000);
		RedissonClient client = Redisson.create(config);
		this.clients.add(client);
		return client;
	}

	/** Returns the store of each client, over keys with a prefix. */
	static List<RedissonLockStore> stores(List<RedissonClient> clients, String prefix) {
		return clients.stream()
			.map((client) -> new RedissonLockStore(client, prefix, 0, RecoveryOptions.DISABLED))
			.toList();
	}

	@Override
	public void close() {
		this.clients.forEach((client) -> client.shutdown(0, 1, TimeUnit.SECONDS));
		this.servers.forEach(RedisServer::close);
	}

}
