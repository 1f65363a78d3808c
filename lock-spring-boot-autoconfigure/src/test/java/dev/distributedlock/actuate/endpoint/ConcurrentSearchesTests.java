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
package dev.distributedlock.actuate.endpoint;

import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.StoredLock;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that readers of the endpoint cannot occupy the connections of the store.
 */
class ConcurrentSearchesTests {

	private static final String FINGERPRINT = "sha256/8314733e";

	private static final SecurityContext OPERATOR = new SecurityContext() {

		@Override
		public Principal getPrincipal() {
			return () -> "ops";
		}

		@Override
		public boolean isUserInRole(String role) {
			return true;
		}

	};

	private final AtomicInteger listings = new AtomicInteger();

	private final CompletableFuture<Void> firstListing = new CompletableFuture<>();

	private final LockStore store = new DelegatingLockStore(new InMemoryLockStore()) {

		@Override
		public CompletionStage<List<StoredLock>> list(LockKey within, int limit) {
			return (ConcurrentSearchesTests.this.listings.incrementAndGet() > 1) ? super.list(within, limit)
					: ConcurrentSearchesTests.this.firstListing.thenCompose((done) -> super.list(within, limit));
		}

	};

	private final DefaultLockRegistry registry = DefaultLockRegistry.builder(this.store)
		.commandTimeout(Duration.ofMinutes(1))
		.build();

	private final LocksEndpointWebExtension endpoint = new LocksEndpointWebExtension(new LocksEndpoint(this.store,
			this.registry, new LockSettings(LockOptions.NONE, Map.of()), List::of, List::of, "shop-1", Show.NEVER,
			new LockRevocation(true, this.registry, LockKeyDisplay.FINGERPRINT, (event) -> {
			})), Show.NEVER, Set.of("OPERATOR"));

	private final ExecutorService readers = Executors.newCachedThreadPool();

	@AfterEach
	void close() {
		this.firstListing.complete(null);
		this.readers.shutdown();
		this.registry.close();
	}

	@Test
	void searchWaitsForTheRunningOne() throws Exception {
		startSlowly(this::search);
		FutureTask<WebEndpointResponse<?>> second = new FutureTask<>(this::search);
		Thread reader = new Thread(second);
		reader.start();
		Awaitility.await().until(() -> second.isDone() || reader.getState() == Thread.State.TIMED_WAITING);
		assertThat(this.listings).hasValue(1);
		this.firstListing.complete(null);
		assertThat(second.get().getStatus()).isEqualTo(200);
	}

	@Test
	void waitingSearchesCannotOccupyAllRequestThreads() {
		startSlowly(this::search);
		List<Thread> waiting = Stream.generate(() -> new Thread(this::search)).limit(ListingQueue.MAX_WAITING).toList();
		waiting.forEach(Thread::start);
		Awaitility.await()
			.until(() -> waiting.stream().allMatch((reader) -> reader.getState() == Thread.State.TIMED_WAITING));
		assertThat(search().getBody()).asString().contains("are waiting", "Try again");
		this.firstListing.complete(null);
		Awaitility.await().until(() -> waiting.stream().noneMatch(Thread::isAlive));
	}

	@Test
	void searchDelaysNeitherPollsNorLookupsNorTheRevocationOfAnOwnLock() {
		startSlowly(this::search);
		LockLease lease = this.registry.acquire(LockRequest.of("orders", "alice"));
		assertThat(list(null, 100, null).getStatus()).isEqualTo(200);
		assertThat(this.endpoint.holder(OPERATOR, "orders", "bob", null).getStatus()).isEqualTo(200);
		assertThat(this.endpoint.revoke(OPERATOR, "orders", lease.token(), FINGERPRINT, null).getStatus())
			.isEqualTo(200);
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
	}

	@Test
	@Tag("merge")
	void searchThatDidNotRunIsRejected() throws Exception {
		startSlowly(this::search);
		assertRejected(List.of(this::search, () -> this.endpoint.holder(OPERATOR, "orders", null, null),
				() -> this.endpoint.revoke(OPERATOR, "orders", 1, FINGERPRINT, null),
				() -> list(LocksEndpoint.State.HELD, 100, null)));
	}

	@Test
	@Tag("merge")
	void listThatWasNotReadIsRejected() throws Exception {
		startSlowly(() -> list(null, 1000, null));
		assertRejected(List.of(() -> list(null, 1000, null), () -> list(null, 10, 2),
				() -> list(LocksEndpoint.State.WAITING, 10, null)));
	}

	private void assertRejected(List<Callable<WebEndpointResponse<?>>> requests) throws Exception {
		for (Future<WebEndpointResponse<?>> response : this.readers.invokeAll(requests)) {
			assertThat(response.get().getStatus()).isEqualTo(429);
			assertThat(response.get().getBody()).asString().contains("Try again").doesNotContain("held=");
		}
		assertThat(this.listings).hasValue(1);
	}

	private void startSlowly(Runnable request) {
		this.readers.execute(request);
		Awaitility.await().until(() -> this.listings.get() == 1);
	}

	private WebEndpointResponse<?> search() {
		return this.endpoint.holder(OPERATOR, "orders", FINGERPRINT, null);
	}

	private WebEndpointResponse<?> list(LocksEndpoint.State state, int limit, Integer page) {
		return this.endpoint.locks(OPERATOR, true, null, state, limit, page);
	}

}
