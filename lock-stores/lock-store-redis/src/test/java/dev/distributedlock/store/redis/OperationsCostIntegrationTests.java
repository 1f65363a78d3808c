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
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.api.RedissonClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What the list of all locks costs in Redis.
 */
@Tag("proof")
class OperationsCostIntegrationTests {

	private static final Pattern SCRIPTS = Pattern.compile("cmdstat_eval[^:]*:calls=(\\d+)");

	private final RedisServer server = RedisServer.start();

	private final RedissonClient client = Clients.connect(this.server);

	private final RedissonLockStore store = new RedissonLockStore(this.client, "lock");

	private final DefaultLockRegistry registry = DefaultLockRegistry.builder(this.store).build();

	@AfterEach
	void close() {
		this.registry.close();
		this.store.close();
		this.client.shutdown();
		this.server.close();
	}

	private static long scripts(RedisServer server) {
		return SCRIPTS.matcher((String) Objects.requireNonNull(server.send("INFO", "commandstats")))
			.results()
			.mapToLong((command) -> Long.parseLong(command.group(1)))
			.sum();
	}

	@Test
	void listOfLocksTakesOneScriptForEachOfThem() {
		List<LockLease> held = IntStream.range(0, 1000).mapToObj((i) -> acquire("lock-" + i).join()).toList();
		// The server must know the script.
		this.registry.stored(null, 1);
		this.server.send("CONFIG", "RESETSTAT");
		assertThat(this.registry.stored(null, 100)).hasSize(100);
		assertThat(scripts(this.server)).as("one for each lock").isBetween(100L, 110L);
		held.forEach(LockLease::close);
	}

	private CompletableFuture<LockLease> acquire(String name) {
		// No renewal is due: the first one starts the check for shards, with 65 scripts.
		LockRequest request = LockRequest.of(name).waitTime(Duration.ofMinutes(5)).leaseTime(Duration.ofHours(1));
		return this.registry.acquireAsync(request).toCompletableFuture();
	}

}
