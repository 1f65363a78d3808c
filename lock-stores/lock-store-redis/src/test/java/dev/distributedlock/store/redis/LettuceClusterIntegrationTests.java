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

import dev.distributedlock.testsupport.RedisCluster;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.RedisClusterClient;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/**
 * The contract on a real Redis cluster through Lettuce. Grants arrive through a plain
 * channel.
 */
@Tag("proof")
class LettuceClusterIntegrationTests extends RedissonLockStoreContract {

	private static final Duration TIMEOUT = Duration.ofSeconds(15);

	private static RedisStand stand;

	private static @Nullable RedisClusterClient first;

	private static RedisClusterClient second;

	private static RedisClusterClient lost;

	LettuceClusterIntegrationTests() {
		super(stand, (prefix) -> new LettuceLockStore(first, prefix), (prefix) -> new LettuceLockStore(second, prefix),
				(prefix) -> new LettuceLockStore(lost, prefix));
	}

	@BeforeAll
	static void connect() {
		RedisVersion.REDIS_7.assumePresent();
		RedisCluster cluster = RedisCluster.start(RedisVersion.REDIS_7, 3);
		stand = RedisStand.on(cluster);
		first = client(cluster.first());
		second = client(cluster.first());
		try (RedisServer gone = RedisServer.start()) {
			lost = client(gone);
		}
	}

	private static RedisClusterClient client(RedisServer server) {
		RedisClusterClient client = RedisClusterClient.create(RedisURI.create(server.url()));
		client.setOptions(LettuceLockStore.clusterOptions(TIMEOUT));
		return client;
	}

	@AfterAll
	static void disconnect() throws Exception {
		if (first != null) {
			first.shutdown(Duration.ZERO, TIMEOUT);
			second.shutdown(Duration.ZERO, TIMEOUT);
			lost.shutdown(Duration.ZERO, TIMEOUT);
			stand.close();
		}
	}

}
