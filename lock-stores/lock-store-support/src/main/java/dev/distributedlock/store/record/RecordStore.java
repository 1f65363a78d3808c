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
package dev.distributedlock.store.record;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.LockStore.Subscription;
import org.jspecify.annotations.Nullable;

/**
 * A store of small values that are replaced by compare-and-set, which is all that
 * {@link RecordLockStore} needs from a server. The store does not interpret the values,
 * which are ASCII text, and does not need to expire them.
 * <p>
 * <strong>Versions.</strong> Each write of a key has a larger version than all earlier
 * ones, even after its value was removed. Fencing tokens are 1024 times a version below
 * 2<sup>51</sup>. Each further version, up to 2.3 &times; 10<sup>18</sup>, adds one
 * token, which leaves none for hand-overs within an instance. A server-wide revision is a
 * good version; a counter that restarts with each value is not. A version may also
 * advance while the value stays the same.
 * <p>
 * <strong>Calls.</strong> One thread calls all methods, so none may block;
 * {@link dev.distributedlock.store.BlockingCalls} adapts drivers that do. Stages may
 * complete on any thread, and fail with {@link dev.distributedlock.LockStoreException}.
 * The caller applies a timeout to each call.
 */
public interface RecordStore extends AutoCloseable {

	/** The maximum length of a value in a {@linkplain #swapAll batch}, in bytes. */
	int MAX_BATCHED_VALUE = 2_048;

	/**
	 * Creates, replaces or removes a value, provided that it is still the one that was
	 * seen. A confirmed write must survive whatever the store promises to survive.
	 * <p>
	 * A rejection means that this call has written nothing. If a response is lost, the
	 * stage must fail: a driver that retries the write is rejected because of its first
	 * attempt, and a released lock would be reported as lost.
	 * @param swap what to write
	 * @return whether it was written, and what is stored
	 */
	CompletionStage<Outcome> swap(Swap swap);

	/**
	 * Reads a value. The result must reflect every previously confirmed write.
	 * @param key the lock
	 * @return what is stored
	 */
	CompletionStage<Stored> read(LockKey key);

	/**
	 * Reports what is stored for a key, and then its changes. Reports may be late or
	 * repeated, and may skip values, but must not show a write that can still be undone.
	 * Without them, a waiter finds its grant up to a second later. {@link RecordPoll}
	 * implements this for a server without change notifications.
	 * @param key the lock, which has at most one watch at a time
	 * @param changed receives what is stored, on any thread
	 * @return the subscription, which stops the reports when it is closed
	 */
	Subscription watch(LockKey key, Consumer<Stored> changed);

	/**
	 * Lists values, for operators and to remove what dead instances have left behind.
	 * @param start the first characters of the {@linkplain LockKey#value() keys}, empty
	 * for all
	 * @param limit the maximum number of values
	 * @return the values by key string
	 */
	CompletionStage<Map<String, Stored>> list(String start, int limit);

	/**
	 * Lists one page of values, in the order of their keys, so that all of them are
	 * observed in turn. The default extracts the page from up to 100 000 values returned
	 * by {@link #list}; override it if the server supports pagination.
	 * @param after the key after which the page begins, empty for the first page
	 * @param limit the size of a page; a smaller page is the last one
	 * @return the values by key string
	 */
	default CompletionStage<Map<String, Stored>> listAfter(String after, int limit) {
		int max = 100_000;
		return list("", after.isEmpty() ? limit : max)
			.thenCompose((found) -> (after.isEmpty() && found.size() >= limit) ? list("", max)
					: CompletableFuture.completedStage(found))
			.thenApply((found) -> found.keySet()
				.stream()
				.filter((key) -> key.compareTo(after) > 0)
				.sorted()
				.limit(limit)
				.collect(Collectors.toMap((key) -> key, (key) -> found.getOrDefault(key, Stored.NONE))));
	}

	/**
	 * Returns whether {@link #listAfter} reads only the values of its page. An operator's
	 * search of all locks then uses it, so that other requests wait for one page at most.
	 * @return {@code false} by default
	 */
	default boolean listsInPages() {
		return false;
	}

	/**
	 * Checks whether values can be written now.
	 * @return details for operators, without secrets
	 */
	CompletionStage<Map<String, Object>> probe();

	/**
	 * Returns a version that the server has recently reached, so that a probe fails if it
	 * is too large for fencing tokens. Optional. Called after each {@link #probe}.
	 * @return the version; by default 0, which means that it is unknown
	 */
	default CompletionStage<Long> recentVersion() {
		return CompletableFuture.completedStage(0L);
	}

	/**
	 * Returns how many writes of one type {@link #swapAll} accepts. Optional. The
	 * server's limits must allow that many with keys of {@link LockKey#MAX_BYTES} and
	 * values of {@link #MAX_BATCHED_VALUE}.
	 * @param type the type of the writes
	 * @return the number, constant; by default 1, which means that there are no batches
	 */
	default int batchSize(Swap.Type type) {
		return 1;
	}

	/**
	 * Returns how many requests of one type are in flight before further writes wait to
	 * form a batch. A lower number gives larger batches, and a higher one shorter waits.
	 * @return the number, constant; by default 8
	 */
	default int batchWindow() {
		return 8;
	}

	/**
	 * Makes several writes with few requests, each under the condition of {@link #swap}.
	 * Called only if the {@link #batchSize} exceeds 1. Need not be atomic. Replacements
	 * are renewals, so other calls should not delay them.
	 * <p>
	 * The caller repeats a write that has no outcome, for example because another one has
	 * rolled back their transaction. After a failure that is not retryable, it repeats
	 * each write with {@link #swap}.
	 * <p>
	 * A removal that was made must be reported as written, or else the stage must fail
	 * with a retryable exception. The other writes of a batch are idempotent, and may be
	 * reported as rejected if their value has been changed again.
	 * @param swaps at least one write, all of the same type and for different keys
	 * @return the outcomes by key
	 */
	default CompletionStage<Map<LockKey, Outcome>> swapAll(List<Swap> swaps) {
		return CompletableFuture.completedStage(Map.of());
	}

	/**
	 * Returns whether the server removes a value automatically, more than a day after its
	 * last write. Otherwise, each instance {@linkplain #listAfter lists} values every 5
	 * to 60 seconds, and removes what dead instances have left behind.
	 * @return whether values expire; {@code false} by default
	 */
	default boolean expiresValues() {
		return false;
	}

	/**
	 * Returns the part of the store that queues waiters outside the values. Optional.
	 * Without it, all waiters of a lock are in its value, and each write of the value is
	 * reported to all of them.
	 * @return the waiting room, constant; empty by default
	 */
	default Optional<WaitingRoom> waitingRoom() {
		return Optional.empty();
	}

	/**
	 * Releases the resources of the store. A client supplied by the application stays
	 * open.
	 */
	@Override
	default void close() {
	}

	/**
	 * What is stored for a key.
	 *
	 * @param version the version of the write, 0 if there is no value
	 * @param value the value, {@code null} if there is none
	 * @param tag what the server compares in place of the version, such as an ETag
	 */
	record Stored(long version, @Nullable String value, String tag) {

		/** The absence of a value. */
		public static final Stored NONE = new Stored(0, null);

		/**
		 * Creates a value for a server that compares versions.
		 * @param version the version of the write
		 * @param value the value
		 */
		public Stored(long version, @Nullable String value) {
			this(version, value, "");
		}

		/**
		 * Returns whether there is a value.
		 * @return whether there is one
		 */
		public boolean exists() {
			return this.value != null;
		}

	}

	/**
	 * A conditional write.
	 *
	 * @param key the lock
	 * @param seen what must still be stored; {@link Stored#NONE} to create the value
	 * @param next the new value; {@code null} to remove the one that was seen
	 * @param name the name of the lock, for display; empty if this instance has not
	 * recently requested the lock
	 */
	record Swap(LockKey key, Stored seen, @Nullable String next, String name) {

		/**
		 * Creates a write without a name.
		 * @param key the lock
		 * @param seen what must still be stored
		 * @param next the new value; {@code null} to remove the one that was seen
		 */
		public Swap(LockKey key, Stored seen, @Nullable String next) {
			this(key, seen, next, "");
		}

		/**
		 * Returns what this write does.
		 * @return its type
		 */
		public Type type() {
			if (this.next == null) {
				return Type.REMOVE;
			}
			return this.seen.exists() ? Type.REPLACE : Type.CREATE;
		}

		/**
		 * Returns the outcome if the store has made this write.
		 * @param version the version of the write; any for a removal
		 * @return the outcome
		 */
		public Outcome written(long version) {
			return new Outcome(true, (this.next != null) ? new Stored(version, this.next) : Stored.NONE);
		}

		/**
		 * Returns the instances that hold the lock after this write, for a store whose
		 * own tools can show them to operators.
		 * @return the distinct names of the instances, in the order of their grants;
		 * empty for a removal
		 */
		public List<String> holders() {
			return (this.next != null) ? RecordSnapshot.holdingInstances(this.next) : List.of();
		}

		/** What a write does. */
		public enum Type {

			/** Writes a value if there is none. */
			CREATE,

			/** Replaces the value that was seen. */
			REPLACE,

			/** Removes the value that was seen. */
			REMOVE

		}

	}

	/**
	 * The outcome of a conditional write.
	 *
	 * @param written whether the store has made the write
	 * @param stored what it has written, or else what is stored instead
	 */
	record Outcome(boolean written, Stored stored) {

		/**
		 * Returns the outcome of a write whose condition was not met.
		 * @param stored what is stored, as {@link RecordStore#read} would return it
		 * @return the outcome
		 */
		public static Outcome rejected(Stored stored) {
			return new Outcome(false, stored);
		}

	}

}
