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

/**
 * One attempt to acquire a lock.
 *
 * @param key the lock
 * @param owner the id of the acquiring owner, used for only one acquisition of one lock
 * by one instance; printable ASCII without spaces
 * @param instance the name of the acquiring instance, for display
 * @param lease how long the store keeps the lock unless it is renewed
 * @param waiting whether the owner keeps waiting after a denial and is to be added to the
 * {@linkplain StoreFeature#QUEUE queue}, if the store has one
 * @param tokens the maximum number of fencing tokens for the grant, at least one; the
 * engine hands a grant over between holders in its JVM, and each holder needs its own
 * token
 * @param maxHolders how many may hold the lock at the same time, including this owner, as
 * in {@link dev.distributedlock.LockRequest#maxHolders()}; more than one requires a store
 * with {@link StoreFeature#SHARED} or {@link StoreFeature#PERMITS}
 * @param tokenFloor the minimum value of the first token of a new grant, 0 for none;
 * other values require a store with {@link StoreFeature#TOKEN_FLOOR}
 * @param name the name of the lock, for display, or empty. Unlike any part of the key, it
 * contains no personal data. Attempts for the same key may have different names
 * @param renewed whether the owner intends to renew the lease. It is only a hint: the
 * store must accept a renewal in either case
 */
public record AcquireCommand(LockKey key, String owner, String instance, Duration lease, boolean waiting, int tokens,
		int maxHolders, long tokenFloor, String name, boolean renewed) {

	public AcquireCommand {
		Objects.requireNonNull(key, "'key' must not be null");
		Objects.requireNonNull(owner, "'owner' must not be null");
		Objects.requireNonNull(instance, "'instance' must not be null");
		Objects.requireNonNull(lease, "'lease' must not be null");
		Objects.requireNonNull(name, "'name' must not be null");
		if (tokens < 1) {
			throw new IllegalArgumentException("'tokens' must be at least 1 but was " + tokens);
		}
		if (maxHolders < 1) {
			throw new IllegalArgumentException("'maxHolders' must be at least 1 but was " + maxHolders);
		}
	}

	/**
	 * Creates an attempt for a lease that is renewed.
	 * @param key the lock
	 * @param owner the id of the acquiring owner
	 * @param instance the name of the acquiring instance
	 * @param lease how long the store keeps the lock unless it is renewed
	 * @param waiting whether the owner keeps waiting after a denial
	 * @param tokens the maximum number of tokens for the grant
	 * @param maxHolders how many may hold the lock at the same time
	 * @param tokenFloor the minimum value of the first token, 0 for none
	 * @param name the name of the lock, or empty
	 */
	public AcquireCommand(LockKey key, String owner, String instance, Duration lease, boolean waiting, int tokens,
			int maxHolders, long tokenFloor, String name) {
		this(key, owner, instance, lease, waiting, tokens, maxHolders, tokenFloor, name,
				/* renewed= */ true);
	}

	/**
	 * Creates an attempt without a name.
	 * @param key the lock
	 * @param owner the id of the acquiring owner
	 * @param instance the name of the acquiring instance
	 * @param lease how long the store keeps the lock unless it is renewed
	 * @param waiting whether the owner keeps waiting after a denial
	 * @param tokens the maximum number of tokens for the grant
	 * @param maxHolders how many may hold the lock at the same time
	 * @param tokenFloor the minimum value of the first token, 0 for none
	 */
	public AcquireCommand(LockKey key, String owner, String instance, Duration lease, boolean waiting, int tokens,
			int maxHolders, long tokenFloor) {
		this(key, owner, instance, lease, waiting, tokens, maxHolders, tokenFloor, "");
	}

	/**
	 * Creates an attempt without a name and a token floor.
	 * @param key the lock
	 * @param owner the id of the acquiring owner
	 * @param instance the name of the acquiring instance
	 * @param lease how long the store keeps the lock unless it is renewed
	 * @param waiting whether the owner keeps waiting after a denial
	 * @param tokens the maximum number of tokens for the grant
	 * @param maxHolders how many may hold the lock at the same time
	 */
	public AcquireCommand(LockKey key, String owner, String instance, Duration lease, boolean waiting, int tokens,
			int maxHolders) {
		this(key, owner, instance, lease, waiting, tokens, maxHolders, 0);
	}

	/**
	 * Creates an attempt to acquire an exclusive lock, with one token.
	 * @param key the lock
	 * @param owner the id of the acquiring owner
	 * @param instance the name of the acquiring instance
	 * @param lease how long the store keeps the lock unless it is renewed
	 * @param waiting whether the owner keeps waiting after a denial
	 */
	public AcquireCommand(LockKey key, String owner, String instance, Duration lease, boolean waiting) {
		this(key, owner, instance, lease, waiting, 1, 1);
	}

}
