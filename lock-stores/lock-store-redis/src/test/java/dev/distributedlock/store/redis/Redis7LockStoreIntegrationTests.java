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

import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.tck.LossyConnection;
import dev.distributedlock.store.tck.LostRepliesContract;
import dev.distributedlock.store.tck.RemoteStore;
import dev.distributedlock.testsupport.ProxiedNetwork;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import dev.distributedlock.testsupport.TcpProxy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.redisson.api.RedissonClient;

/**
 * The contract on Redis 7.
 */
@Tag("proof")
class Redis7LockStoreIntegrationTests extends RedissonLockStoreContract implements LostRepliesContract {

	private static RedisStand stand;

	Redis7LockStoreIntegrationTests() {
		super(stand);
	}

	@Override
	public LossyConnection<LockStore> openLossyStore() {
		RedisServer server = stand.servers().get(0);
		TcpProxy proxy = new TcpProxy(server.port());
		RedissonClient client = Clients.connect(server,
				(config) -> config.useSingleServer().setAddress("redis://127.0.0.1:" + proxy.port()).setTimeout(5_000));
		return proxy.lossy(new RedissonLockStore(client, prefix()), client::shutdown);
	}

	@Override
	public RemoteStore openRemoteStore() {
		ProxiedNetwork network = new ProxiedNetwork();
		RedisServer server = stand.servers().get(0);
		String address = "redis://127.0.0.1:" + network.route(server.port());
		RedissonClient client = Clients.connect(server,
				(config) -> config.useSingleServer().setAddress(address).setTimeout(5_000));
		return network.connect(new RedissonLockStore(client, prefix()), client::shutdown);
	}

	@BeforeAll
	static void connect() {
		RedisVersion.REDIS_7.assumePresent();
		RedisServer server = RedisServer.start(RedisVersion.REDIS_7);
		stand = RedisStand.on(server, server);
	}

	@AfterAll
	static void disconnect() throws Exception {
		if (stand != null) {
			stand.close();
		}
	}

}
