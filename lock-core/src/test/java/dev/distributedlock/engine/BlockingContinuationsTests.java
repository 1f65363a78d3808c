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
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a burst of non-blocking calls whose continuations block.
 */
@Tag("merge")
class BlockingContinuationsTests {

	private static final int CALLS = 1_000;

	private static final Duration LONG = Duration.ofMinutes(2);

	private final DefaultLockRegistry registry = DefaultLockRegistry.builder(new InMemoryLockStore()).build();

	private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

	@AfterEach
	void close() {
		this.registry.close();
	}

	@Test
	@EnabledForJreRange(max = JRE.JAVA_23, disabledReason = "virtual threads are not limited")
	void threadsAreLimitedAndOtherCallsAreServed() {
		CompletableFuture<Void> end = new CompletableFuture<>();
		long start = System.nanoTime();
		CompletableFuture<Void> all = burst((number) -> end.join());
		try {
			assertThat(this.registry.acquireAsync(LockRequest.of("other")).thenCompose(LockLease::closeAsync))
				.succeedsWithin(LONG);
		}
		finally {
			end.complete(null);
		}
		assertThat(all).succeedsWithin(LONG);
		// A slow machine allows for more threads, never for fewer.
		long added = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) / 50;
		assertThat((long) this.threads.size()).isLessThanOrEqualTo(2 * ContinuationThreads.LIMIT + added);
	}

	@Test
	void continuationsThatWaitForNestedCallsDoNotDeadlock() {
		assertThat(burst((number) -> this.registry.acquireAsync(LockRequest.of("inner", number))
			.thenCompose(LockLease::closeAsync)
			.toCompletableFuture()
			.join())).succeedsWithin(LONG);
		assertThat(this.registry.held()).isEmpty();
	}

	/** The locks are busy until all continuations are registered. */
	private CompletableFuture<Void> burst(IntConsumer work) {
		List<LockRequest> requests = IntStream.range(0, CALLS)
			.mapToObj((number) -> LockRequest.of("burst" + number).waitTime(LONG))
			.toList();
		List<LockLease> held = requests.stream().map((request) -> this.registry.acquire(request).detach()).toList();
		CompletableFuture<?>[] calls = IntStream.range(0, CALLS)
			.mapToObj((number) -> this.registry.acquireAsync(requests.get(number)).thenAccept((lease) -> {
				try (lease) {
					this.threads.add(Thread.currentThread());
					work.accept(number);
				}
			}))
			.map(CompletionStage::toCompletableFuture)
			.toArray(CompletableFuture[]::new);
		held.forEach(LockLease::close);
		return CompletableFuture.allOf(calls);
	}

}
