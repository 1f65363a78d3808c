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
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.StoredLock;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.RenewCommand;
import dev.distributedlock.store.StoreTraits;
import org.jspecify.annotations.Nullable;

/**
 * Short strings that instances leave for each other in the store. Each note is an
 * ordinary lock with the string in place of the holder name. Not thread-safe.
 * <p>
 * A failed command only delays deadlock detection, and does not count as a store outage.
 */
final class WaitForGraph {

	/** Ends with an empty part, which no application key has. */
	private static final String PREFIX = "distributed-lock-wait::";

	private static final Duration LEASE = Duration.ofSeconds(10);

	private final StoreGateway gateway;

	private final OwnerIds owners;

	private final Timeline time;

	private final long commandTimeout;

	private final Duration lease;

	private final Set<Entry> entries = new LinkedHashSet<>();

	/** The contents of the notes that the store has accepted from this instance. */
	private final Map<LockKey, String> own = new ConcurrentHashMap<>();

	/** On some stores, a read takes as long as a write. */
	private final Map<LockKey, Reading> readings = new ConcurrentHashMap<>();

	WaitForGraph(StoreGateway gateway, OwnerIds owners, Timeline time, long commandTimeout) {
		StoreTraits traits = gateway.traits();
		this.gateway = gateway;
		this.owners = owners;
		this.time = time;
		this.commandTimeout = commandTimeout;
		this.lease = Collections.min(List.of(Collections.max(List.of(LEASE, traits.minLease())), traits.maxLease()));
	}

	/** Returns whether a key belongs to a note, even if it has an application prefix. */
	static boolean isNote(LockKey key) {
		return key.value().contains(PREFIX);
	}

	/** Lists the locks of a store. Notes are omitted, and do not count as locks. */
	static CompletionStage<List<StoredLock>> locksOf(LockStore store, @Nullable LockKey within, int limit) {
		return locksOf(store, within, limit, limit);
	}

	private static CompletionStage<List<StoredLock>> locksOf(LockStore store, @Nullable LockKey within, int limit,
			int asked) {
		return store.list(within, asked).thenCompose((all) -> {
			List<StoredLock> locks = all.stream().filter((lock) -> !isNote(lock.key())).limit(limit).toList();
			return (locks.size() == limit || all.size() < asked) ? CompletableFuture.completedStage(locks)
					: locksOf(store, within, limit, (int) Math.min(4L * asked + 100, Integer.MAX_VALUE));
		});
	}

	/** Creates a note, which is not written yet. */
	Entry create(String digest, String text) {
		Entry entry = new Entry(new AcquireCommand(LockKey.parse(PREFIX + digest), this.owners.next(), text, this.lease,
				/* waiting= */ false));
		this.entries.add(entry);
		return entry;
	}

	/**
	 * Reads a note of any instance. Callers share the result until it is evicted, so it
	 * may be stale. May be called by any thread.
	 */
	CompletableFuture<Optional<String>> read(String digest) {
		LockKey key = LockKey.parse(PREFIX + digest);
		String known = this.own.get(key);
		if (known != null) {
			return CompletableFuture.completedFuture(Optional.of(known));
		}
		return this.readings.computeIfAbsent(key, (missing) -> new Reading(send((store) -> store.holder(key))
			.handle((holder, failure) -> (holder != null) ? holder.map(LockHolder::instance) : Optional.empty()))).text;
	}

	/** Evicts cached misses, and notes that were read some time ago. */
	void forgetReadings(long now, long keptFor) {
		this.readings.values().removeIf((reading) -> {
			if (!reading.text.isDone()) {
				reading.at = now;
				return false;
			}
			return reading.text.join().isEmpty() || now - reading.at >= keptFor;
		});
	}

	void forgetAllReadings() {
		this.readings.clear();
	}

	/** Renews all notes in one batch, as soon as one of them has used half its lease. */
	void renew(long now) {
		long half = this.lease.toNanos() / 2;
		List<Entry> stored = this.entries.stream().filter(Entry::isStored).toList();
		if (stored.stream().allMatch((entry) -> now - entry.sentAt < half)) {
			return;
		}
		List<CompletionStage<Boolean>> responses = this.gateway
			.deadline(now, /* recipient= */ null)
			.applyTo(() -> this.gateway.renewAll(stored.stream().map(Entry::renewal).toList()));
		for (int i = 0; i < stored.size(); i++) {
			CompletionStage<Boolean> response = responses.get(i);
			stored.get(i).sent(send((store) -> response), now);
		}
	}

	/** Sends a command whose result completes within the command timeout. */
	private <T> CompletableFuture<T> send(Function<LockStore, CompletionStage<T>> command) {
		CompletableFuture<T> response = this.gateway
			.deadline(this.time.nanos(), /* recipient= */ null)
			.applyTo(() -> this.gateway.sendUntracked(command));
		if (!response.isDone()) {
			Runnable cancelTimeout = this.time.after(this.commandTimeout, () -> response.cancel(false));
			var ignored = response.whenComplete((result, failure) -> cancelTimeout.run());
		}
		return response;
	}

	private final class Reading {

		private final CompletableFuture<Optional<String>> text;

		/** The last time at which it was known to be in flight. */
		private long at = WaitForGraph.this.time.nanos();

		private Reading(CompletableFuture<Optional<String>> text) {
			this.text = text;
		}

	}

	/** A note of this instance. */
	final class Entry {

		private final AcquireCommand command;

		/** Whether the store has the note, according to the latest command. */
		private CompletableFuture<Boolean> stored = CompletableFuture.completedFuture(false);

		private long sentAt;

		private Entry(AcquireCommand command) {
			this.command = command;
		}

		boolean isStored() {
			return this.stored.getNow(false);
		}

		/**
		 * Writes the note, unless the store has it or a command is in flight. The store
		 * denies it while another note has the same digest.
		 * @return a future that completes with the response, and never fails
		 */
		CompletableFuture<?> write(long now) {
			if (!this.stored.getNow(true)) {
				sent(send((store) -> store.acquire(this.command)).thenApply(AcquireResult.Acquired.class::isInstance),
						now);
			}
			return this.stored;
		}

		/** Removes the note after the latest command. If that fails, it expires. */
		void remove() {
			WaitForGraph.this.entries.remove(this);
			var ignored = this.stored.thenCompose((had) -> {
				remember(false);
				return send((store) -> store.release(this.command.key(), this.command.owner()));
			});
		}

		private void sent(CompletableFuture<Boolean> response, long now) {
			this.stored = response.handle((stored, failure) -> remember(Boolean.TRUE.equals(stored)));
			this.sentAt = now;
		}

		private boolean remember(boolean stored) {
			if (stored) {
				WaitForGraph.this.own.put(this.command.key(), this.command.instance());
			}
			else {
				WaitForGraph.this.own.remove(this.command.key(), this.command.instance());
			}
			return stored;
		}

		private RenewCommand renewal() {
			return new RenewCommand(this.command.key(), this.command.owner(), LockStore.ANY_GRANT,
					this.command.lease());
		}

	}

}
