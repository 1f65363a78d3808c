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
package dev.distributedlock.testsupport;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreTraits;
import org.jspecify.annotations.Nullable;

/**
 * A store and a registry whose state is set by tests: the locks that are held and waited
 * for, the holders on other instances, and the store's probe result.
 */
public final class FixedLocks implements LockStore, LockMonitor, LockRegistry {

	/** The locks held by this instance. */
	public final List<Held> held = new CopyOnWriteArrayList<>();

	/** The locks that this instance waits for. */
	public final List<Waiting> waiting = new CopyOnWriteArrayList<>();

	/** The holders of locks on any instance. */
	public final Map<LockKey, LockHolder> holders = new ConcurrentHashMap<>();

	/** The number of started probes. */
	public final AtomicInteger probes = new AtomicInteger();

	/** The store's probe result. */
	public volatile Supplier<CompletionStage<Map<String, Object>>> answer = () -> CompletableFuture
		.completedFuture(Map.of("version", "7.2"));

	/** The failure that the store reports when asked for a holder. */
	public volatile @Nullable LockStoreException lookupFailure;

	@Override
	public String name() {
		return "fixed";
	}

	@Override
	public StoreTraits traits() {
		return StoreTraits.of(StoreFeature.HOLDER, StoreFeature.PROBE);
	}

	@Override
	public CompletionStage<Map<String, Object>> probe() {
		this.probes.incrementAndGet();
		return this.answer.get();
	}

	@Override
	public List<Held> held() {
		return this.held;
	}

	@Override
	public List<Waiting> waiting() {
		return this.waiting;
	}

	@Override
	public Optional<LockHolder> findHolder(LockKey key) {
		LockStoreException failure = this.lookupFailure;
		if (failure != null) {
			throw failure;
		}
		return Optional.ofNullable(this.holders.get(key));
	}

	@Override
	public CompletionStage<Optional<LockHolder>> holder(LockKey key) {
		return CompletableFuture.completedFuture(findHolder(key));
	}

	/**
	 * Adds a lock that this instance both holds and waits for.
	 * @param name the name of the lock
	 * @param key its key
	 */
	public void contend(String name, String key) {
		this.held.add(new Held(name, LockKey.of(name, key), 7, State.HELD, "http-1", Duration.ofSeconds(12),
				Duration.ofMillis(18_500), /* maxHolders= */ 1));
		this.waiting.add(new Waiting(name, LockKey.of(name, key), "http-2", Duration.ofMillis(250)));
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		throw new UnsupportedOperationException();
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		throw new UnsupportedOperationException();
	}

	@Override
	public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		throw new UnsupportedOperationException();
	}

	@Override
	public LockLease acquire(LockRequest request) {
		throw new UnsupportedOperationException();
	}

	@Override
	public Optional<LockLease> tryAcquire(LockRequest request) {
		throw new UnsupportedOperationException();
	}

	@Override
	public CompletionStage<LockLease> acquireAsync(LockRequest request) {
		throw new UnsupportedOperationException();
	}

}
