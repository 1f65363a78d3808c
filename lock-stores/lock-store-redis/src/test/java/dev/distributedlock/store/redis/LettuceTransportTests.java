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

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockStoreException;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LettuceTransport} that need no server.
 */
class LettuceTransportTests {

	private final CompletableFuture<StatefulRedisConnection<String, String>> connection = new CompletableFuture<>();

	private final LettuceTransport<StatefulRedisConnection<String, String>> transport = new LettuceTransport<>(
			() -> this.connection, LettuceTransportTests::commands, CompletableFuture::new, new RedisKeys("test"),
			/* cluster= */ false, /* countsAllListeners= */ true);

	private static RedisClusterAsyncCommands<String, String> commands(
			StatefulRedisConnection<String, String> connection) {
		throw new IllegalStateException("There is no server");
	}

	@Test
	void searchesDoNotPileUp() {
		for (int i = 0; i < RedisTransport.MAX_SEARCHES; i++) {
			assertThat(this.transport.keys("*", 1).toCompletableFuture()).isNotDone();
		}
		assertThat(this.transport.keys("*", 1)).failsWithin(10, TimeUnit.SECONDS)
			.withThrowableThat()
			.havingCause()
			.isInstanceOf(LockStoreException.class)
			.withMessageContaining("try again later");
		this.connection.completeExceptionally(new IllegalStateException("There is no server"));
		assertThat(this.transport.keys("*", 1)).failsWithin(10, TimeUnit.SECONDS)
			.withThrowableThat()
			.havingCause()
			.withMessageNotContaining("try again later");
	}

}
