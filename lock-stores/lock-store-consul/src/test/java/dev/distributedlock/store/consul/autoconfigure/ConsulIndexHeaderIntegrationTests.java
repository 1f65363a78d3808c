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
package dev.distributedlock.store.consul.autoconfigure;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.store.consul.ConsulKeys;
import dev.distributedlock.testsupport.ConsulServer;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the upgrade step in {@code CHANGELOG.md} for a proxy that removes the headers
 * of Consul's responses. The failure without the index is not tested here, because
 * startup retries it for many seconds.
 */
class ConsulIndexHeaderIntegrationTests {

	private static final String INDEX = "X-Consul-Index";

	private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	@Test
	void applicationStartsAndLocksBehindAProxyThatPassesOnlyTheIndexOn() throws IOException {
		ConsulServer.SHARED.assumePresent();
		String prefix = "proxied-" + UUID.randomUUID();
		ExecutorService threads = Executors.newCachedThreadPool();
		HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
		proxy.createContext("/", this::forward);
		proxy.setExecutor(threads);
		proxy.start();
		try {
			ApplicationContextRunner application = new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(ConsulLockStoreAutoConfiguration.class,
						DistributedLockAutoConfiguration.class))
				.withPropertyValues("distributed-lock.store=consul", "distributed-lock.key-prefix=" + prefix,
						"distributed-lock.consul.url=http://127.0.0.1:" + proxy.getAddress().getPort());
			application.run((context) -> {
				ConsulKeys keys = new ConsulKeys(ConsulServer.SHARED.url());
				try (LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("orders", 42))) {
					assertThat(lease.isValid()).isTrue();
					assertThat(keys.of("distributed-lock/" + prefix)).hasSize(1);
				}
				assertThat(keys.of("distributed-lock/" + prefix)).isEmpty();
			});
		}
		finally {
			proxy.stop(0);
			threads.shutdownNow();
		}
	}

	private void forward(HttpExchange exchange) throws IOException {
		try (exchange) {
			HttpRequest request = HttpRequest
				.newBuilder(URI.create(ConsulServer.SHARED.url()).resolve(exchange.getRequestURI()))
				.method(exchange.getRequestMethod(),
						BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()))
				.build();
			HttpResponse<byte[]> response = this.client.send(request, BodyHandlers.ofByteArray());
			response.headers().allValues(INDEX).forEach((index) -> exchange.getResponseHeaders().add(INDEX, index));
			exchange.sendResponseHeaders(response.statusCode(), 0);
			exchange.getResponseBody().write(response.body());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
