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
package dev.distributedlock.store.memory;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.StoredLock;
import dev.distributedlock.Ticker;
import dev.distributedlock.internal.Padding;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreFeature;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreListeners;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.state.LockRecord;
import dev.distributedlock.store.state.RecordDecision;
import dev.distributedlock.store.state.RecordHolder;
import dev.distributedlock.store.state.RecordTime;
import org.jspecify.annotations.Nullable;

/**
 * A {@link LockStore} in the memory of this JVM. Registries that share an instance
 * exclude each other like the nodes of a cluster.
 */
public final class InMemoryLockStore implements LockStore {

	/*-
	 * Each lock that is held or waited for has a LockRecord, which makes the decisions.
	 * One mutex guards all records, and no listener is called while it is held. It is a
	 * monitor, because a caller whose stack overflows could leave a ReentrantLock locked,
	 * and then no lock would work any more. The record of a free lock is removed when its
	 * key is next used, or by a sweep when the map has doubled in size. Records can be
	 * removed because all keys share one token counter.
	 */

	/** The name of this store in {@code distributed-lock.store}. */
	public static final String NAME = "in-memory";

	private static final StoreTraits TRAITS = StoreTraits.of(StoreFeature.SHARED, StoreFeature.PERMITS,
			StoreFeature.QUEUE, StoreFeature.REVOCATION, StoreFeature.KEY_PREFIX, StoreFeature.HOLDER,
			StoreFeature.ADMINISTRATION, StoreFeature.PROBE);

	private final Ticker ticker;

	private final long origin;

	private final InstantSource clock;

	private final StoreListeners listeners = new StoreListeners();

	private final Object mutex = new Object();

	@GuardedBy("mutex")
	private final Map<LockKey, LockRecord> records = new HashMap<>();

	@GuardedBy("mutex")
	private long lastToken;

	@GuardedBy("mutex")
	private int sweepAt = 1024;

	/** Creates a store that uses the system clock. */
	public InMemoryLockStore() {
		this(Ticker.system());
	}

	/**
	 * Creates a store that uses the given clock.
	 * @param ticker the clock for the expiry of leases
	 */
	public InMemoryLockStore(Ticker ticker) {
		this(ticker, InstantSource.system());
	}

	/**
	 * Creates a store that uses the given clocks.
	 * @param ticker the clock for the expiry of leases
	 * @param clock the wall clock from which fencing tokens are derived
	 */
	public InMemoryLockStore(Ticker ticker, InstantSource clock) {
		this.ticker = ticker;
		this.origin = ticker.nanos();
		this.clock = clock;
	}

	@Override
	public String name() {
		return NAME;
	}

	/** Returns this store, because no other application can use it. */
	@Override
	public LockStore withKeyPrefix(String keyPrefix) {
		Padding.reject("keyPrefix", keyPrefix);
		return this;
	}

	@Override
	public StoreTraits traits() {
		return TRAITS;
	}

	@Override
	public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
		return CompletableFuture.completedStage(
				attempt(command, (record, time) -> record.acquire(command, command.instance(), time)).result());
	}

	@Override
	public CompletionStage<Exchange> exchange(String previous, long token, AcquireCommand next) {
		RecordDecision decision = attempt(next,
				(record, time) -> record.exchange(previous, token, next, next.instance(), time));
		return CompletableFuture.completedStage(new Exchange(decision.released(), decision.result()));
	}

	private RecordDecision attempt(AcquireCommand command, Decision<RecordDecision> decide) {
		RecordDecision decision = decide(command.key(), decide);
		publish(command.key(), decision.granted());
		return decision;
	}

	@Override
	public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
		return CompletableFuture.completedStage(decide(key, (record, time) -> record.renew(owner, token, lease, time)));
	}

	@Override
	public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
		RecordDecision.Ended release = decide(key, (record, time) -> record.release(owner, token, time));
		publish(key, release.granted());
		return CompletableFuture.completedStage(release.released());
	}

	@Override
	public CompletionStage<Boolean> shorten(LockKey key, String owner, Duration rest) {
		return CompletableFuture.completedStage(decide(key, (record, time) -> record.shorten(owner, rest, time)));
	}

	private void publish(LockKey key, List<RecordDecision.Granted> granted) {
		for (RecordDecision.Granted grant : granted) {
			StoreListener.Grant message = new StoreListener.Grant(key, grant.holder().owner(), grant.acquired(),
					grant.lease());
			this.listeners.publish((listener) -> listener.granted(message));
		}
	}

	@Override
	public Subscription subscribe(StoreListener listener) {
		Subscription subscription = this.listeners.add(listener);
		listener.resumed();
		return subscription;
	}

	@Override
	public CompletionStage<Optional<LockHolder>> holder(LockKey key) {
		return CompletableFuture
			.completedStage(decide(key, (record, time) -> Optional.ofNullable(record.holder(time.now()))));
	}

	@Override
	public CompletionStage<List<StoredLock>> list(@Nullable LockKey within, int limit) {
		synchronized (this.mutex) {
			sweep();
			return CompletableFuture.completedStage(this.records.entrySet()
				.stream()
				.filter((entry) -> within == null || entry.getKey().isWithin(within))
				.limit(limit)
				.map((entry) -> entry.getValue().describe(entry.getKey(), now()))
				.toList());
		}
	}

	@Override
	public CompletionStage<Boolean> revoke(LockKey key, long token) {
		RecordDecision.Ended revocation = decide(key, (record, time) -> record.revoke(token, time));
		for (RecordHolder holder : revocation.holders()) {
			this.listeners.publish((listener) -> listener.revoked(key, holder.owner()));
		}
		publish(key, revocation.granted());
		return CompletableFuture.completedStage(revocation.released());
	}

	@Override
	public CompletionStage<Map<String, Object>> probe() {
		return CompletableFuture.completedStage(Map.of("scope", "this JVM only"));
	}

	/**
	 * Returns the number of held locks plus the number of waiting owners.
	 * @return the number
	 */
	public int size() {
		synchronized (this.mutex) {
			sweep();
			return this.records.values()
				.stream()
				.mapToInt((record) -> record.waiting() + (record.isHeld() ? 1 : 0))
				.sum();
		}
	}

	/** Removes all locks, like a store that restarts without persistence. */
	public void clear() {
		synchronized (this.mutex) {
			this.records.clear();
			this.lastToken = 0;
		}
	}

	private <T> T decide(LockKey key, Decision<T> decision) {
		synchronized (this.mutex) {
			LockRecord known = this.records.get(key);
			LockRecord record = (known != null) ? known : new LockRecord();
			T decided = decision.of(record, time());
			this.lastToken = Math.max(this.lastToken, record.lastToken());
			if (record.isHeld() || record.waiting() > 0) {
				if (known == null) {
					add(key, record);
				}
			}
			else if (known != null) {
				this.records.remove(key);
			}
			return decided;
		}
	}

	@GuardedBy("mutex")
	private void add(LockKey key, LockRecord record) {
		if (this.records.size() >= this.sweepAt) {
			sweep();
			this.sweepAt = Math.max(1024, 2 * this.records.size());
		}
		this.records.put(key, record);
	}

	@GuardedBy("mutex")
	private void sweep() {
		long now = now();
		this.records.values().removeIf((record) -> record.isFree(now));
	}

	@GuardedBy("mutex")
	private RecordTime time() {
		// Tokens are derived from the wall clock, as in other stores, so that they keep
		// increasing after a restart.
		long wall = ChronoUnit.MICROS.between(Instant.EPOCH, this.clock.instant());
		return new RecordTime(now(), Math.max(this.lastToken + 1, wall));
	}

	private long now() {
		return TimeUnit.NANOSECONDS.toMicros(this.ticker.nanos() - this.origin);
	}

	private interface Decision<T> {

		T of(LockRecord record, RecordTime time);

	}

}
