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
package dev.distributedlock.store.consul;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.record.StoredNames;
import dev.distributedlock.store.record.WaitingRoom;

/**
 * One key for each lock. Its modify index is the version.
 */
final class ConsulRecords implements RecordStore, WaitingRoom {

	private static final String TRANSACTION = "/v1/txn";

	private static final String KEYS = "/v1/kv/";

	/** The limit for a transaction. */
	private static final int MAX_OPERATIONS = 64;

	private static final int OPERATIONS_OF_A_REMOVAL = 3;

	private final ConsulCalls calls;

	private final String root;

	private final String prefix;

	ConsulRecords(ConsulCalls calls, String prefix) {
		this.calls = calls;
		this.root = prefix;
		this.prefix = prefix + "/locks/";
	}

	/**
	 * {@inheritDoc} A rejected transaction does not return the value, so a read follows.
	 */
	@Override
	public CompletionStage<Outcome> swap(Swap swap) {
		return swap(swap, Change.NONE);
	}

	@Override
	public CompletionStage<Outcome> swap(Swap swap, Change change) {
		return this.calls.send(TRANSACTION, Operations.transaction(operations(swap, change)))
			.thenCompose(
					(response) -> response.isDone() ? CompletableFuture.completedStage(written(swap, response.pairs()))
							: read(swap.key()).thenApply(Outcome::rejected));
	}

	@Override
	public int batchSize(Swap.Type type) {
		return MAX_OPERATIONS / ((type == Swap.Type.REMOVE) ? OPERATIONS_OF_A_REMOVAL : 1);
	}

	@Override
	public CompletionStage<Map<LockKey, Outcome>> swapAll(List<Swap> swaps) {
		List<String> operations = swaps.stream().flatMap((swap) -> operations(swap, Change.NONE).stream()).toList();
		BiFunction<String, String, CompletionStage<ConsulResponse>> sender = (swaps.get(0).type() == Swap.Type.REPLACE)
				? this.calls::sendRenewals : this.calls::send;
		return sender.apply(TRANSACTION, Operations.transaction(operations)).thenCompose((response) -> {
			if (response.isDone()) {
				Map<String, Stored> pairs = response.pairs();
				return CompletableFuture.completedStage(
						swaps.stream().collect(Collectors.toMap(Swap::key, (swap) -> written(swap, pairs))));
			}
			int each = operations.size() / swaps.size();
			List<LockKey> changed = response.failedOperations()
				.map((i) -> swaps.get(i / each).key())
				.distinct()
				.toList();
			return readAll(changed, sender).thenApply((pairs) -> changed.stream()
				.collect(Collectors.toMap((key) -> key, (key) -> Outcome.rejected(stored(key, pairs)))));
		});
	}

	/**
	 * Reads keys in a transaction. It fails if some do not exist, and is then repeated
	 * without them. A 'get-tree' would not fail, but return all longer keys as well.
	 */
	private CompletionStage<Map<String, Stored>> readAll(List<LockKey> keys,
			BiFunction<String, String, CompletionStage<ConsulResponse>> sender) {
		if (keys.isEmpty()) {
			return CompletableFuture.completedStage(Map.of());
		}
		List<String> reads = keys.stream().map((key) -> Operations.get(name(key.value()))).toList();
		return sender.apply(TRANSACTION + "?consistent", Operations.transaction(reads)).thenCompose((response) -> {
			if (response.isDone()) {
				return CompletableFuture.completedStage(response.pairs());
			}
			List<LockKey> existing = new ArrayList<>(keys);
			if (!existing.removeAll(response.failedOperations().map(keys::get).toList())) {
				throw LockStoreException.nonRetryable("Consul responded to a read with " + response.status());
			}
			return readAll(existing, sender);
		});
	}

	private Outcome written(Swap swap, Map<String, Stored> pairs) {
		return swap.written(stored(swap.key(), pairs).version());
	}

	private List<String> operations(Swap swap, Change change) {
		ConsulRoomKeys room = new ConsulRoomKeys(this.root, swap.key());
		String next = swap.next();
		List<String> operations = new ArrayList<>(room.conditions(change));
		// In this order, because a tree must be deleted first: see ConsulRoomKeys.
		operations.addAll((next != null) ? room.operations(change, next) : List.of(room.removeAll()));
		operations.addAll(operations(swap));
		return operations;
	}

	private List<String> operations(Swap swap) {
		String name = name(swap.key().value());
		String next = swap.next();
		// Not 'delete-cas', which also succeeds if there is no value.
		return (next != null) ? List.of(Operations.compareAndSet(name, swap.seen().version(), next))
				: List.of(Operations.check(name, swap.seen().version()), Operations.delete(name));
	}

	@Override
	public Optional<WaitingRoom> waitingRoom() {
		return Optional.of(this);
	}

	@Override
	public CompletionStage<View> visit(Visit visit) {
		ConsulRoomKeys room = new ConsulRoomKeys(this.root, visit.key());
		List<String> operations = new ArrayList<>(room.operations(visit));
		operations.add(Operations.get(name(visit.key().value())));
		return this.calls.send(TRANSACTION + "?consistent", Operations.transaction(operations))
			.thenCompose((response) -> response.isDone()
					? CompletableFuture
						.completedStage(room.view(stored(visit.key(), response.pairs()), response, visit.limit()))
					: read(visit.key()).thenApply((stored) -> room.view(stored, response, 0)));
	}

	@Override
	public CompletionStage<Stored> read(LockKey key) {
		return this.calls.send(KEYS + name(key.value()) + "?consistent", null)
			.thenApply((response) -> stored(key, response.pairs()));
	}

	@Override
	public Subscription watch(LockKey key, Consumer<Stored> changed) {
		Watch watch = new Watch(name(key.value()), (stored, first) -> changed.accept(stored));
		watch.after(0);
		return watch;
	}

	@Override
	public Subscription watch(LockKey key, String address, Consumer<Stored> changed) {
		Watch watch = new Watch(new ConsulRoomKeys(this.root, key).notification(address), (stored, first) -> {
			if (first) {
				read(key).thenAccept(changed);
			}
			else if (stored.exists()) {
				changed.accept(stored);
			}
		});
		watch.after(0);
		return watch;
	}

	@Override
	public CompletionStage<Map<String, Stored>> list(String start, int limit) {
		return this.calls.send(KEYS + name(start) + "?recurse", null)
			.thenApply((response) -> response.pairs()
				.entrySet()
				.stream()
				.limit(limit)
				.collect(Collectors.toMap((pair) -> key(pair.getKey()), Map.Entry::getValue, (one, other) -> one)));
	}

	/**
	 * {@inheritDoc} Requires a majority and write permission, and that a missing key is
	 * recognized behind a proxy.
	 */
	@Override
	public CompletionStage<Map<String, Object>> probe() {
		// Cannot collide with a lock, because lock keys never contain a period.
		String name = this.prefix + ".probe";
		return this.calls.send(TRANSACTION, Operations.transaction(List.of(Operations.delete(name))))
			.thenCompose((deleted) -> this.calls.send(KEYS + name, null))
			.thenApply((response) -> Map.of());
	}

	@Override
	public void close() {
		this.calls.close();
	}

	private String name(String key) {
		return this.prefix + ConsulLockStoreOptions.escaped(key);
	}

	private String key(String name) {
		return StoredNames.unescape(name.substring(this.prefix.length()).replace(',', ':').replace('=', '%'));
	}

	private Stored stored(LockKey key, Map<String, Stored> pairs) {
		return pairs.getOrDefault(name(key.value()), Stored.NONE);
	}

	/** A series of blocking queries, each of which returns when the value changes. */
	private final class Watch implements Subscription {

		private final String name;

		/**
		 * Receives the value, and whether it is the first since the start or a failure.
		 */
		private final BiConsumer<Stored, Boolean> changed;

		private Runnable endOfQuery = Timeline.NO_TASK;

		private boolean closed;

		Watch(String name, BiConsumer<Stored, Boolean> changed) {
			this.name = name;
			this.changed = changed;
		}

		synchronized void after(long index) {
			if (!this.closed) {
				String path = KEYS + this.name + '?';
				this.endOfQuery = ConsulRecords.this.calls.watch(path, index, (response) -> {
					if (response != null) {
						this.changed.accept(response.pairs().getOrDefault(this.name, Stored.NONE), index == 0);
					}
					after((response != null) ? response.index() : 0);
				});
			}
		}

		@Override
		public synchronized void close() {
			this.closed = true;
			this.endOfQuery.run();
		}

	}

}
