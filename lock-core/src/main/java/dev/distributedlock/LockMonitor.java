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
package dev.distributedlock;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import dev.distributedlock.internal.LockModes;
import org.jspecify.annotations.Nullable;

/**
 * Shows operators which locks this instance holds and waits for, and gives them access to
 * the locks of all instances.
 */
public interface LockMonitor {

	/**
	 * Returns the grants that this instance currently holds. An exclusive lock has at
	 * most one grant that is {@code HELD} or {@code SUSPECT}.
	 * @return the grants, longest held first
	 */
	List<Held> held();

	/**
	 * Counts the grants that this instance has held for longer than their
	 * {@link LockOptions#warnAfter()}, and has neither released nor lost. A grant is
	 * counted within about a second of that time.
	 * @return the numbers by lock name, without the names that have none
	 */
	default Map<String, Long> overdue() {
		return Map.of();
	}

	/**
	 * Returns the acquisitions of this instance that are currently waiting.
	 * @return the acquisitions, longest waiting first
	 */
	List<Waiting> waiting();

	/**
	 * Returns the latest deadlocks between locks that this instance has detected. A
	 * deadlock between instances is detected by the one whose call fails.
	 * @return at most 20 deadlocks, newest first; they may have ended
	 */
	default List<Deadlock> deadlocks() {
		return List.of();
	}

	/**
	 * Asks the store which instance holds a lock. Blocks for one round trip.
	 * @param key the identity of the lock
	 * @return the holder, empty if the lock is free or the store does not know
	 * @throws LockStoreException if the store does not respond
	 */
	Optional<LockHolder> findHolder(LockKey key);

	/**
	 * Queries the store for the locks that any instance holds or waits for. Blocks until
	 * it responds.
	 * @param within restricts the result to this key and the keys that start with its
	 * parts, such as all locks with one name; {@code null} for all locks
	 * @param limit the maximum number of locks to return
	 * @return the locks, in no particular order
	 * @throws LockStoreException if the store does not respond
	 * @throws UnsupportedOperationException if the store cannot list its locks
	 */
	default List<StoredLock> stored(@Nullable LockKey within, int limit) {
		throw new UnsupportedOperationException("The locks of other instances cannot be listed");
	}

	/**
	 * Revokes a grant of any instance, as if its lease had expired. Blocks for one round
	 * trip. The previous holder may continue to work until it detects the loss.
	 * @param key the identity of the lock
	 * @param token a fencing token of the grant
	 * @return {@code false} if no grant with that token holds the lock
	 * @throws LockStoreException if the store does not respond; the grant may have ended
	 * @throws UnsupportedOperationException if the store cannot revoke grants
	 */
	default boolean revokeGrant(LockKey key, long token) {
		throw new UnsupportedOperationException("Grants of other instances cannot be revoked");
	}

	/**
	 * A grant that this instance holds.
	 *
	 * @param name the name of the lock
	 * @param key the identity of the lock
	 * @param token the fencing token
	 * @param state {@code HELD}, {@code SUSPECT} after a failed renewal, {@code LOST}
	 * @param thread the name of the thread that acquired it; empty if it was acquired
	 * asynchronously
	 * @param heldFor how long it has been held
	 * @param remaining how long it stays valid without a further renewal
	 * @param maxHolders how many may hold the lock at a time while this grant lasts: 1,
	 * {@link LockRequest#SHARED} or a number of permits
	 */
	record Held(String name, LockKey key, long token, State state, String thread, Duration heldFor, Duration remaining,
			int maxHolders) {

		/**
		 * Returns the mode in readable form.
		 * @return {@code exclusive}, {@code shared}, or {@code permits=3}
		 */
		public String mode() {
			return LockModes.name(this.maxHolders);
		}

	}

	/**
	 * A waiting acquisition.
	 *
	 * @param name the name of the lock
	 * @param key the identity of the lock
	 * @param thread the name of the waiting thread; empty if it waits asynchronously
	 * @param waitingFor how long it has been waiting
	 */
	record Waiting(String name, LockKey key, String thread, Duration waitingFor) {
	}

	/** The state of a lease, as known to the holder. */
	enum State {

		/** Held, and the last renewal succeeded. */
		HELD,

		/** Still valid, but the last attempt to renew it failed. */
		SUSPECT,

		/** Lost, but not yet closed by the holder. */
		LOST

	}

}
