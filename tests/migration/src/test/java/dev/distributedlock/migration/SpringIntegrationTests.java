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
package dev.distributedlock.migration;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.support.LockAdapter;
import org.junit.jupiter.api.Test;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.integration.support.locks.DefaultLockRegistry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Rolling deployments of an application that uses a lock registry of Spring Integration.
 */
class SpringIntegrationTests {

	@Test
	void onlyTheReleaseWithBothLocksLosesNoUpdate() {
		try (Deployment deployment = new Deployment()) {
			withConnections(deployment, (connections) -> {
				LongConsumer before = start(deployment, connections)::before;
				LongConsumer both = start(deployment, connections)::both;
				LongConsumer after = start(deployment, connections)::after;
				assertThat(deployment.storedOf20(before, both)).isEqualTo(20);
				assertThat(deployment.storedOf20(both, after)).isEqualTo(20);
				assertThat(deployment.storedOf20(before, after)).isEqualTo(10);
			});
		}
	}

	@Test
	void tryRunWaitsUnlikeTryLockUnlessItsWaitTimeIsZero() {
		try (Deployment deployment = new Deployment()) {
			withConnections(deployment, (connections) -> {
				Releases holder = start(deployment, connections);
				ConfigurableApplicationContext instance = deployment.start();
				Releases rival = releases(instance, connections);
				Lock old = holder.registry().obtain("1");
				old.lock();
				assertThat(rival.registry().obtain("1").tryLock()).isFalse();
				old.unlock();
				// A future that is returned itself would keep the lock.
				List<CompletableFuture<Boolean>> waiters = holder.locks()
					.execute(LockRequest.of("coupon", 1L), (lease) -> {
						assertThat(rival.withoutWaiting(1)).isFalse();
						CompletableFuture<Boolean> call = onAnotherThread(() -> rival.locks()
							.tryRun(LockRequest.of("coupon", 1L), (next) -> rival.coupons().issue(1)));
						await().until(() -> !instance.getBean(LockMonitor.class).waiting().isEmpty());
						return List.of(call);
					});
				assertThat(waiters.get(0)).succeedsWithin(Deployment.PATIENCE).isEqualTo(true);
				assertThat(rival.withoutWaiting(1)).isTrue();
				assertThat(rival.coupons().issued(1)).isEqualTo(2);
			});
		}
	}

	@Test
	void adapterIsUnlockedInAnotherMethodButOnlyByItsThread() {
		try (Deployment deployment = new Deployment()) {
			withConnections(deployment, (connections) -> {
				RedisLockRegistry old = new RedisLockRegistry(connections, "coupon");
				RedisLockRegistry oldRival = new RedisLockRegistry(connections, "coupon");
				assertOnlyItsThreadUnlocks(() -> old.obtain("1"), oldRival.obtain("1"));
				Adapted adapted = new Adapted(deployment.start().getBean(LockRegistry.class));
				Adapted rival = new Adapted(deployment.start().getBean(LockRegistry.class));
				assertOnlyItsThreadUnlocks(() -> adapted.obtain(1), rival.obtain(1));
			});
		}
	}

	private static void assertOnlyItsThreadUnlocks(Supplier<Lock> obtain, Lock rival) {
		obtain.get().lock();
		assertThat(rival.tryLock()).isFalse();
		assertThat(CompletableFuture.runAsync(() -> obtain.get().unlock())).failsWithin(Deployment.PATIENCE);
		assertThat(rival.tryLock()).isFalse();
		obtain.get().unlock();
		await().pollInSameThread().until(rival::tryLock);
		rival.unlock();
	}

	@Test
	void inMemoryStoreExcludesOnlyTheThreadsOfOneInstanceLikeDefaultLockRegistry() {
		DefaultLockRegistry old = new DefaultLockRegistry();
		old.obtain("1").lock();
		assertThat(onAnotherThread(() -> old.obtain("1").tryLock()).join()).isFalse();
		assertThat(onAnotherThread(() -> new DefaultLockRegistry().obtain("1").tryLock()).join()).isTrue();
		try (Deployment deployment = new Deployment()) {
			List<String> inMemory = List.of("distributed-lock.store=in-memory");
			LockRegistry locks = deployment.start(inMemory).getBean(LockRegistry.class);
			LockRegistry other = deployment.start(inMemory).getBean(LockRegistry.class);
			try (LockLease lease = locks.acquire(LockRequest.of("coupon", 1L))) {
				assertThat(onAnotherThread(() -> isAvailable(locks)).join()).isFalse();
				assertThat(onAnotherThread(() -> isAvailable(other)).join()).isTrue();
			}
		}
	}

	private static boolean isAvailable(LockRegistry locks) {
		Optional<LockLease> lease = locks.tryAcquire(LockRequest.of("coupon", 1L).waitTime(Duration.ZERO));
		lease.ifPresent(LockLease::close);
		return lease.isPresent();
	}

	private static CompletableFuture<Boolean> onAnotherThread(BooleanSupplier call) {
		return CompletableFuture.supplyAsync(call::getAsBoolean, (task) -> new Thread(task).start());
	}

	private static void withConnections(Deployment deployment, Consumer<LettuceConnectionFactory> test) {
		LettuceConnectionFactory connections = new LettuceConnectionFactory(deployment.redis().host(),
				deployment.redis().port());
		connections.start();
		try {
			test.accept(connections);
		}
		finally {
			connections.destroy();
		}
	}

	private static Releases start(Deployment deployment, LettuceConnectionFactory connections) {
		return releases(deployment.start(), connections);
	}

	private static Releases releases(ConfigurableApplicationContext instance, LettuceConnectionFactory connections) {
		return new Releases(new RedisLockRegistry(connections, "coupon"), instance.getBean(LockOperations.class),
				instance.getBean(Coupons.class));
	}

	private record Releases(RedisLockRegistry registry, LockOperations locks, Coupons coupons) {

		void before(long id) {
			try {
				// tag::before[]
				this.registry.executeLocked(String.valueOf(id), Duration.ofSeconds(30), () -> this.coupons.issue(id));
				// end::before[]
			}
			catch (InterruptedException | TimeoutException ex) {
				throw new IllegalStateException(ex);
			}
		}

		void both(long id) {
			try {
				// tag::both[]
				LockRequest request = LockRequest.of("coupon", id).waitTime(Duration.ofSeconds(30));
				this.locks.run(request, (lease) -> this.registry.executeLocked(String.valueOf(id),
						Duration.ofSeconds(30), () -> this.coupons.issue(id)));
				// end::both[]
			}
			catch (Exception ex) {
				throw new IllegalStateException(ex);
			}
		}

		void after(long id) {
			// tag::after[]
			LockRequest request = LockRequest.of("coupon", id).waitTime(Duration.ofSeconds(30));
			this.locks.run(request, (lease) -> this.coupons.issue(id));
			// end::after[]
		}

		boolean withoutWaiting(long id) {
			// tag::try[]
			LockRequest request = LockRequest.of("coupon", id).waitTime(Duration.ZERO);
			return this.locks.tryRun(request, (lease) -> this.coupons.issue(id));
			// end::try[]
		}

	}

	private record Adapted(LockRegistry lockRegistry) {

		// tag::adapter[]
		Lock obtain(long id) {
			return new LockAdapter(this.lockRegistry, LockRequest.of("coupon", id));
		}
		// end::adapter[]

	}

}
