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
package dev.distributedlock.autoconfigure.actuate.endpoint;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockSettings;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.definition.LockDefinition;
import dev.distributedlock.definition.LockDefinitions;
import dev.distributedlock.internal.Sha256;
import dev.distributedlock.testsupport.FixedLocks;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.json.BasicJsonTester;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the operators' view of locks on a real web server.
 */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		classes = LocksEndpointWebIntegrationTests.Application.class,
		properties = { "management.endpoints.web.exposure.include=locks,health",
				"management.endpoint.health.show-details=always", "distributed-lock.instance-name=inventory-3",
				"distributed-lock.enabled=false" })
@Tag("merge")
class LocksEndpointWebIntegrationTests {

	// printf %s orders:alice | sha256sum
	private static final String FINGERPRINT = "orders:sha256/8314733e";

	private final BasicJsonTester json = new BasicJsonTester(getClass());

	private final HttpClient client = HttpClient.newHttpClient();

	@LocalServerPort
	private int port;

	@Autowired
	private FixedLocks locks;

	@BeforeEach
	void reset() {
		this.locks.held.clear();
		this.locks.waiting.clear();
		this.locks.holders.clear();
		this.locks.lookupFailure = null;
	}

	@Test
	void locksAreDescribedWithFingerprintsOfKeys() throws Exception {
		this.locks.contend("orders", "alice");
		HttpResponse<String> response = get("/actuator/locks");
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(response.body()).doesNotContain("alice");
		assertThat(this.json.from(response.body())).isStrictlyEqualToJson(
				"""
						{"store": "fixed", "instance": "inventory-3",
						 "definitions": [{"name": "orders", "location": "OrderService.pay", "key": "#id",
						   "mode": "permits=3", "fair": false, "inTransaction": false,
						   "whenBusy": "SKIP",
						   "options": {"waitTime": "PT2S", "leaseTime": "PT20S", "renew": true, "maxHold": "PT0S", "warnAfter": "PT5M",
						     "maxKeys": 100},
						   "configured": {"waitTime": "PT2S"}, "declared": {"waitTime": "PT1S", "leaseTime": "PT20S"}}],
						 "configured": {"orders": {"waitTime": "PT2S"}},
						 "held": [{"name": "orders", "key": "%1$s", "token": 7, "state": "HELD", "thread": "http-1",
						   "heldFor": "PT12S", "remaining": "PT18.5S", "mode": "exclusive"}],
						 "waiting": [{"name": "orders", "key": "%1$s", "thread": "http-2", "waitingFor": "PT0.25S"}]}
						"""
					.formatted(FINGERPRINT));
	}

	@Test
	void holderOnAnyInstanceIsFoundByNameAndKey() throws Exception {
		hold(LockKey.of("orders", "alice"));
		HttpResponse<String> response = get("/actuator/locks/orders?key=alice");
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(this.json.from(response.body())).isStrictlyEqualToJson("""
				{"name": "orders", "key": "%s", "held": true,
				 "holder": {"instance": "web-1", "token": 42, "heldFor": "PT3S", "remaining": "PT27S",
				   "mode": "unknown", "others": 0}}
				""".formatted(FINGERPRINT));
	}

	@Test
	void secretFingerprintsCannotBeProbedWithGuessedKeys() throws Exception {
		Sha256.useSecret("known to few");
		try {
			assertThat(get("/actuator/locks/orders?key=alice").statusCode()).isEqualTo(403);
			assertThat(get("/actuator/locks?cluster=true&name=alice").statusCode()).isEqualTo(400);
			assertThat(get("/actuator/locks?name=orders").statusCode()).isEqualTo(200);
		}
		finally {
			Sha256.useSecret(null);
		}
	}

	@Test
	void partsWithSeparatorsDoNotMatchAnotherIdentity() throws Exception {
		hold(LockKey.of("orders", "eu", "42"));
		assertThat(get("/actuator/locks/orders?key=eu:42").body()).contains("\"held\":false");
		assertThat(get("/actuator/locks/orders?identity=orders:eu:42").body()).contains("\"held\":true");
	}

	@Test
	void lockWithoutNameIsFoundByItsKeyAlone() throws Exception {
		hold(LockKey.of("42"));
		assertThat(get("/actuator/locks/42").body()).contains("\"held\":true");
	}

	@Test
	void freeLockIsNotHeld() throws Exception {
		assertThat(this.json.from(get("/actuator/locks/orders?key=alice").body())).isStrictlyEqualToJson("""
				{"name": "orders", "key": "%s", "held": false}
				""".formatted(FINGERPRINT));
	}

	@Test
	void invalidIdentityIsABadRequest() throws Exception {
		assertThat(get("/actuator/locks/orders?key=").statusCode()).isEqualTo(400);
		assertThat(get("/actuator/locks/orders?identity=a%7Bb").statusCode()).isEqualTo(400);
		assertThat(get("/actuator/locks/orders?key=a&identity=b").statusCode()).isEqualTo(400);
	}

	@Test
	void unresponsiveStoreIsServiceUnavailable() throws Exception {
		this.locks.lookupFailure = new LockStoreException("gone", null, true);
		assertThat(get("/actuator/locks/orders?key=alice").statusCode()).isEqualTo(503);
	}

	@Test
	void storeThatCannotListItsLocksIsABadRequest() throws Exception {
		HttpResponse<String> response = get("/actuator/locks?cluster=true");
		assertThat(response.statusCode()).isEqualTo(400);
		assertThat(response.body()).contains("\"reason\":\"", "cannot be listed");
	}

	@Test
	void thereIsNothingToDelete() throws Exception {
		HttpRequest delete = HttpRequest.newBuilder(uri("/actuator/locks/orders?key=alice")).DELETE().build();
		assertThat(this.client.send(delete, HttpResponse.BodyHandlers.ofString()).statusCode()).isIn(404, 405);
	}

	@Test
	void componentIsInHealthButNotInLiveness() throws Exception {
		String health = get("/actuator/health/distributedLock").body();
		assertThat(this.json.from(health)).extractingJsonPathValue("$.status").isEqualTo("UP");
		assertThat(this.json.from(health)).extractingJsonPathValue("$.details.store").isEqualTo("fixed");
		assertThat(get("/actuator/health/liveness").body()).doesNotContain("distributedLock");
	}

	private void hold(LockKey key) {
		this.locks.holders.put(key, new LockHolder("web-1", 42, Duration.ofSeconds(3), Duration.ofSeconds(27)));
	}

	private HttpResponse<String> get(String path) throws IOException, InterruptedException {
		return send(this.port, path);
	}

	private URI uri(String path) {
		return URI.create("http://127.0.0.1:" + this.port + path);
	}

	private static HttpResponse<String> send(int port, String path) throws IOException, InterruptedException {
		return HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
					HttpResponse.BodyHandlers.ofString());
	}

	@Nested
	@TestPropertySource(properties = "management.endpoint.locks.show-values=always")
	class KeysAreShown {

		@LocalServerPort
		private int port;

		@Autowired
		private FixedLocks locks;

		@Test
		void keysAreShownWhenConfigured() throws Exception {
			this.locks.contend("orders", "alice");
			assertThat(send(this.port, "/actuator/locks").body()).contains("\"key\":\"orders:alice\"")
				.doesNotContain("sha256");
		}

	}

	@Nested
	@TestPropertySource(properties = "management.endpoint.locks.show-values=when-authorized")
	class KeysAreShownToTheAuthorized {

		@LocalServerPort
		private int port;

		@Autowired
		private FixedLocks locks;

		@Test
		void keysAreNotShownToAnybody() throws Exception {
			this.locks.contend("orders", "alice");
			assertThat(send(this.port, "/actuator/locks").body()).contains("sha256").doesNotContain("alice");
		}

	}

	@Configuration(proxyBeanMethods = false)
	// Its health check would query a server.
	@EnableAutoConfiguration(
			excludeName = "org.springframework.boot.cassandra.autoconfigure.CassandraAutoConfiguration")
	@EnableConfigurationProperties(DistributedLockProperties.class)
	static class Application {

		@Bean
		FixedLocks locks() {
			return new FixedLocks();
		}

		@Bean
		LockSettings lockSettings() {
			return new LockSettings(LockOptions.NONE,
					Map.of("orders", LockOptions.builder().waitTime(Duration.ofSeconds(2)).build()));
		}

		@Bean
		LockDefinitions lockDefinitions() {
			return () -> List.of(new LockDefinition("orders", "OrderService.pay", "#id",
					LockOptions.builder().waitTime(Duration.ofSeconds(1)).leaseTime(Duration.ofSeconds(20)).build(),
					new LockDefinition.Behavior(3, false, "SKIP")));
		}

	}

}
