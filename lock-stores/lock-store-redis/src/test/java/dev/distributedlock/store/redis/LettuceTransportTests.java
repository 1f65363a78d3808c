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

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockStoreException;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import io.lettuce.core.protocol.AsyncCommand;
import io.lettuce.core.protocol.Command;
import io.lettuce.core.protocol.CommandType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.after;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;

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

	/**
	 * After a pause of the JVM, commands time out although their responses have arrived.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("merge")
	void connectionIsClosedAfterATimeoutOnlyIfItStaysSilent(boolean responds) {
		StatefulRedisConnection<String, String> open = mock();
		given(open.isOpen()).willReturn(true);
		List<AsyncCommand<String, String, Object>> sent = new ArrayList<>();
		RedisClusterAsyncCommands<String, String> commands = mock((call) -> {
			sent.add(new AsyncCommand<>(new Command<>(CommandType.EVALSHA, null)));
			return sent.get(sent.size() - 1);
		});
		var lettuce = new LettuceTransport<StatefulRedisConnection<String, String>>(
				() -> CompletableFuture.completedFuture(open), (any) -> commands, CompletableFuture::new,
				new RedisKeys("test"), /* cluster= */ false, /* countsAllListeners= */ true);
		ScriptCall call = new ScriptCall(LockScript.RELEASE, List.of("a"), new String[0], (reply, failure) -> {
		});
		List.of(call, call, call).forEach(lettuce::send);
		// Loads the classes, which could take longer than the connection has to respond.
		sent.get(0).complete(List.of(1L));
		LettuceFailure.of("warm up", new RedisCommandTimeoutException());
		sent.get(1).completeExceptionally(new RedisCommandTimeoutException());
		if (responds) {
			sent.get(2).complete(List.of(1L));
		}
		verify(open, responds ? after(600).never() : timeout(10_000)).closeAsync();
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
