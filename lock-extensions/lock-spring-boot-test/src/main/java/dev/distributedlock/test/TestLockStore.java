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
package dev.distributedlock.test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.memory.InMemoryLockStore;

/**
 * The in-memory store as the application sees it, with the faults that a test requests.
 */
final class TestLockStore extends DelegatingLockStore {

	private final StoreFaults faults;

	private final StoreGrants grants = new StoreGrants();

	private final List<StoreListener> listeners = new CopyOnWriteArrayList<>();

	TestLockStore(InMemoryLockStore store, StoreFaults faults) {
		super(store);
		this.faults = faults;
	}

	@Override
	public String name() {
		return "test";
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		return this.faults.around(() -> delegate().acquire(command).thenApply((result) -> seen(command, result)),
				StoreOperation.ACQUIRE);
	}

	@Override
	public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		return this.faults.around(() -> delegate().exchange(previous, token, next).thenApply((exchange) -> {
			this.grants.ended(next.key(), previous);
			seen(next, Objects.requireNonNull(exchange.next()));
			return exchange;
		}), StoreOperation.RELEASE, StoreOperation.ACQUIRE);
	}

	private AcquireResult seen(AcquireCommand command, AcquireResult result) {
		if (result instanceof AcquireResult.Acquired acquired) {
			this.grants.granted(command.key(), command.owner(), acquired);
		}
		return result;
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		if (this.grants.isEvicted(owner)) {
			return CompletableFuture.completedStage(false);
		}
		return this.faults.around(() -> delegate().renew(key, owner, token, lease), StoreOperation.RENEW);
	}

	@Override
	public List<CompletionStage<Boolean>> renewAll(List<RenewCommand> commands) {
		return commands.stream()
			.map((command) -> renew(command.key(), command.owner(), command.token(), command.lease()))
			.toList();
	}

	@Override
	public CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
		return this.faults.around(() -> delegate().shorten(key, owner, rest));
	}

	@Override
	public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		return this.faults.around(() -> delegate().release(key, owner, token).thenApply((released) -> {
			this.grants.ended(key, owner);
			return released;
		}), StoreOperation.RELEASE);
	}

	@Override
	public Subscription subscribe(StoreListener listener) {
		StoreListener reachable = new ReachableListener(listener);
		this.listeners.add(reachable);
		Subscription subscription = delegate().subscribe(reachable);
		return () -> {
			this.listeners.remove(reachable);
			subscription.close();
		};
	}

	@Override
	public CompletionStage<Optional<LockHolder>> holder(LockKey key) {
		return this.faults.around(() -> delegate().holder(key));
	}

	@Override
	public CompletionStage<Map<String, Object>> probe() {
		return this.faults.around(() -> CompletableFuture.completedStage(Map.of("scope", "tests")));
	}

	/**
	 * Reports that the application can reach the store again, and may have missed
	 * messages.
	 */
	void reachableAgain() {
		this.listeners.forEach(StoreListener::resumed);
	}

	@Override
	public CompletionStage<Boolean> revoke(LockKey key, long token) {
		return this.faults.around(() -> delegate().revoke(key, token).thenApply((revoked) -> {
			this.grants.owner(key, token).ifPresent((owner) -> this.grants.ended(key, owner));
			return revoked;
		}));
	}

	/**
	 * Revokes a grant held by the application, which detects the loss at the next
	 * renewal, even if it cannot reach the store.
	 */
	void evict(LockKey key, long token) {
		this.grants.owner(key, token).ifPresent((owner) -> {
			this.grants.evict(owner);
			this.grants.ended(key, owner);
			delegate().release(key, owner);
		});
	}

	private final class ReachableListener implements StoreListener {

		private final StoreListener listener;

		private ReachableListener(StoreListener listener) {
			this.listener = listener;
		}

		@Override
		public void granted(Grant grant) {
			if (!TestLockStore.this.faults.isCutOff()) {
				TestLockStore.this.grants.granted(grant.key(), grant.owner(), grant.acquired());
				this.listener.granted(grant);
			}
		}

		@Override
		public void revoked(LockKey key, String owner) {
			if (!TestLockStore.this.faults.isCutOff()) {
				this.listener.revoked(key, owner);
			}
		}

		@Override
		public void resumed() {
			this.listener.resumed();
		}

	}

}
