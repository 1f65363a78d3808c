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
package dev.distributedlock.store.redlock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.store.redlock.RedlockLockStore.Member;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * A quorum of five real servers, some of which are stopped.
 */
class RedlockIntegrationTests {

	/** Longer than any pause of a busy machine. */
	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private final FiveServers servers = new FiveServers();

	private final List<Instance> instances = new ArrayList<>();

	private final String prefix = "redlock-" + UUID.randomUUID();

	@AfterEach
	void stop() {
		this.instances.forEach(Instance::close);
		this.servers.close();
	}

	@Test
	void excludesWithRisingTokensWhileAMinorityIsUnavailable() throws Exception {
		Instance one = instance("one", Duration.ofMillis(500));
		Instance two = instance("two", Duration.ofMillis(500));
		LockRequest request = LockRequest.of("orders", 42).waitTime(Duration.ofSeconds(60));
		AtomicInteger inside = new AtomicInteger();
		AtomicInteger overlaps = new AtomicInteger();
		ConcurrentLinkedQueue<Long> tokens = new ConcurrentLinkedQueue<>();
		List<Thread> threads = new ArrayList<>();
		ConcurrentLinkedQueue<Throwable> failures = new ConcurrentLinkedQueue<>();
		for (int i = 0; i < 6; i++) {
			DefaultLockRegistry registry = ((i % 2 == 0) ? one : two).registry;
			Thread thread = new Thread(() -> {
				for (int round = 0; round < 30; round++) {
					try (LockLease lease = registry.acquire(request)) {
						if (inside.incrementAndGet() > 1) {
							overlaps.incrementAndGet();
						}
						tokens.add(lease.token());
						inside.decrementAndGet();
					}
					catch (RuntimeException ex) {
						failures.add(ex);
					}
				}
			});
			thread.start();
			threads.add(thread);
		}
		await().atMost(Duration.ofSeconds(60)).until(() -> tokens.size() > 20);
		this.servers.get(0).close();
		await().atMost(Duration.ofSeconds(60)).until(() -> tokens.size() > 60);
		this.servers.get(3).close();
		for (Thread thread : threads) {
			thread.join(TimeUnit.SECONDS.toMillis(120));
		}
		assertThat(failures).isEmpty();
		assertThat(overlaps).hasValue(0);
		assertThat(List.copyOf(tokens)).hasSize(180).isSorted().doesNotHaveDuplicates();
		assertThat(one.registry.held()).isEmpty();
	}

	/** Otherwise each grant would cost a second round trip, to write its token back. */
	@Test
	void serversAgreeOnTheTokenOfAGrant() {
		Instance one = instance("one");
		Instance two = instance("two");
		for (int i = 0; i < 20; i++) {
			LockKey key = LockKey.of("orders", i % 2);
			// A majority is enough for a release, and for a grant.
			one.stores.forEach((store) -> awaitHolder(store, key, Optional::isEmpty));
			try (LockLease lease = ((i % 4 < 2) ? one : two).registry.acquire(LockRequest.of("orders", i % 2))) {
				for (RedissonLockStore store : one.stores) {
					assertThat(awaitHolder(store, key, Optional::isPresent).orElseThrow().token())
						.isEqualTo(lease.token());
				}
			}
		}
	}

	private static Optional<LockHolder> awaitHolder(RedissonLockStore store, LockKey key,
			Predicate<Optional<LockHolder>> condition) {
		return await().atMost(Duration.ofSeconds(60))
			.pollDelay(Duration.ZERO)
			.until(() -> store.holder(key).toCompletableFuture().join(), condition);
	}

	@Test
	void lockSurvivesItsEvictionFromAllServers() {
		configure("maxmemory-policy", "volatile-lru");
		Instance one = instance("one");
		Instance two = instance("two");
		LockRequest request = LockRequest.of("orders", 42).waitTime(Duration.ZERO);
		try (LockLease lease = one.registry.acquire(request)) {
			one.stores.forEach((store) -> awaitHolder(store, lease.key(), Optional::isPresent));
			configure("maxmemory", "1");
			for (int i = 0; i < 5; i++) {
				RedisServer server = this.servers.get(i);
				await().atMost(PATIENCE).until(() -> List.of().equals(server.send("KEYS", "*}:lock:*")));
			}
			configure("maxmemory", "0");
			assertThat(two.registry.tryAcquire(request)).isEmpty();
			lease.extend(Duration.ofMinutes(1));
		}
		two.registry.acquire(request.waitTime(PATIENCE)).close();
	}

	private void configure(String name, String value) {
		for (int i = 0; i < 5; i++) {
			this.servers.get(i).send("CONFIG", "SET", name, value);
		}
	}

	@Test
	void nothingIsGrantedWithoutAMajority() {
		Instance one = instance("one");
		LockKey key = LockKey.of("orders", 42);
		one.registry.acquire(LockRequest.of("orders", 1)).close();
		for (int i = 0; i < 3; i++) {
			this.servers.get(i).close();
		}
		assertThatExceptionOfType(ExecutionException.class)
			.isThrownBy(() -> one.store.acquire(new AcquireCommand(key, "owner", "one", Duration.ofSeconds(5), false))
				.toCompletableFuture()
				.get(60, TimeUnit.SECONDS))
			.withCauseInstanceOf(LockStoreException.class)
			.withMessageContaining("2 of 5");
		assertThatExceptionOfType(ExecutionException.class)
			.isThrownBy(() -> one.store.probe().toCompletableFuture().get(60, TimeUnit.SECONDS))
			.withMessageContaining("2 of 5");
		await("what was granted by a minority is given back").atMost(Duration.ofSeconds(60))
			.untilAsserted(() -> assertThat(keys(this.servers.get(3)))
				.noneMatch((name) -> name.contains("42") && !name.contains("token")));
	}

	@Test
	void leaseIsLostWhenTheMajorityFails() {
		Instance one = instance("one");
		LockLease lease = one.registry.acquire(LockRequest.of("orders", 42).leaseTime(Duration.ofSeconds(4)));
		assertThat(lease.isValid()).isTrue();
		for (int i = 0; i < 3; i++) {
			this.servers.get(i).close();
		}
		await().atMost(Duration.ofSeconds(60)).until(() -> !lease.isValid());
		assertThatExceptionOfType(RuntimeException.class).isThrownBy(lease::close);
	}

	@Test
	void memberThatMayNotVoteIsNotAsked() {
		List<Member> members = new ArrayList<>();
		Instance one = instance("one");
		for (int i = 0; i < 5; i++) {
			int index = i;
			members.add(new Member(one.stores.get(i), () -> index < 2));
		}
		try (RedlockLockStore store = new RedlockLockStore(members, PATIENCE)) {
			assertThatExceptionOfType(ExecutionException.class)
				.isThrownBy(() -> store
					.acquire(new AcquireCommand(LockKey.of("a"), "owner", "one", Duration.ofSeconds(5), false))
					.toCompletableFuture()
					.get(60, TimeUnit.SECONDS))
				.withMessageContaining("2 of 5");
		}
	}

	private List<String> keys(RedisServer server) {
		return new RedisKeys(this.prefix).on(server);
	}

	private Instance instance(String name) {
		return instance(name, PATIENCE);
	}

	private Instance instance(String name, Duration storeTimeout) {
		Instance instance = new Instance(name, storeTimeout);
		this.instances.add(instance);
		return instance;
	}

	/** An instance of an application, with clients of its own. */
	private final class Instance implements AutoCloseable {

		private final List<RedissonLockStore> stores = FiveServers
			.stores(RedlockIntegrationTests.this.servers.connect(), RedlockIntegrationTests.this.prefix);

		private final RedlockLockStore store;

		private final DefaultLockRegistry registry;

		private Instance(String name, Duration storeTimeout) {
			this.store = new RedlockLockStore(this.stores.stream().map(Member::new).toList(), storeTimeout);
			this.registry = DefaultLockRegistry.builder(this.store).instance(name).build();
		}

		@Override
		public void close() {
			this.registry.close();
			this.store.close();
			this.stores.forEach(RedissonLockStore::close);
		}

	}

}
