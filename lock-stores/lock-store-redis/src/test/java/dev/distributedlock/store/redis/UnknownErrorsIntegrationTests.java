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

import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.TcpProxy;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests callers while the server replies with an error that the store does not know, as
 * proxies and managed services do during an outage.
 */
@Tag("merge")
class UnknownErrorsIntegrationTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42);

	@ParameterizedTest
	@ValueSource(strings = { "redisson", "lettuce" })
	void callerRetriesWithinItsWaitTimeAndOtherwiseSeesTheReply(String client) {
		// The server itself replies with an unknown error to a command that is renamed.
		try (RedisServer failing = RedisServer.start("--rename-command", "GETSET", "");
				RedisServer healthy = RedisServer.start();
				TcpProxy address = new TcpProxy(failing.port());
				ConnectedStore connected = ConnectedStore.open(client, address.port());
				DefaultLockRegistry locks = DefaultLockRegistry.builder(connected.store())
					.commandTimeout(Duration.ofSeconds(15))
					.build()) {
			assertThatExceptionOfType(LockStoreException.class)
				.isThrownBy(() -> locks.acquire(ORDER.waitTime(Duration.ofMillis(300))))
				.withMessageContaining("Unknown Redis command")
				.matches(LockStoreException::isRetryable);
			failing.send("CONFIG", "RESETSTAT");
			var waiting = locks.acquireAsync(LockRequest.of("orders", 43).waitTime(Duration.ofMinutes(1)));
			Awaitility.await("an attempt has failed")
				.atMost(Duration.ofSeconds(30))
				.until(() -> String.valueOf(failing.send("INFO", "commandstats")).contains("cmdstat_time"));
			address.leadTo(healthy.port());
			address.reset();
			assertThat(waiting).succeedsWithin(Duration.ofMinutes(1));
			waiting.toCompletableFuture().join().close();
		}
	}

}
