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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the subscription to grants.
 */
class QueueSubscriptionTests {

	private static final LockRequest FIRST = LockRequest.of("orders", 1).waitTime(Duration.ofSeconds(5));

	private static final LockRequest SECOND = LockRequest.of("orders", 2).waitTime(Duration.ofSeconds(5));

	private final ManualTime time = new ManualTime();

	private final Counting store = new Counting(new InMemoryLockStore(this.time));

	@Test
	void grantsThatResumeWhileSubscribingDoNotSubscribeAgain() {
		DefaultLockRegistry other = registry();
		LockLease one = other.acquireAsync(FIRST).toCompletableFuture().join();
		LockLease two = other.acquireAsync(SECOND).toCompletableFuture().join();
		DefaultLockRegistry registry = registry();
		this.store.failures.set(1);
		CompletableFuture<LockLease> pausedByFailure = registry.acquireAsync(FIRST).toCompletableFuture();
		CompletableFuture<LockLease> denied = registry.acquireAsync(SECOND).toCompletableFuture();
		assertThat(this.store.subscriptions).hasValue(1);
		one.close();
		two.close();
		pausedByFailure.join().close();
		denied.join().close();
		// The failed attempt might still be in transit, so a cleanup is scheduled for it.
		this.time.advance(Duration.ofSeconds(5));
		registry.close();
		assertThat(this.store.subscriptions).hasValue(0);
		other.close();
	}

	private DefaultLockRegistry registry() {
		return DefaultLockRegistry.builder(this.store).ticker(this.time).build();
	}

	private record Counting(InMemoryLockStore store, AtomicInteger subscriptions,
			AtomicInteger failures) implements LockStore {

		Counting(InMemoryLockStore store) {
			this(store, new AtomicInteger(), new AtomicInteger());
		}

		@Override
		public String name() {
			return "counting";
		}

		@Override
		public StoreTraits traits() {
			return this.store.traits();
		}

		@Override
		public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
			if (this.failures.getAndUpdate((left) -> Math.max(0, left - 1)) > 0) {
				return CompletableFuture.failedStage(new LockStoreException("planned by test", null, true));
			}
			return this.store.acquire(command);
		}

		@Override
		public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
			return this.store.exchange(previous, token, next);
		}

		@Override
		public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
			return this.store.renew(key, owner, token, lease);
		}

		@Override
		public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
			return this.store.release(key, owner, token);
		}

		@Override
		public Subscription subscribe(StoreListener listener) {
			this.subscriptions.incrementAndGet();
			Subscription subscription = this.store.subscribe(listener);
			return () -> {
				this.subscriptions.decrementAndGet();
				subscription.close();
			};
		}

	}

}
