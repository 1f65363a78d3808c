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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.RedisCluster;
import dev.distributedlock.testsupport.RedisVersion;
import io.netty.util.concurrent.EventExecutor;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A burst of commands to a cluster, while Redisson opens its connections.
 */
@Tag("proof")
class RedissonBurstIntegrationTests {

	private static final int COMMANDS = 12_000;

	@Test
	void everyCommandOfABurstCompletes() {
		RedisVersion.REDIS_7.assumePresent();
		try (RedisCluster cluster = RedisCluster.start(RedisVersion.REDIS_7, 3)) {
			RedissonClient client = Clients.connect(cluster,
					(config) -> config.setUseScriptCache(false)
						.useClusterServers()
						.setMasterConnectionMinimumIdleSize(0));
			CompletableFuture<Void> resumed = new CompletableFuture<>();
			try (LockStore store = new RedissonLockStore(client, "burst")) {
				// As on a busy machine, the threads that open connections do not run.
				for (EventExecutor thread : ((Redisson) client).getServiceManager().getGroup()) {
					Future<?> ignored = thread.submit(resumed::join);
				}
				List<CompletableFuture<AcquireResult>> results = new ArrayList<>();
				for (int i = 0; i < COMMANDS; i++) {
					AcquireCommand command = new AcquireCommand(LockKey.of("orders", i), "owner-" + i, "shop",
							Duration.ofMinutes(5), /* waiting= */ false);
					results.add(store.acquire(command).toCompletableFuture());
					if (i == COMMANDS * 3 / 4) {
						resumed.complete(null);
					}
				}
				// A timeout is a valid outcome on a busy machine.
				Awaitility.await()
					.atMost(Duration.ofSeconds(60))
					.untilAsserted(() -> assertThat(results.stream().filter((result) -> !result.isDone()).count())
						.as("incomplete stages")
						.isZero());
				assertThat(results.stream().filter((result) -> !result.isCompletedExceptionally()).count())
					.as("responses")
					.isPositive();
			}
			finally {
				resumed.complete(null);
				client.shutdown(0, 2, TimeUnit.SECONDS);
			}
		}
	}

}
