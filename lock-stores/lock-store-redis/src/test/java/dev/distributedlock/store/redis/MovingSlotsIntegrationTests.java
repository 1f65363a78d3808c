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
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.ContendedRun;
import dev.distributedlock.testsupport.RedisCluster;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.RedisClusterClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Locks of a cluster that change hands while their slots move from node to node.
 */
@Tag("proof")
class MovingSlotsIntegrationTests {

	private static final String PREFIX = "moving";

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private static final int ROUNDS = 6;

	private RedisCluster cluster;

	@BeforeEach
	void start() {
		RedisVersion.REDIS_7.assumePresent();
		this.cluster = RedisCluster.start(RedisVersion.REDIS_7, 3);
	}

	@AfterEach
	void stop() {
		if (this.cluster != null) {
			this.cluster.close();
		}
	}

	@Test
	void nobodyGetsInTwiceThroughRedisson() throws Exception {
		RedissonClient client = Clients.connect(this.cluster);
		try (RedissonLockStore one = new RedissonLockStore(client, PREFIX);
				RedissonLockStore two = new RedissonLockStore(client, PREFIX)) {
			moveUnderLoad(one, two);
		}
		finally {
			client.shutdown(0, 2, TimeUnit.SECONDS);
		}
	}

	@Test
	void nobodyGetsInTwiceThroughLettuce() throws Exception {
		RedisClusterClient client = RedisClusterClient.create(RedisURI.create(this.cluster.first().url()));
		client.setOptions(LettuceLockStore.clusterOptions(TIMEOUT));
		try (LettuceLockStore one = new LettuceLockStore(client, PREFIX);
				LettuceLockStore two = new LettuceLockStore(client, PREFIX)) {
			moveUnderLoad(one, two);
		}
		finally {
			client.shutdown(Duration.ZERO, TIMEOUT);
		}
	}

	private void moveUnderLoad(LockStore one, LockStore two) throws Exception {
		RedisKeys keys = new RedisKeys(PREFIX);
		List<Integer> slots = Stream
			.of(LockKey.of("run", 0), LockKey.of("run", 1), LockKey.of("run", 2), LockKey.of("kept"))
			.map((key) -> this.cluster.slot(keys.lock(key)))
			.toList();
		ContendedRun run = ContendedRun.of(one, two, () -> {
			for (int i = 0; i < ROUNDS; i++) {
				for (int slot : slots) {
					List<RedisServer> masters = this.cluster.masters();
					this.cluster.move(slot,
							masters.get((masters.indexOf(this.cluster.owner(slot)) + 1) % masters.size()));
				}
				TimeUnit.MILLISECONDS.sleep(1500);
			}
			return null;
		});
		System.out.println("Slots moved " + ROUNDS * slots.size() + " times: " + run);
		run.assertSafe();
		assertThat(run.kept()).as("a lock was kept throughout in %s", run).isTrue();
	}

}
