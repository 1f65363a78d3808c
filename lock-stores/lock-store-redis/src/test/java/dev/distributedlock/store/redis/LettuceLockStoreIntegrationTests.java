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

import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.tck.LossyConnection;
import dev.distributedlock.store.tck.LostRepliesContract;
import dev.distributedlock.store.tck.RemoteStore;
import dev.distributedlock.store.tck.SilentWaitersContract;
import dev.distributedlock.testsupport.ProxiedNetwork;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import dev.distributedlock.testsupport.TcpProxy;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/**
 * The contract through Lettuce; the second instance is one with Redisson, as both must
 * exclude each other.
 */
@Tag("merge")
class LettuceLockStoreIntegrationTests extends RedissonLockStoreContract
		implements SilentWaitersContract, LostRepliesContract {

	private static final Duration TIMEOUT = Duration.ofSeconds(15);

	private static RedisStand stand;

	private static @Nullable RedisClient client;

	private static RedisURI uri;

	private static RedisURI lost;

	LettuceLockStoreIntegrationTests() {
		super(stand, (prefix) -> new LettuceLockStore(client, uri, prefix),
				(prefix) -> new RedissonLockStore(stand.secondClient(), prefix),
				(prefix) -> new LettuceLockStore(client, lost, prefix));
	}

	@Override
	public LossyConnection<LockStore> openLossyStore() {
		TcpProxy proxy = new TcpProxy(uri.getPort());
		return proxy.lossy(new LettuceLockStore(client, RedisURI.create("127.0.0.1", proxy.port()), prefix()),
				proxy::cut);
	}

	@Override
	public RemoteStore openRemoteStore() {
		ProxiedNetwork network = new ProxiedNetwork();
		return network.connect(
				new LettuceLockStore(client, RedisURI.create("127.0.0.1", network.route(uri.getPort())), prefix()));
	}

	@BeforeAll
	static void connect() {
		RedisVersion.REDIS_7.assumePresent();
		RedisServer server = RedisServer.start(RedisVersion.REDIS_7);
		stand = RedisStand.on(server, server);
		client = RedisClient.create();
		client.setOptions(LettuceLockStore.options(TIMEOUT));
		uri = RedisURI.create(server.url());
		try (RedisServer gone = RedisServer.start()) {
			lost = RedisURI.create(gone.url());
		}
	}

	@AfterAll
	static void disconnect() throws Exception {
		if (client != null) {
			client.shutdown(Duration.ZERO, TIMEOUT);
			stand.close();
		}
	}

}
