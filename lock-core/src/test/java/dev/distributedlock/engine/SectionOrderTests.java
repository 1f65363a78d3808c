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

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.support.TaskExecutorAdapter;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that consecutive sections under one lock are ordered by happens-before: a section
 * sees the writes of the previous one, which uses no synchronization of its own.
 */
class SectionOrderTests {

	private static final int SECTIONS = 20_000;

	private static final LockRequest REQUEST = LockRequest.of("counter")
		.withOptions(LockOptions.builder().waitTime(Duration.ofSeconds(60)).maxWaiting(0).build());

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final List<DefaultLockRegistry> registries = List.of(registry(), registry());

	private int plain;

	private long lastToken;

	private DefaultLockRegistry registry() {
		return DefaultLockRegistry.builder(this.store).build();
	}

	@AfterEach
	void nothingIsLeft() {
		// A grant that arrived by a message during an attempt is released a second time,
		// later.
		Awaitility.await("what is given back twice").atMost(Duration.ofSeconds(10)).untilAsserted(() -> {
			for (DefaultLockRegistry registry : this.registries) {
				assertThat(Diagnostics.of(registry)).isEqualTo(Diagnostics.IDLE);
			}
		});
		this.registries.forEach(DefaultLockRegistry::close);
		assertThat(this.store.size()).isZero();
	}

	@Test
	void threadsSeeTheWritesOfThePreviousSection() throws Exception {
		ExecutorService threads = Executors.newFixedThreadPool(8);
		try {
			count(new TaskExecutorAdapter(threads), 8);
		}
		finally {
			threads.shutdownNow();
		}
	}

	@Test
	@EnabledForJreRange(min = JRE.JAVA_21)
	void virtualThreadsSeeTheWritesOfThePreviousSection() throws Exception {
		SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor();
		threads.setVirtualThreads(true);
		count(threads, 2_000);
	}

	private void count(AsyncTaskExecutor executor, int threads) throws Exception {
		List<Future<?>> workers = new ArrayList<>();
		for (int i = 0; i < threads; i++) {
			DefaultLockRegistry registry = this.registries.get(i % this.registries.size());
			workers.add(executor.submit(() -> {
				for (int section = 0; section < SECTIONS / threads; section++) {
					section(registry);
				}
			}));
		}
		for (Future<?> worker : workers) {
			worker.get(60, TimeUnit.SECONDS);
		}
		assertThat(this.plain).isEqualTo(SECTIONS);
	}

	private void section(DefaultLockRegistry registry) {
		try (LockLease lease = registry.acquire(REQUEST); LockLease nested = registry.acquire(REQUEST)) {
			assertThat(LockContext.current()).as("the context of this thread").isSameAs(nested);
			assertThat(nested.token()).isEqualTo(lease.token()).isGreaterThan(this.lastToken);
			this.lastToken = lease.token();
			this.plain++;
		}
	}

}
