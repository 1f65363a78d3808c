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
package dev.distributedlock.faults;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.redis.LettuceLockStore;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.TcpProxy;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.config.ReadMode;
import org.redisson.config.SubscriptionMode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A master behind a fixed address, such as a Kubernetes service, is demoted and keeps its
 * connections. Only new ones lead to its successor.
 */
@Tag("proof")
class FixedAddressIntegrationTests {

	private final RedisKeys keys = new RedisKeys();

	private final RedisServer master = RedisServer.start("--repl-diskless-sync-delay", "0");

	private final RedisServer successor = RedisServer.start("--replicaof", "127.0.0.1",
			Integer.toString(this.master.port()), "--repl-diskless-sync-delay", "0");

	private final TcpProxy address = new TcpProxy("127.0.0.1", this.master.port());

	@BeforeEach
	void awaitReplica() {
		awaitLink(this.successor);
	}

	@AfterEach
	void stop() {
		this.address.close();
		this.successor.close();
		this.master.close();
	}

	@ParameterizedTest
	@CsvSource({ "single, 8, 0", "single, 8, 1", "single, 3, 0", "replicated, 8, 1", "replicated, 3, 0" })
	void locksContinueWithTheNewMaster(String mode, int pool, int replicas) {
		RedissonClient client = Redisson.create(config(mode, pool));
		try (RedissonLockStore store = new RedissonLockStore(client, this.keys.prefix(), replicas);
				DefaultLockRegistry locks = DefaultLockRegistry.builder(store).build()) {
			// as many connections as the pool may have
			acquireTogether(locks, "before").forEach(LockLease::close);
			LockLease held = locks.acquire(request("held"));
			Awaitility.await("the replica has the grant")
				.atMost(Duration.ofSeconds(20))
				.until(() -> this.keys.on(this.successor).stream().anyMatch((key) -> key.endsWith(":held")));
			this.successor.send("REPLICAOF", "NO", "ONE");
			this.master.send("REPLICAOF", "127.0.0.1", Integer.toString(this.successor.port()));
			awaitLink(this.master);
			assertThatExceptionOfType(LockStoreException.class)
				.isThrownBy(() -> locks.acquire(request("meanwhile").waitTime(Duration.ofSeconds(5))))
				.withMessageContaining("READONLY");
			this.address.leadTo(this.successor.port());
			acquireTogether(locks, "after").forEach(LockLease::close);
			assertThat(held.isValid()).isTrue();
			held.close();
			this.keys.assertNoneLeft(this.successor);
		}
		finally {
			client.shutdown(0, 2, TimeUnit.SECONDS);
		}
	}

	/** The new master would keep the lock for the rest of its lease. */
	@ParameterizedTest
	@ValueSource(strings = { "redisson", "lettuce" })
	void releaseThatTheNewMasterLacksIsRepeated(String client) {
		try (TestClient former = new TestClient(client, this.address.url("redis"));
				TestClient next = new TestClient(client, this.successor.url())) {
			LockLease held = former.locks.acquire(request("held"));
			awaitSubscription();
			releaseAfterPromotion(List.of(held));
			this.address.leadTo(this.successor.port());
			this.address.reset();
			former.locks.acquire(request("other")).close();
			next.locks.acquire(request("held")).close();
			this.keys.assertNoneLeft(this.successor);
		}
	}

	/** Lettuce may notice the end of its subscription only after the last command. */
	@Test
	void subscriptionOfLettuceFollowsItsCommands() {
		try (TestClient former = new TestClient("lettuce", this.address.url("redis"));
				TestClient next = new TestClient("lettuce", this.successor.url())) {
			LockLease held = former.locks.acquire(request("held"));
			awaitSubscription();
			releaseAfterPromotion(List.of(held));
			this.address.leadTo(this.successor.port());
			this.master.send("CLIENT", "KILL", "TYPE", "normal");
			former.locks.acquire(request("other")).close();
			next.locks.acquire(request("held")).close();
		}
	}

	private void awaitSubscription() {
		Awaitility.await("it listens, as for every lock that is held for a second")
			.atMost(Duration.ofSeconds(20))
			.until(() -> !Objects.equals(this.master.send("PUBSUB", "CHANNELS"), List.of()));
	}

	/** The instance has never waited, so no subscription notifies it of the failover. */
	@ParameterizedTest
	@ValueSource(strings = { "redisson", "lettuce" })
	void instanceIsNotDeniedByGrantsThatItHasReleased(String client) {
		try (TestClient former = new TestClient(client, this.address.url("redis"))) {
			List<LockRequest> requests = List.of(request("first"), request("second").shared(), request("third"));
			releaseAfterPromotion(requests.stream().map(former.locks::acquire).toList());
			this.address.leadTo(this.successor.port());
			this.address.reset();
			former.locks.acquire(request("first")).close();
			former.locks.acquire(request("second")).close();
			Awaitility.await("an attempt that does not wait")
				.atMost(Duration.ofSeconds(20))
				.until(() -> former.locks.tryAcquire(request("third").waitTime(Duration.ZERO)), Optional::isPresent)
				.orElseThrow()
				.close();
			this.keys.assertNoneLeft(this.successor);
		}
	}

	/** The connections are not cut, so a subscription stays with the demoted master. */
	@ParameterizedTest
	@ValueSource(strings = { "redisson", "lettuce" })
	void releasesAreRepeatedWhenCommandsHaveLeftADemotedMaster(String client) {
		try (TestClient former = new TestClient(client, this.address.url("redis"));
				TestClient next = new TestClient(client, this.successor.url())) {
			releaseAfterPromotion(List.of(former.locks.acquire(request("held"))));
			this.master.send("REPLICAOF", "127.0.0.1", Integer.toString(this.successor.port()));
			this.address.leadTo(this.successor.port());
			Awaitility.await("the release is repeated").atMost(Duration.ofSeconds(30)).until(() -> {
				former.locks.acquire(request("other")).close();
				return this.keys.on(this.successor).stream().noneMatch((key) -> key.endsWith(":held"));
			});
			next.locks.acquire(request("held")).close();
		}
	}

	/** Leaves the successor with grants whose releases it has missed. */
	private void releaseAfterPromotion(List<LockLease> leases) {
		this.master.send("SET", "replicated", "1");
		Awaitility.await("the replica has the grants")
			.atMost(Duration.ofSeconds(20))
			.until(() -> this.successor.send("GET", "replicated") != null);
		this.successor.send("REPLICAOF", "NO", "ONE");
		leases.forEach(LockLease::close);
		assertThat(this.keys.on(this.successor)).filteredOn((key) -> key.contains(":lock:")).hasSameSizeAs(leases);
	}

	private static List<LockLease> acquireTogether(DefaultLockRegistry locks, String name) {
		List<CompletableFuture<LockLease>> all = IntStream.range(0, 20)
			.mapToObj((i) -> locks.acquireAsync(request(name + i)).toCompletableFuture())
			.toList();
		return all.stream().map(CompletableFuture::join).toList();
	}

	private static LockRequest request(String name) {
		return LockRequest.of(name).waitTime(Duration.ofSeconds(10)).leaseTime(Duration.ofMinutes(1));
	}

	private Config config(String mode, int pool) {
		Config config = new Config().setSlavesSyncTimeout(1000);
		config.setThreads(2).setNettyThreads(2);
		if (mode.equals("single")) {
			config.useSingleServer()
				.setAddress(this.address.url("redis"))
				.setConnectionMinimumIdleSize(1)
				.setConnectionPoolSize(pool);
		}
		else {
			config.useMasterSlaveServers()
				.setMasterAddress(this.address.url("redis"))
				.setReadMode(ReadMode.MASTER)
				.setSubscriptionMode(SubscriptionMode.MASTER)
				.setMasterConnectionMinimumIdleSize(1)
				.setMasterConnectionPoolSize(pool);
		}
		return config;
	}

	private static void awaitLink(RedisServer replica) {
		Awaitility.await("the replica follows")
			.atMost(Duration.ofSeconds(30))
			.until(() -> String.valueOf(replica.send("INFO", "replication")).contains("master_link_status:up"));
	}

	/** An instance with a client of its own. */
	private final class TestClient implements AutoCloseable {

		private final Runnable end;

		private final LockStore store;

		private final DefaultLockRegistry locks;

		TestClient(String client, String url) {
			String prefix = FixedAddressIntegrationTests.this.keys.prefix();
			if (client.equals("lettuce")) {
				Duration timeout = Duration.ofSeconds(5);
				RedisClient lettuce = RedisClient.create();
				lettuce.setOptions(LettuceLockStore.options(timeout));
				RedisURI uri = RedisURI.create(url);
				uri.setTimeout(timeout);
				this.store = new LettuceLockStore(lettuce, uri, prefix);
				this.end = () -> lettuce.shutdown(Duration.ZERO, timeout);
			}
			else {
				Config config = new Config();
				config.setThreads(2)
					.setNettyThreads(2)
					.useSingleServer()
					.setAddress(url)
					.setConnectionMinimumIdleSize(1);
				RedissonClient redisson = Redisson.create(config);
				this.store = new RedissonLockStore(redisson, prefix);
				this.end = () -> redisson.shutdown(0, 2, TimeUnit.SECONDS);
			}
			this.locks = DefaultLockRegistry.builder(this.store).build();
		}

		@Override
		public void close() {
			this.locks.close();
			this.store.close();
			this.end.run();
		}

	}

}
