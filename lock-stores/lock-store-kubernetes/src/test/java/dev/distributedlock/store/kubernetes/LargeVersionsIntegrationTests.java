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
package dev.distributedlock.store.kubernetes;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.kubernetes.autoconfigure.KubernetesLockStoreAutoConfiguration;
import dev.distributedlock.testsupport.KubernetesServer;
import dev.distributedlock.testsupport.KubernetesServer.Cluster;
import dev.distributedlock.testsupport.StartupFailure;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests with resource versions of 19 digits. They are ordered, because they share a
 * cluster whose versions cannot decrease.
 */
@TestMethodOrder(OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
class LargeVersionsIntegrationTests {

	/** The time in nanoseconds, as in objects that were published from GKE. */
	private static final long LARGE = 1_798_000_000_000_000_000L;

	private static final LockRequest ORDERS = LockRequest.of("orders").waitTime(Account.PATIENCE);

	@AutoClose
	private static Cluster cluster;

	private static Account account;

	private final String prefix = "t-" + UUID.randomUUID();

	private final Leases leases = account.leases(this.prefix);

	@AutoClose
	private final LockStore store = account.store(cluster.port(), this.prefix, Account.PATIENCE);

	@AutoClose
	private final DefaultLockRegistry one = DefaultLockRegistry.builder(this.store).build();

	@AutoClose
	private final LockStore otherStore = account.store(cluster.port(), this.prefix, Account.PATIENCE);

	@AutoClose
	private final DefaultLockRegistry other = DefaultLockRegistry.builder(this.otherStore).build();

	@BeforeAll
	static void startCluster() {
		cluster = new Cluster();
		account = new Account(cluster.serviceAccount("large", "app", KubernetesServer.VERBS));
	}

	@Test
	@Order(1)
	void locksSurviveTheChangeFromSmallVersions() {
		long released = token(this.one, LockRequest.of("released"));
		LockLease held = this.one.acquire(ORDERS.leaseTime(Duration.ofMinutes(10)));
		cluster.jumpTo(LARGE);
		label(held);
		assertThat(this.other.tryAcquire(ORDERS.waitTime(Duration.ZERO))).isEmpty();
		held.extend(Duration.ofMinutes(20));
		held.close();
		assertThat(token(this.other, ORDERS)).isGreaterThan(held.token());
		assertThat(token(this.one, LockRequest.of("released"))).isGreaterThan(released);
		eventually().until(() -> leases().isEmpty());
	}

	@Test
	@Order(2)
	void uncontendedLockIsOneCreateAndOneDelete() {
		List<Long> tokens = new ArrayList<>();
		application(cluster.serviceAccount(Cluster.AUDITED, "alone", KubernetesServer.VERBS))
			.run((context) -> IntStream.range(0, 3)
				.forEach((i) -> tokens.add(token(context.getBean(LockRegistry.class), ORDERS))));
		assertThat(tokens).isSorted().doesNotHaveDuplicates();
		// The dry runs of the probe come first.
		eventually().untilAsserted(
				() -> assertThat(cluster.requests("alone")).filteredOn((request) -> !request.startsWith("list"))
					.doesNotContain("update 200")
					.endsWith("create 201", "delete 200", "create 201", "delete 200", "create 201", "delete 200"));
	}

	@Test
	@Order(2)
	void tokensOfAContendedLockRise() {
		List<Long> tokens = Collections.synchronizedList(new ArrayList<>());
		IntStream.range(0, 40)
			.mapToObj((i) -> ((i % 2 == 0) ? this.one : this.other).acquireAsync(ORDERS).thenCompose((lease) -> {
				tokens.add(lease.token());
				return lease.closeAsync();
			}).toCompletableFuture())
			.toList()
			.forEach(CompletableFuture::join);
		tokens.add(token(this.one, ORDERS));
		assertThat(tokens).hasSize(41).isSorted().doesNotHaveDuplicates();
		eventually().until(() -> leases().isEmpty());
	}

	@Test
	@Order(2)
	void tokenAfterManyReadersIsLargerAndTheirLeaseIsRemoved() {
		List<LockLease> readers = IntStream.range(0, 30)
			.mapToObj((i) -> this.one.acquireAsync(ORDERS.shared()).toCompletableFuture())
			.toList()
			.stream()
			.map(CompletableFuture::join)
			.toList();
		readers.stream()
			.map((reader) -> reader.closeAsync().toCompletableFuture())
			.toList()
			.forEach(CompletableFuture::join);
		eventually().until(() -> leases().isEmpty());
		long next = token(this.other, ORDERS);
		assertThat(readers).extracting(LockLease::token).doesNotHaveDuplicates().allMatch((token) -> token < next);
	}

	@Test
	@Order(2)
	void labelDoesNotEndANewLock() {
		LockLease held = this.one.acquire(ORDERS);
		label(held);
		held.close();
		assertThat(token(this.other, ORDERS)).isGreaterThan(held.token());
	}

	@Test
	@Order(2)
	void offsetThatLeavesNoRoomFailsStartup() {
		application(account.folder()).withPropertyValues("distributed-lock.kubernetes.token-offset=2000000000000000000")
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("17980000000000", "2000000000000000000");
				assertThat(analysis.getAction()).contains("distributed-lock.kubernetes.token-offset");
			});
	}

	@Test
	@Order(3)
	void versionThatIsTooLargeFailsStartup() {
		cluster.jumpTo(9_223_000_000_000_000_000L);
		application(account.folder()).run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("92230000000000");
			assertThat(analysis.getAction()).contains("another store");
		});
	}

	private ApplicationContextRunner application(Path files) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(KubernetesLockStoreAutoConfiguration.class,
					DistributedLockAutoConfiguration.class))
			.withPropertyValues("distributed-lock.store=kubernetes", "distributed-lock.command-timeout=60s",
					"distributed-lock.kubernetes.connect-timeout=50s", "KUBERNETES_SERVICE_HOST=127.0.0.1",
					"KUBERNETES_SERVICE_PORT=" + cluster.port(),
					"distributed-lock.kubernetes.service-account-directory=" + files);
	}

	private void label(LockLease lease) {
		assertThat(cluster.call("PATCH", this.leases.path(lease.key()), "{'metadata':{'labels':{'team':'shop'}}}")
			.statusCode()).isEqualTo(200);
	}

	private List<Json> leases() {
		return Json.parse(cluster.call("GET", this.leases.selection(), "").body()).at("items").elements();
	}

	private static long token(LockRegistry registry, LockRequest request) {
		try (LockLease lease = registry.acquire(request)) {
			return lease.token();
		}
	}

	private static ConditionFactory eventually() {
		return Awaitility.await().atMost(Account.PATIENCE);
	}

}
