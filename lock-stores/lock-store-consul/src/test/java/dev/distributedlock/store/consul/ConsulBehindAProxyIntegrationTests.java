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
package dev.distributedlock.store.consul;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import com.sun.net.httpserver.HttpServer;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.record.RecordLockStore;
import dev.distributedlock.testsupport.ConsulServer;
import dev.distributedlock.testsupport.TcpProxy;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a proxy in front of Consul that loses its route, and responds itself.
 */
class ConsulBehindAProxyIntegrationTests {

	private static final LockKey KEY = LockKey.of("orders", 42);

	private static final Duration LEASE = Duration.ofMinutes(10);

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	@ParameterizedTest
	@ValueSource(ints = { 404, 200 })
	void responseOfTheProxyNeitherLosesNorGrantsALock(int status) throws IOException {
		ConsulServer.SHARED.assumePresent();
		int consul = URI.create(ConsulServer.SHARED.url()).getPort();
		HttpServer page = page(status);
		try (TcpProxy proxy = new TcpProxy(consul);
				LockStore store = new RecordLockStore("consul",
						ConsulLockStoreIntegrationTests.open(proxy.url("http"), "t-" + UUID.randomUUID()))) {
			await(() -> store.acquire(attempt(KEY)).thenApply(Acquired.class::isInstance));
			proxy.leadTo(page.getAddress().getPort());
			proxy.reset();
			assertRetryable(store.holder(KEY));
			assertRetryable(store.renew(KEY, "holder", LockStore.ANY_GRANT, LEASE));
			assertRetryable(store.acquire(attempt(LockKey.of("orders", 43))));
			assertRetryable(store.probe());
			proxy.leadTo(consul);
			proxy.reset();
			await(() -> store.renew(KEY, "holder", LockStore.ANY_GRANT, LEASE));
		}
		finally {
			page.stop(0);
		}
	}

	private static AcquireCommand attempt(LockKey key) {
		return new AcquireCommand(key, "holder", "test", LEASE, /* waiting= */ false);
	}

	private static void await(Supplier<CompletionStage<Boolean>> command) {
		Awaitility.await().atMost(PATIENCE).ignoreExceptions().until(() -> command.get().toCompletableFuture().get());
	}

	private static void assertRetryable(CompletionStage<?> response) {
		assertThat(response).failsWithin(PATIENCE)
			.withThrowableThat()
			.havingCause()
			.withMessageNotContaining("orders")
			.matches((ex) -> ex instanceof LockStoreException failure && failure.isRetryable());
	}

	/** Starts a server that responds to each request with a page that quotes its path. */
	private static HttpServer page(int status) throws IOException {
		HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
		server.createContext("/", (exchange) -> {
			try (exchange) {
				exchange.getRequestBody().readAllBytes();
				exchange.sendResponseHeaders(status, 0);
				exchange.getResponseBody()
					.write(("No route for " + exchange.getRequestURI()).getBytes(StandardCharsets.UTF_8));
			}
		});
		server.start();
		return server;
	}

}
