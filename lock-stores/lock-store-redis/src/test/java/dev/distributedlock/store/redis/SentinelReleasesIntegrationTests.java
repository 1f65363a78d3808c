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
import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.RedisServer;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.config.ReadMode;
import org.redisson.config.SubscriptionMode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an instance that has never waited for a lock, and is idle during a failover,
 * repeats the release that the new master lacks.
 */
@Tag("proof")
class SentinelReleasesIntegrationTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private static final LockKey KEY = LockKey.of("released");

	private final SentinelGroup group = new SentinelGroup();

	private final RedisServer sentinel = this.group.startSentinel();

	@AfterEach
	void stop() {
		this.group.close();
	}

	@Test
	void throughRedisson() {
		Config config = new Config().setThreads(2).setNettyThreads(2);
		new RedissonApi(config, config.useSentinelServers()).setLogin(null, SentinelGroup.PASSWORD);
		config.useSentinelServers()
			.setMasterName(SentinelGroup.NAME)
			.addSentinelAddress(this.sentinel.url())
			.setCheckSentinelsList(false)
			.setReadMode(ReadMode.MASTER)
			.setSubscriptionMode(SubscriptionMode.MASTER)
			.setMasterConnectionMinimumIdleSize(1)
			.setTimeout((int) PATIENCE.toMillis());
		RedissonClient client = Redisson.create(config);
		try (LockStore store = new RedissonLockStore(client, "lock")) {
			assertReleaseIsRepeated(store);
		}
		finally {
			client.shutdown(0, 2, TimeUnit.SECONDS);
		}
	}

	@Test
	void throughLettuce() {
		RedisURI uri = RedisURI.Builder.sentinel("127.0.0.1", this.sentinel.port(), SentinelGroup.NAME)
			.withPassword(SentinelGroup.PASSWORD)
			.withTimeout(PATIENCE)
			.build();
		RedisClient client = RedisClient.create();
		client.setOptions(LettuceLockStore.options(PATIENCE));
		try (LockStore store = new LettuceLockStore(client, uri, "lock")) {
			assertReleaseIsRepeated(store);
		}
		finally {
			client.shutdown(Duration.ZERO, PATIENCE);
		}
	}

	private void assertReleaseIsRepeated(LockStore store) {
		RedisServer master = this.group.getMaster();
		RedisServer replica = this.group.getReplica();
		String name = new RedisKeys("lock").lock(KEY);
		assertThat(store.acquire(new AcquireCommand(KEY, "owner", "instance", Duration.ofMinutes(5), false)))
			.succeedsWithin(PATIENCE)
			.isInstanceOf(AcquireResult.Acquired.class);
		String record = String.valueOf(master.send("GET", name));
		assertThat(store.release(KEY, "owner")).succeedsWithin(PATIENCE).isEqualTo(true);
		// The replica ends up as if it had missed the release.
		master.send("MSET", name, record, "replicated", "1");
		Awaitility.await("the replica").atMost(PATIENCE).until(() -> replica.send("GET", "replicated") != null);
		Awaitility.await("the subscription")
			.atMost(PATIENCE)
			.until(() -> !List.of().equals(master.send("PUBSUB", "CHANNELS", "lock:*")));
		this.group.failOver(this.sentinel);
		Awaitility.await("the release is repeated").atMost(PATIENCE).until(() -> replica.send("GET", name) == null);
	}

}
