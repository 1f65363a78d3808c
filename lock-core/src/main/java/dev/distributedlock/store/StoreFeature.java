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

import dev.distributedlock.LockRequest;

/**
 * Optional features of a store, with their contracts.
 */
public enum StoreFeature {

	/**
	 * A lock can be held by any number of readers, as requested by an
	 * {@link AcquireCommand#maxHolders()} of {@link LockRequest#SHARED}.
	 * <p>
	 * An owner is granted the lock if the number of holders is below its own limit and
	 * below the limit of each holder. Each grant has its own lease and a token that is
	 * larger than all earlier ones. A holder that dies, is late or releases does not
	 * affect the others. In a {@link #QUEUE}, no owner overtakes another: even an owner
	 * that could share the lock with its holders waits behind one that cannot, so that
	 * exclusive requests are not starved. A lock that is granted to the first owner in
	 * the queue is also granted to those behind it that can share it. Exclusive owners in
	 * a waiting room can be overtaken by owners that share the lock, until they are moved
	 * from there to the queue.
	 */
	SHARED,

	/**
	 * A lock can be held by a limited number of owners, by the rules of {@link #SHARED}.
	 * A store based on voting can support readers without supporting permits.
	 */
	PERMITS,

	/**
	 * Waiters are queued first come, first served, and a lock that becomes free is
	 * granted to the first of them atomically. A change of holder costs a release, a
	 * message and a renewal, instead of an attempt by every waiter.
	 * <p>
	 * A denied attempt that {@linkplain AcquireCommand#waiting() waits} adds its owner to
	 * the queue; repeating the attempt keeps its place. No owner overtakes the queue: if
	 * others are in front, an attempt at a free lock grants it to the first of them.
	 * {@link LockStore#release} also removes an owner from the queue. A grant to a queued
	 * owner may be shorter than its lease until the owner renews it, and must be if the
	 * store cannot detect that an owner has died. Such a grant blocks other owners for no
	 * longer than a few seconds, or the lease if that is shorter. Messages may be late,
	 * lost or repeated; a repeated attempt by the owner returns the same result. An owner
	 * that does not repeat its attempt for three seconds may be forgotten, as its
	 * instance may have died.
	 */
	QUEUE,

	/**
	 * The {@link #QUEUE} is too expensive for waiters that stay indefinitely, for example
	 * because each of them keeps reading a value that lists all others. The candidates of
	 * an election do not join such a queue. They attempt about once a second, so a denial
	 * should need no write.
	 */
	EXPENSIVE_QUEUE,

	/** {@link StoreListener#mayBeFree} follows soon after a lock becomes free. */
	SIGNALS,

	/**
	 * {@link StoreListener#revoked} follows soon after an operator has revoked a grant.
	 * Without this feature, the next renewal detects it.
	 */
	REVOCATION,

	/**
	 * {@link StoreListener#lost} follows soon after a grant has ended without being
	 * released by its owner. Without this feature, the next renewal detects the loss.
	 */
	LOSSES,

	/**
	 * Tokens can be raised from outside, by {@link AcquireCommand#tokenFloor()} and
	 * {@link LockStore#raiseTokens}. A quorum of stores needs this to make its tokens
	 * increase.
	 */
	TOKEN_FLOOR,

	/**
	 * The store isolates applications natively: its keys start with a prefix that it was
	 * created with, or only one application can use it. For other stores,
	 * {@link LockStore#withKeyPrefix} makes the prefix a part of each key.
	 */
	KEY_PREFIX,

	/** {@link LockStore#holder} returns the holder of a lock. */
	HOLDER,

	/**
	 * {@link LockStore#list} returns the locks of all instances, and
	 * {@link LockStore#revoke} ends a grant of any of them.
	 */
	ADMINISTRATION,

	/** {@link LockStore#probe} checks whether the store can currently grant locks. */
	PROBE

}
