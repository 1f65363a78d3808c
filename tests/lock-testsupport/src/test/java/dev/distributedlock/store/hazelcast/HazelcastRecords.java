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
package dev.distributedlock.store.hazelcast;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.map.IMap;
import com.hazelcast.query.Predicates;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.BlockingCalls;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.record.RecordPoll;
import dev.distributedlock.store.record.RecordStore;

/**
 * Keeps locks in a Hazelcast map, as {@code <version>:<value>}. Hazelcast has no
 * cluster-wide revision, so a removed value leaves {@code <version>} behind, from which
 * the next version continues. The map must have no near cache, no reads from backups and
 * no eviction, which are the defaults.
 */
public final class HazelcastRecords implements RecordStore {

	private final IMap<String, String> map;

	/**
	 * Drops calls whose deadline has passed. The queue has room for the renewals of all
	 * held locks, which may coincide.
	 */
	private final BlockingCalls calls = new BlockingCalls("hazelcast", 8, 10_000, HazelcastRecords::failure);

	private final RecordPoll poll = new RecordPoll((keys) -> this.calls.call(() -> readAll(keys)));

	public HazelcastRecords(HazelcastInstance hazelcast) {
		this.map = hazelcast.getMap("distributed-lock");
	}

	@Override
	public CompletionStage<Outcome> swap(Swap swap) {
		String key = swap.key().value();
		return this.calls.call(() -> {
			// Read first: Stored.NONE does not include the version of a removed value.
			String entry = this.map.get(key);
			while (stored(entry).version() == swap.seen().version()) {
				long version = version(entry) + 1;
				String next = (swap.next() != null) ? version + ":" + swap.next() : Long.toString(version);
				if ((entry != null) ? this.map.replace(key, entry, next) : this.map.putIfAbsent(key, next) == null) {
					return swap.written(version);
				}
				entry = this.map.get(key);
			}
			return Outcome.rejected(stored(entry));
		});
	}

	@Override
	public CompletionStage<Stored> read(LockKey key) {
		return this.calls.call(() -> stored(this.map.get(key.value())));
	}

	@Override
	public Subscription watch(LockKey key, Consumer<Stored> changed) {
		// Map events can be lost silently, so poll instead.
		return this.poll.watch(key, changed);
	}

	@Override
	public CompletionStage<Map<String, Stored>> list(String start, int limit) {
		return this.calls.call(() -> {
			// The members leave out the removed values, which have no colon.
			Map<String, Stored> found = new HashMap<>();
			this.map.entrySet(Predicates.like("this", "%:%"))
				.stream()
				.filter((entry) -> entry.getKey().startsWith(start))
				.limit(limit)
				.forEach((entry) -> found.put(entry.getKey(), stored(entry.getValue())));
			return found;
		});
	}

	@Override
	public CompletionStage<Map<String, Object>> probe() {
		return this.calls.call(() -> {
			// A write that changes nothing, as no entry is empty. Split-brain protection
			// rejects it like any other.
			this.map.replace("probe", "", "");
			return Map.of("map", this.map.getName());
		});
	}

	/** The Hazelcast instance belongs to the application, and stays open. */
	@Override
	public void close() {
		this.calls.close();
	}

	private Map<String, Stored> readAll(Set<String> keys) {
		Map<String, Stored> found = new HashMap<>();
		this.map.getAll(keys).forEach((key, entry) -> found.put(key, stored(entry)));
		return found;
	}

	private static Stored stored(String entry) {
		int colon = (entry != null) ? entry.indexOf(':') : -1;
		return (colon < 0) ? Stored.NONE : new Stored(version(entry), entry.substring(colon + 1));
	}

	private static long version(String entry) {
		return (entry != null) ? Long.parseLong(entry.split(":", 2)[0]) : 0;
	}

	/** Names only the type of the cause, whose message may contain a key. */
	private static LockStoreException failure(Throwable cause) {
		boolean retryable = cause instanceof HazelcastException || cause instanceof HazelcastInstanceNotActiveException;
		return new LockStoreException("Hazelcast failed with " + cause.getClass().getSimpleName(), cause, retryable);
	}

}
