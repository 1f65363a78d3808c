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
package dev.distributedlock.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the bounds on Redis, where only the counters of its 64 buckets and the four keys
 * for failover recovery remain.
 */
class BoundsIntegrationTests extends BoundsContract {

	private final RedisServer redis = RedisServer.shared();

	private final String prefix = "bounds" + UUID.randomUUID();

	private final List<RedissonLockStore> stores = new ArrayList<>();

	private final List<RedissonClient> clients = new ArrayList<>();

	@Override
	LockStore store() {
		Config config = new Config();
		config.setThreads(2).setNettyThreads(2);
		config.useSingleServer()
			.setAddress(this.redis.url())
			.setConnectionPoolSize(8)
			.setConnectionMinimumIdleSize(1)
			.setSubscriptionConnectionMinimumIdleSize(1)
			.setSubscriptionConnectionPoolSize(2);
		RedissonClient client = Redisson.create(config);
		this.clients.add(client);
		RedissonLockStore store = new RedissonLockStore(client, this.prefix);
		this.stores.add(store);
		return store;
	}

	/** The last 10 000 releases are kept, to be resent after a failover. */
	@Override
	long retainedByStore(String type) {
		return type.matches(".*\\.(RecentReleases\\$Release|LockKey|RedisLockStore\\$Release(\\$\\$Lambda.*)?)")
				? 10_000 : 0;
	}

	@Override
	void assertStoreIsEmpty() {
		List<String> recovery = Stream.of("gate", "gate:backup", "roster", "roster:version")
			.map((name) -> this.prefix + ":{b00}:" + name)
			.toList();
		Awaitility.await("only counters and recovery keys are left").untilAsserted(() -> {
			List<?> keys = (List<?>) this.redis.send("KEYS", this.prefix + ":*");
			assertThat(keys).filteredOn((key) -> !recovery.contains(String.valueOf(key)))
				.hasSizeLessThanOrEqualTo(64)
				.allSatisfy((key) -> assertThat(String.valueOf(key)).endsWith(":token"));
		});
	}

	@Test
	void twentyThousandKeysLeaveNothing() throws Exception {
		manyKeysLeaveNothing(20_000);
	}

	@Test
	void hundredThousandKeysLeaveNothing() throws Exception {
		manyKeysLeaveNothing(100_000);
	}

	@AfterEach
	void disconnect() {
		closeRegistries();
		this.stores.forEach(RedissonLockStore::close);
		this.clients.forEach(RedissonClient::shutdown);
	}

}
