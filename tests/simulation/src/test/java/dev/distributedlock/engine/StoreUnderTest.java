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

import java.util.function.BiConsumer;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.LockStore;

/**
 * The servers of a simulated cluster, as its nodes and its checks see them.
 */
public interface StoreUnderTest {

	/** Returns the store for a process that is starting. */
	LockStore connect(SimulatedNode node, HistoryChecks checks);

	/**
	 * Returns the latest time at which the store was allowed to lose a grant of a lock.
	 */
	long lastFault(LockKey key);

	/** Returns whether the store keeps a lock for an owner. */
	boolean holds(LockKey key, String owner);

	/** Returns how long the store keeps an exclusive lock, in nanoseconds. */
	long remaining(LockKey key);

	boolean isFree(LockKey key);

	/** Performs the action for each held lock and its owner. */
	void forEachHeld(BiConsumer<LockKey, String> action);

	/** Returns the number of records that belong to locks. */
	int size();

	/**
	 * Returns how long the calls of other nodes may delay the response to an attempt. A
	 * fixed lease is shorter by that time, and a node with delayed attempts may be
	 * overloaded.
	 */
	default long delayByOthers(SimulatedNode node) {
		return 0;
	}

	/** Returns how long a renewal may wait for the overdue ones of other nodes. */
	default long delayOfRenewal(long lease) {
		return 0;
	}

	/** Returns the command timeout, in nanoseconds. */
	default long timeout() {
		return SimulatedNetwork.TIMEOUT;
	}

	/**
	 * Returns how much earlier or later than requested a minimum hold time may end, by
	 * what the store's documentation says about clocks.
	 * @param since when it began
	 */
	default long holdTolerance(long since) {
		return 0;
	}

}
