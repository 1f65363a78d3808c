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

import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Limits the size of batches, so that contended locks cause few wasted attempts.
 * Thread-safe.
 */
final class AdaptiveBatchSize {

	/*-
	 * An attempt in a batch is wasted if it is rejected or follows a rejected one. Each
	 * wasted attempt makes later batches of that lock name smaller by one, and PRICE
	 * useful attempts undo that. Under sustained contention, calls therefore acquire most
	 * locks one after another, and send about one additional attempt for every PRICE
	 * locks.
	 */

	/** The batch size without contention. */
	private static final int LARGEST = 128;

	private static final int PRICE = 8;

	/** Bounds the recovery time after many batches have failed at the same time. */
	private static final int MAX_DEBT = 2 * LARGEST * PRICE;

	/** Indexed by the hash of a name. A collision only makes batches smaller. */
	private final AtomicIntegerArray debts = new AtomicIntegerArray(256);

	/** Returns the maximum size of a batch that starts with a lock of this name. */
	int size(String name) {
		return Math.max(1, LARGEST - this.debts.get(index(name)) / PRICE);
	}

	/** Records the attempts of a call with several locks. */
	void record(String name, int useful, int wasted) {
		this.debts.updateAndGet(index(name), (debt) -> Math.max(0, Math.min(MAX_DEBT, debt + wasted * PRICE - useful)));
	}

	private int index(String name) {
		return Math.floorMod(name.hashCode(), this.debts.length());
	}

}
