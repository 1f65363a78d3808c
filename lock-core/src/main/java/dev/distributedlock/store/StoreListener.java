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
package dev.distributedlock.store;

import java.time.Duration;
import java.util.Objects;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireResult.Acquired;

/**
 * Receives unsolicited messages from a store. Messages may be late, repeated or lost, and
 * may concern owners of other instances. Methods must not block.
 */
public interface StoreListener {

	/**
	 * Called when a queued owner was granted its lock.
	 * @param grant the grant
	 * @see StoreFeature#QUEUE
	 */
	default void granted(Grant grant) {
	}

	/**
	 * Called when a lock was released or has expired, so that an attempt may now succeed.
	 * @param key the lock
	 * @see StoreFeature#SIGNALS
	 */
	default void mayBeFree(LockKey key) {
	}

	/**
	 * Called when a grant has ended without being released by its owner. It must precede
	 * the response that grants the lock to that owner again, or it ends the new grant.
	 * @param key the lock
	 * @param owner the owner, which no longer holds the lock
	 * @see StoreFeature#LOSSES
	 */
	default void lost(LockKey key, String owner) {
	}

	/**
	 * Called when a grant was {@linkplain LockStore#revoke revoked}. By default treated
	 * like any other loss.
	 * @param key the lock
	 * @param owner the owner, which no longer holds the lock
	 * @see StoreFeature#REVOCATION
	 */
	default void revoked(LockKey key, String owner) {
		lost(key, owner);
	}

	/**
	 * Called when the subscription becomes active, possibly again. Earlier messages may
	 * have been missed.
	 */
	default void resumed() {
	}

	/**
	 * A grant to a queued owner. The engine confirms it with a
	 * {@linkplain LockStore#renew renewal} before it uses the lock.
	 *
	 * @param key the lock
	 * @param owner the owner, which now holds it
	 * @param acquired the tokens
	 * @param lease how long it lasts unless it is renewed
	 */
	record Grant(LockKey key, String owner, Acquired acquired, Duration lease) {

		public Grant {
			Objects.requireNonNull(key, "'key' must not be null");
			Objects.requireNonNull(owner, "'owner' must not be null");
			Objects.requireNonNull(acquired, "'acquired' must not be null");
			Objects.requireNonNull(lease, "'lease' must not be null");
		}

	}

}
