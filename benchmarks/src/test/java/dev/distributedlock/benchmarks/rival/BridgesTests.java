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
package dev.distributedlock.benchmarks.rival;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;

import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.support.LockAdapter;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.integration.support.locks.LockRegistry;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The code of {@code docs/recipes/other-apis.md}: other libraries lock with this one.
 */
@Tag("merge")
class BridgesTests {

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final DefaultLockRegistry locks = DefaultLockRegistry.builder(this.store).build();

	@AfterEach
	void close() {
		this.locks.close();
		assertThat(this.store.size()).isZero();
	}

	static LockRegistry<Lock> integrationLocks(dev.distributedlock.LockRegistry locks) {
		return (key) -> new LockAdapter(locks, LockRequest.of("integration", key));
	}

	static LockProvider shedLocks(dev.distributedlock.LockRegistry locks) {
		return (job) -> locks
			.tryAcquire(LockRequest.of("job", job.getName())
				.waitTime(Duration.ZERO)
				.leaseTime(job.getLockAtMostFor())
				.renew(false)
				.holdAtLeast(job.getLockAtLeastFor()))
			.map((lease) -> lease.detach()::close);
	}

	@Test
	void springIntegrationLocksHere() throws Exception {
		LockRegistry<Lock> registry = integrationLocks(this.locks);
		String holder = registry.executeLocked("group-1",
				() -> CompletableFuture.supplyAsync(() -> registry.obtain("group-1").tryLock() ? "both" : "one")
					.join());
		assertThat(holder).isEqualTo("one");
	}

	@Test
	void shedLockLocksHere() {
		LockProvider provider = shedLocks(this.locks);
		LockConfiguration job = new LockConfiguration(Instant.now(), "report", Duration.ofMinutes(1), Duration.ZERO);
		SimpleLock first = provider.lock(job).orElseThrow();
		assertThat(provider.lock(job)).as("held").isEmpty();
		CompletableFuture.runAsync(first::unlock).join();
		provider.lock(job).orElseThrow().unlock();
	}

}
