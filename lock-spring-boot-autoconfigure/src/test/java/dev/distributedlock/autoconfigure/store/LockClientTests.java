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
package dev.distributedlock.autoconfigure.store;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockClient}.
 */
class LockClientTests {

	/** As if a listener on a thread of the client had called {@link System#exit}. */
	@Test
	@Tag("merge")
	void clientWithHangingThreadsDoesNotBlockShutdown() {
		CompletableFuture<Void> never = new CompletableFuture<>();
		assertThat(CompletableFuture.runAsync(() -> LockClient.closeInTime(never::join)))
			.succeedsWithin(Duration.ofSeconds(60));
		never.complete(null);
	}

	@Test
	void clientIsClosedBeforeTheCallReturns() {
		AtomicBoolean closed = new AtomicBoolean();
		new LockClient<>("client", "", () -> LockClient.closeInTime(() -> closed.set(true))).close();
		assertThat(closed).isTrue();
	}

	@Test
	void clientStaysOpenUntilTheClosingThreadHasReleasedItsLocks() {
		CompletableFuture<Void> closed = new CompletableFuture<>();
		try (DefaultLockRegistry locks = DefaultLockRegistry.builder(new InMemoryLockStore()).build();
				LockLease lease = locks.acquire(LockRequest.of("orders"))) {
			LockClient.closeInTime(() -> closed.complete(null));
			assertThat(closed).failsWithin(Duration.ofMillis(200));
		}
		assertThat(closed).succeedsWithin(Duration.ofSeconds(30));
	}

	@Test
	void clientOfTheApplicationIsUsedIfThereIsOne() {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		assertThat(LockClient.ofTheApplication(beans.getBeanProvider(String.class), "")).isNull();
		beans.registerSingleton("client", "own");
		assertThat(LockClient.ofTheApplication(beans.getBeanProvider(String.class), "").client()).isEqualTo("own");
	}

}
