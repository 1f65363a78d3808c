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
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.testsupport.RedisCluster;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RedisVersion;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.RedisClusterClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.api.RedissonClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Real servers that are so full that they evict every key with an expiry, before each
 * command.
 */
@Tag("merge")
class EvictionIntegrationTests {

	private static final Duration LEASE = Duration.ofMinutes(5);

	private static final Duration TIMEOUT = Duration.ofSeconds(15);

	private static final List<LockKey> KEYS = IntStream.range(0, 20).mapToObj((i) -> LockKey.of("orders", i)).toList();

	private final Deque<AutoCloseable> resources = new ArrayDeque<>();

	@AfterEach
	void close() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "volatile-lru", "volatile-lfu", "volatile-random", "volatile-ttl" })
	void locksSurviveWithBothClients(String policy) {
		RedisServer server = closing(RedisServer.start("--maxmemory-policy", policy));
		RedisClient client = RedisClient.create();
		client.setOptions(LettuceLockStore.options(TIMEOUT));
		this.resources.push(() -> client.shutdown(Duration.ZERO, TIMEOUT));
		LockStore lettuce = closing(new LettuceLockStore(client, RedisURI.create(server.url()), "lock"));
		LockStore redisson = store(Clients.connect(server), RecoveryOptions.DEFAULTS);
		assertLocksSurvive(List.of(server), lettuce, redisson);
		assertLocksSurvive(List.of(server), redisson, lettuce);
	}

	@Test
	@Tag("proof")
	void locksSurviveInACluster() {
		RedisVersion.REDIS_7.assumePresent();
		RedisCluster cluster = closing(
				RedisCluster.start(RedisVersion.REDIS_7, 3, "--maxmemory-policy", "volatile-lru"));
		RedisClusterClient client = RedisClusterClient.create(RedisURI.create(cluster.first().url()));
		client.setOptions(LettuceLockStore.clusterOptions(TIMEOUT));
		this.resources.push(() -> client.shutdown(Duration.ZERO, TIMEOUT));
		LockStore lettuce = closing(new LettuceLockStore(client, "lock"));
		LockStore redisson = store(Clients.connect(cluster), RecoveryOptions.DEFAULTS);
		assertLocksSurvive(cluster.masters(), lettuce, redisson);
		assertLocksSurvive(cluster.masters(), redisson, lettuce);
	}

	@Test
	void locksSurviveWithoutRecoveryAndWithoutThePermissionToReadThePolicy() {
		RedisServer server = closing(RedisServer.start("--maxmemory-policy", "volatile-lru"));
		RedissonClient one = Clients.connect(server);
		RedissonClient two = Clients.connect(server);
		server.send("ACL", "SETUSER", "default", "-info");
		assertLocksSurvive(List.of(server), store(one, RecoveryOptions.DISABLED), store(two, RecoveryOptions.DISABLED));
	}

	/** An instance of an earlier version has given the roster an expiry. */
	@Test
	void rosterLosesItsExpiryOnceTheUserMayPersistIt() {
		String roster = "lock:{b00}:roster";
		RedisServer server = closing(RedisServer.start("--maxmemory-policy", "volatile-lru"));
		server.send("ACL", "SETUSER", "default", "-persist");
		LockStore store = store(Clients.connect(server), RecoveryOptions.DEFAULTS);
		assertThat(attempt(store, 0, "holder")).isInstanceOf(Acquired.class);
		assertThat(server.send("EXPIRE", roster, "3600")).isEqualTo(1L);
		Awaitility.await("a heartbeat that sets its own expiry")
			.atMost(TIMEOUT)
			.untilAsserted(() -> assertThat((Long) server.send("TTL", roster)).isBetween(1L, 60L));
		server.send("ACL", "SETUSER", "default", "+persist");
		Awaitility.await("a heartbeat that removes the expiry")
			.atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(server.send("TTL", roster)).isEqualTo(-1L));
	}

	@Test
	void locksSurviveWithANameMapper() {
		RedisServer server = closing(RedisServer.start("--maxmemory-policy", "volatile-lru"));
		LockStore store = store(Clients.connect(server,
				(config) -> TenantMapper.set(config, /* required= */ false)), RecoveryOptions.DEFAULTS);
		assertLocksSurvive(List.of(server), store, store);
	}

	@ParameterizedTest
	@ValueSource(strings = { "noeviction", "allkeys-lru" })
	void otherPoliciesGetNoCopies(String policy) {
		RedisServer server = closing(RedisServer.start("--maxmemory-policy", policy));
		LockStore store = store(Clients.connect(server), RecoveryOptions.DEFAULTS);
		assertThat(attempt(store, 0, "holder")).isInstanceOf(Acquired.class);
		assertThat(new RedisStoreView(server, "lock").all()).noneMatch((name) -> name.contains(":cop"));
	}

	private static void assertLocksSurvive(List<RedisServer> servers, LockStore holder, LockStore other) {
		join(other.probe());
		List<RenewCommand> grants = IntStream.range(0, KEYS.size())
			.mapToObj((i) -> new RenewCommand(KEYS.get(i), "holder", ((Acquired) attempt(holder, i, "holder")).token(),
					LEASE))
			.toList();
		servers.forEach((server) -> server.send("CONFIG", "SET", "maxmemory", "1"));
		for (RedisServer server : servers) {
			Awaitility.await().atMost(TIMEOUT).until(() -> List.of().equals(server.send("KEYS", "*}:lock:*")));
		}
		assertThat(join(other.list(LockKey.of("orders"), 100))).map(StoredLock::key)
			.containsExactlyInAnyOrderElementsOf(KEYS);
		assertThat(holder.renewAll(grants)).allMatch(EvictionIntegrationTests::join);
		RenewCommand revoked = grants.get(0);
		assertThat(join(other.revoke(revoked.key(), revoked.token()))).isTrue();
		for (RenewCommand grant : grants.subList(1, grants.size())) {
			assertThat(join(other.acquire(new AcquireCommand(grant.key(), "rival", "shop", LEASE, false))))
				.isInstanceOf(Denied.class);
			assertThat(join(holder.release(grant.key(), "holder", grant.token()))).isTrue();
		}
		servers.forEach((server) -> server.send("CONFIG", "SET", "maxmemory", "0"));
		assertThat(join(other.list(null, 100))).isEmpty();
		assertThat(new RedisStoreView(servers, "lock").entries()).isEmpty();
	}

	/** Every second lock is shared. */
	private static AcquireResult attempt(LockStore store, int key, String owner) {
		return join(store.acquire(new AcquireCommand(KEYS.get(key), owner, "shop", LEASE, false, 1, 1 + key % 2)));
	}

	private LockStore store(RedissonClient client, RecoveryOptions recovery) {
		this.resources.push(() -> client.shutdown(0, 2, TimeUnit.SECONDS));
		return closing(new RedissonLockStore(client, "lock", 0, recovery));
	}

	private <T extends AutoCloseable> T closing(T resource) {
		this.resources.push(resource);
		return resource;
	}

	private static <T> T join(CompletionStage<T> stage) {
		return stage.toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join();
	}

}
