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
package dev.distributedlock.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Races of two nodes with several threads each for one lock, with both ways to release
 * it. Sections never overlap, tokens rise, and no caller waits indefinitely.
 */
@Tag("merge")
class ReleaseRaceTests {

	private static final LockRequest ORDER = LockRequest.of("orders", 1).waitTime(Duration.ofMinutes(2));

	private static final LockRequest NOW = ORDER.waitTime(Duration.ZERO);

	private static final int SECTIONS = 2_000;

	private static final int THREADS_PER_NODE = 3;

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final AtomicBoolean inside = new AtomicBoolean();

	private final AtomicInteger served = new AtomicInteger();

	private long lastToken;

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void sectionsNeverOverlapAndNobodyWaitsForever(boolean asynchronous) throws Exception {
		List<DefaultLockRegistry> nodes = List.of(node(asynchronous), node(asynchronous));
		ExecutorService threads = Executors.newFixedThreadPool(2 * THREADS_PER_NODE);
		try {
			List<Future<?>> workers = new ArrayList<>();
			for (int i = 0; i < 2 * THREADS_PER_NODE; i++) {
				DefaultLockRegistry node = nodes.get(i % 2);
				workers.add(threads.submit(() -> work(node)));
			}
			for (Future<?> worker : workers) {
				worker.get(3, TimeUnit.MINUTES);
			}
		}
		finally {
			threads.shutdownNow();
			nodes.forEach(DefaultLockRegistry::close);
		}
		assertThat(this.served).hasValueGreaterThanOrEqualTo(2 * THREADS_PER_NODE * SECTIONS);
		assertThat(this.store.size()).isZero();
	}

	private void work(DefaultLockRegistry node) {
		for (int i = 0; i < SECTIONS; i++) {
			try (LockLease lease = node.acquire(ORDER)) {
				section(lease);
			}
			node.tryAcquire(NOW).ifPresent((lease) -> {
				section(lease);
				lease.close();
			});
		}
	}

	private void section(LockLease lease) {
		assertThat(this.inside.compareAndSet(false, true)).as("alone inside").isTrue();
		assertThat(lease.token()).isGreaterThan(this.lastToken);
		this.lastToken = lease.token();
		this.served.incrementAndGet();
		this.inside.set(false);
	}

	private DefaultLockRegistry node(boolean asynchronous) {
		return DefaultLockRegistry.builder(this.store).asynchronousRelease(asynchronous).build();
	}

}
