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
package dev.distributedlock.comparison;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.testsupport.RedisServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.DeletedObjectListener;
import org.redisson.api.ExpiredObjectListener;
import org.redisson.api.RLock;
import org.redisson.api.RReadWriteLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** What {@code docs/migration/comparison.md} says about features of Redisson. */
class RedissonFeaturesTests {

	@AutoClose
	private final RedisServer redis = RedisServer.start();

	@AutoClose("shutdown")
	private final RedissonClient redisson = connect(this.redis);

	private final List<String> events = new CopyOnWriteArrayList<>();

	@Test
	void listenerReportsExpiryAndDeletionWithKeyspaceNotifications() {
		observed("unconfigured").lock();
		this.redis.send("DEL", "unconfigured");
		this.redis.send("CONFIG", "SET", "notify-keyspace-events", "Egx");
		observed("flushed").lock();
		this.redis.send("FLUSHALL");
		observed("revoked").lock();
		this.redis.send("DEL", "revoked");
		RLock released = observed("released");
		released.lock();
		released.unlock();
		observed("overdue").lock(100, TimeUnit.MILLISECONDS);
		Waits.until("three events", () -> this.events.size() >= 3);
		assertThat(this.events).containsExactlyInAnyOrder("revoked deleted", "released deleted", "overdue expired");
	}

	@Test
	void downgradedWriteLockAdmitsReadersOnlyWithRedisson() {
		RReadWriteLock lock = this.redisson.getReadWriteLock("prices");
		lock.writeLock().lock();
		lock.readLock().lock();
		assertThat(onAnotherThread(lock.readLock()::tryLock)).isFalse();
		lock.writeLock().unlock();
		assertThat(onAnotherThread(lock.readLock()::tryLock)).isTrue();

		try (ConfigurableApplicationContext application = Setup.MINIMAL.application(Side.LIBRARY).run()) {
			LockRegistry locks = application.getBean(LockRegistry.class);
			LockRequest write = LockRequest.of("downgraded-prices");
			Supplier<Boolean> reader = () -> application.getBean(LockOperations.class)
				.tryRun(write.shared().waitTime(Duration.ZERO), LockLease::ensureValid);
			LockLease writing = locks.acquire(write);
			try (LockLease reading = locks.acquire(write.shared())) {
				writing.close();
				assertThat(reading.isValid()).isTrue();
				assertThat(onAnotherThread(reader)).isFalse();
			}
			Waits.until("a reader is admitted", () -> onAnotherThread(reader));
		}
	}

	private RLock observed(String name) {
		RLock lock = this.redisson.getLock(name);
		lock.addListener((ExpiredObjectListener) (key) -> this.events.add(key + " expired"));
		lock.addListener((DeletedObjectListener) (key) -> this.events.add(key + " deleted"));
		return lock;
	}

	private static boolean onAnotherThread(Supplier<Boolean> call) {
		return CompletableFuture.supplyAsync(call, (task) -> new Thread(task).start()).join();
	}

	private static RedissonClient connect(RedisServer redis) {
		Config config = new Config();
		config.useSingleServer().setAddress(redis.url()).setConnectionMinimumIdleSize(1);
		return Redisson.create(config);
	}

}
