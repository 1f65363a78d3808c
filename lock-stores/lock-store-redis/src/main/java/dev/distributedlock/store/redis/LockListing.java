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
package dev.distributedlock.store.redis;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.StoredLock;
import dev.distributedlock.store.redis.ServerInfo.Copies;
import org.jspecify.annotations.Nullable;

/**
 * Lists locks for operators. Redis has no index of locks, so the whole database is
 * scanned for their names, in small steps. Each lock is then read by a script on its
 * master, and these scripts are sent in batches.
 */
final class LockListing {

	private static final int PARTS_OF_HOLDER = 6;

	/** Acquisitions and renewals use the same connection, and wait behind a batch. */
	private static final int BATCH = 1000;

	private final RedisKeys keys;

	private final RedisTransport transport;

	private final ServerInfo facts;

	LockListing(RedisKeys keys, RedisTransport transport, ServerInfo facts) {
		this.facts = facts;
		this.keys = keys;
		this.transport = transport;
	}

	/**
	 * Lists locks.
	 * @param within restricts the result to this lock and the locks whose key extends it,
	 * {@code null} for all
	 * @param limit the maximum number of locks
	 */
	CompletionStage<List<StoredLock>> list(@Nullable LockKey within, int limit) {
		// More than needed, because some of the leases end before the locks are read.
		return search(within, 2L * limit, Set.of(), List.of(), limit);
	}

	/**
	 * Searches again for more names while too few are in use: callers take a short result
	 * to be complete. The key of a shared lock can outlast its leases by far.
	 */
	private CompletionStage<List<StoredLock>> search(@Nullable LockKey within, long max, Set<String> described,
			List<StoredLock> before, int limit) {
		return names(within, (int) Math.min(max, Integer.MAX_VALUE)).thenCompose((names) -> {
			// The pattern matches only names that are longer than the first key.
			Set<String> all = new TreeSet<>(names);
			if (within != null) {
				all.add(this.keys.lock(within));
			}
			all.addAll(described);
			List<LockKey> further = all.stream()
				.filter((name) -> !described.contains(name))
				.map(this.keys::key)
				.toList();
			return describe(further, before, limit).thenCompose((found) -> (found.size() < limit && names.size() >= max)
					? search(within, 4 * max, all, found, limit) : CompletableFuture.completedStage(found));
		});
	}

	/** Finds the names of locks, also of those that are evicted and have a copy. */
	private CompletionStage<Set<String>> names(@Nullable LockKey within, int max) {
		CompletionStage<Set<String>> names = this.transport.keys(this.keys.locks(within), max).thenApply(HashSet::new);
		String begin = (within != null) ? within.value() + ':' : "";
		for (int bucket = 0; bucket < RedisKeys.BUCKETS && this.facts.copies() == Copies.NEEDED; bucket++) {
			List<String> copies = List.of(this.keys.copies(bucket));
			// One by one, because each script reads a whole bucket.
			names = names.thenCompose((found) -> (found.size() >= max) ? CompletableFuture.completedStage(found)
					: this.transport.list(LockScript.COPIED, copies, begin, Integer.toString(max)).thenApply((keys) -> {
						keys.forEach((key) -> found.add(this.keys.lock(LockKey.parse((String) key))));
						return found;
					}));
		}
		return names;
	}

	/** Describes locks until enough have been found that have a holder or a waiter. */
	private CompletionStage<List<StoredLock>> describe(List<LockKey> keys, List<StoredLock> before, int limit) {
		int next = Math.min(Math.min(keys.size(), BATCH), limit - before.size());
		if (next == 0) {
			return CompletableFuture.completedStage(before);
		}
		return describe(keys.subList(0, next)).thenCompose((locks) -> {
			List<StoredLock> found = new ArrayList<>(before);
			locks.stream().filter(LockListing::isUsed).forEach(found::add);
			return describe(keys.subList(next, keys.size()), found, limit);
		});
	}

	private CompletionStage<List<StoredLock>> describe(List<LockKey> locks) {
		CompletionStage<List<StoredLock>> all = CompletableFuture.completedStage(new ArrayList<>(locks.size()));
		for (CompletionStage<StoredLock> next : locks.stream().map(this::describe).toList()) {
			all = all.thenCombine(next, (found, lock) -> {
				found.add(lock);
				return found;
			});
		}
		return all;
	}

	private CompletionStage<StoredLock> describe(LockKey key) {
		return this.transport
			.list(LockScript.DESCRIBE, List.of(this.keys.lock(key), this.keys.queue(key)),
					Integer.toString(StoredLock.MAX_ENTRIES))
			.thenApply((reply) -> read(key, reply));
	}

	private static StoredLock read(LockKey key, List<Object> reply) {
		List<LockHolder> holders = new ArrayList<>();
		int waiters = 1 + PARTS_OF_HOLDER * Math.toIntExact((Long) reply.get(0));
		for (int i = 1; i < waiters; i += PARTS_OF_HOLDER) {
			holders.add(RedisLockStore.holder(reply, i)
				.withMaxHolders(Math.toIntExact((Long) reply.get(i + PARTS_OF_HOLDER - 1))));
		}
		return new StoredLock(key, holders,
				reply.subList(waiters, reply.size()).stream().map(String.class::cast).toList());
	}

	/** A lease may have ended since the name was found. */
	private static boolean isUsed(StoredLock lock) {
		return !lock.holders().isEmpty() || !lock.waiters().isEmpty();
	}

}
