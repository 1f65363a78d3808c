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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.redis.RecoveryOptions;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Grants that count when a replica has them.
 */
@Tag("proof")
class ReplicasIntegrationTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 42)
		.waitTime(Duration.ofSeconds(5))
		.leaseTime(Duration.ofSeconds(30));

	private final RedisServer master = RedisServer.start("--repl-diskless-sync-delay", "0");

	private final RedisServer replica = replicaOf(this.master);

	private final RedissonClient client = client(this.master);

	private final RedissonLockStore store = new RedissonLockStore(this.client, "lock", 1);

	private final DefaultLockRegistry locks = DefaultLockRegistry.builder(this.store)
		.commandTimeout(Duration.ofSeconds(1))
		.build();

	private static RedisServer replicaOf(RedisServer master) {
		return RedisServer.start("--replicaof", "127.0.0.1", Integer.toString(master.port()),
				"--repl-diskless-sync-delay", "0");
	}

	private static RedissonClient client(RedisServer server) {
		Config config = new Config().setSlavesSyncTimeout(300);
		config.useSingleServer()
			.setAddress(server.url())
			.setConnectionMinimumIdleSize(1)
			.setConnectionPoolSize(8)
			.setTimeout(1000);
		return Node.connect(config);
	}

	@BeforeEach
	void awaitReplica() {
		awaitLink(this.replica);
	}

	private static void awaitLink(RedisServer replica) {
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.until(() -> String.valueOf(replica.send("INFO", "replication")).contains("master_link_status:up"));
	}

	@AfterEach
	void close() {
		this.locks.close();
		this.store.close();
		this.client.shutdown();
		this.replica.close();
		this.master.close();
	}

	@Test
	void lockSurvivesTheEndOfTheMaster() {
		LockLease lease = this.locks.acquire(ORDER);
		long token = lease.token();
		this.master.kill();
		this.replica.send("REPLICAOF", "NO", "ONE");
		RedissonClient other = client(this.replica);
		try (RedissonLockStore promoted = new RedissonLockStore(other, "lock", 0, RecoveryOptions.DISABLED);
				DefaultLockRegistry others = DefaultLockRegistry.builder(promoted).build()) {
			assertThat(others.tryAcquire(ORDER)).isEmpty();
			assertThat(others.findHolder(ORDER.key()).orElseThrow().token()).isEqualTo(token);
		}
		finally {
			other.shutdown();
		}
		// Its own master is gone for good.
		lease.close();
	}

	/**
	 * A master is paused until a replica has taken its place, and then continues with the
	 * other replica until that one is reconfigured to follow the new master.
	 */
	@ParameterizedTest
	@CsvSource({ "1, true", "2, false" })
	void onlyTheConfirmationOfAllReplicasPreventsASecondHolder(int replicas, boolean second) {
		LockRequest request = ORDER.waitTime(Duration.ofSeconds(20)).leaseTime(Duration.ofSeconds(5));
		RedissonClient promoted = client(this.replica);
		try (RedisServer other = replicaOf(this.master);
				RedissonLockStore store = new RedissonLockStore(this.client, "lock", replicas);
				DefaultLockRegistry registry = DefaultLockRegistry.builder(store).build();
				RedissonLockStore next = new RedissonLockStore(promoted, "lock", 0, RecoveryOptions.DISABLED);
				DefaultLockRegistry others = DefaultLockRegistry.builder(next).build()) {
			awaitLink(other);
			LockLease lease = registry.acquire(request);
			this.master.pause();
			this.replica.send("REPLICAOF", "NO", "ONE");
			this.master.resume();
			try (LockLease ofOthers = others.acquire(request)) {
				assertThat(lease.isValid()).isEqualTo(second);
				assertThat(ofOthers.token()).isGreaterThan(lease.token());
			}
		}
		finally {
			promoted.shutdown();
		}
	}

	@Test
	void grantThatNoReplicaHasIsGivenBack() {
		this.locks.acquire(ORDER).close();
		this.replica.pause();
		assertThatExceptionOfType(LockStoreException.class)
			.isThrownBy(() -> this.locks.acquire(ORDER.waitTime(Duration.ofSeconds(3))))
			.withMessageContaining("only 0 of 1 replicas");
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.until(() -> Objects.equals(this.master.send("KEYS", "lock:*:lock:*"), List.of()));
		this.replica.resume();
		Awaitility.await().atMost(Duration.ofSeconds(20)).ignoreExceptions().until(() -> {
			this.locks.acquire(ORDER).close();
			return true;
		});
	}

	@Test
	void forgottenScriptsAreSentAgain() {
		for (int i = 0; i < 3; i++) {
			this.locks.acquire(ORDER).close();
			this.master.send("SCRIPT", "FLUSH");
		}
	}

	/** A promoted replica lacks the scripts while the former master is still down. */
	@Test
	void forgottenScriptsAreSentWhileAnotherServerIsDown() {
		RedisServer other = replicaOf(this.master);
		awaitLink(other);
		Config config = new Config().setSlavesSyncTimeout(10_000);
		config.useMasterSlaveServers()
			.setMasterAddress(this.master.url())
			.addSlaveAddress(this.replica.url(), other.url())
			.setMasterConnectionMinimumIdleSize(1)
			.setSlaveConnectionMinimumIdleSize(1);
		RedissonClient three = Node.connect(config);
		try (RedissonLockStore store = new RedissonLockStore(three, "lock", 1)) {
			assertThat(store.probe()).succeedsWithin(Duration.ofSeconds(20));
			other.kill();
			this.master.send("SCRIPT", "FLUSH");
			// The engine would retry, so the store is asked directly.
			assertThat(store.probe()).succeedsWithin(Duration.ofSeconds(20));
		}
		finally {
			three.shutdown();
			other.close();
		}
	}

	@Test
	void holderChangesAreStillFast() throws Exception {
		RedissonClient other = client(this.master);
		try (RedissonLockStore store = new RedissonLockStore(other, "lock", 1);
				DefaultLockRegistry others = DefaultLockRegistry.builder(store).build()) {
			long start = System.nanoTime();
			CompletableFuture<Void> one = CompletableFuture.runAsync(() -> sections(this.locks));
			sections(others);
			one.get(60, TimeUnit.SECONDS);
			// Polling for each change would take more than a minute.
			assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(30));
		}
		finally {
			other.shutdown();
		}
	}

	private static void sections(LockRegistry locks) {
		for (int i = 0; i < 100; i++) {
			locks.acquire(ORDER.fair(true).waitTime(Duration.ofSeconds(20))).close();
		}
	}

}
