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
package dev.distributedlock.store.log;

import java.util.Map;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockStoreException;
import org.jspecify.annotations.Nullable;

/**
 * A log that has the same order of entries for all readers, in one or more independent
 * partitions. Implementations must be thread-safe.
 * <p>
 * <strong>Contract.</strong> An entry that was passed to a follower keeps its position,
 * and all followers receive the same entries. Entries that one instance appends to a
 * partition keep their order or are lost. The leader of a partition adds a timestamp from
 * its own clock to each entry when it accepts it, never one from the sender's clock.
 */
public interface ReplicatedLog extends AutoCloseable {

	/**
	 * Returns the number of partitions, which must be the same for all instances.
	 * @return the number, constant, at least 1
	 */
	int partitions();

	/**
	 * Appends an entry. Never blocks: if the log cannot accept more entries, the stage
	 * fails immediately.
	 * @param partition the partition
	 * @param record the entry
	 * @return a stage that completes when the log has accepted the entry; if it fails,
	 * the outcome is unknown. A {@link LockStoreException} is propagated unchanged
	 */
	CompletionStage<?> append(int partition, byte[] record);

	/**
	 * Starts to pass a partition to a follower: the newest snapshot, if there is one, and
	 * then all later entries. Called once for each partition, before the first entry is
	 * appended. Returns immediately and does not fail if the log is unavailable.
	 * @param partition the partition
	 * @param follower receives the snapshot and the entries
	 */
	void follow(int partition, Follower follower);

	/**
	 * Stores a snapshot. Entries up to its position are no longer needed after that.
	 * Never blocks. If a snapshot is lost, instances only have to read more entries.
	 * Called on one instance for all of them; a log that keeps a snapshot in each
	 * instance does nothing here.
	 * @param partition the partition
	 * @param position the position of the last entry in the snapshot
	 * @param snapshot the snapshot
	 * @return completes when the snapshot is stored, or another one is in progress
	 */
	CompletionStage<?> keep(int partition, long position, byte[] snapshot);

	/**
	 * Returns details for operators.
	 * @return the details, without credentials or other secrets
	 */
	default Map<String, Object> details() {
		return Map.of();
	}

	/** Stops reading the log and releases threads and connections. */
	@Override
	void close();

	/**
	 * Receives the content of a partition, from one thread at a time.
	 */
	interface Follower {

		/**
		 * Replaces the current state. Called before the first entry, and when entries
		 * were missed or the log was replaced.
		 * @param snapshot a stored snapshot, {@code null} for the start of an empty log
		 * @throws LockStoreException if the snapshot is of a later version
		 */
		void restore(byte @Nullable [] snapshot);

		/**
		 * Applies the next entry.
		 * @param position its position, larger than that of the previous entry; a
		 * repeated entry is ignored
		 * @param epoch changes whenever the leader changes; always 0 if the log does not
		 * report this
		 * @param millis the leader's clock when it accepted the entry, in milliseconds
		 * @param record the entry
		 */
		void apply(long position, long epoch, long millis, byte[] record);

		/**
		 * Returns a snapshot of the current state, for a log that keeps a snapshot in
		 * each instance. Must be called by the thread that passes the entries.
		 * @return the snapshot
		 * @throws LockStoreException if this follower has stopped at an earlier entry
		 */
		byte[] snapshot();

		/**
		 * Fails all current and future commands, because this instance will receive no
		 * further entries.
		 * @param failure the reason
		 */
		void stop(LockStoreException failure);

	}

}
