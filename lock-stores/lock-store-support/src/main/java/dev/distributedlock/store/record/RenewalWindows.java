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

/**
 * Decides when all instances leave a record alone, so that a holder whose renewal is
 * overdue can write it. Times are in microseconds.
 */
final class RenewalWindows {

	/*-
	 * A write succeeds only if the record has not changed for a whole round trip. On a busy
	 * lock, that never happens for an instance that is further from the servers than the
	 * others, and it has no way to tell them. They can see it, though: a lease is renewed
	 * after a third of its length, so one that is half over is overdue.
	 *
	 * The holder keeps repeating its write, and the others stop writing together. They resume
	 * as soon as they read a new stamp. The holder may also be dead, so a window is short. There
	 * are three, so that a short fault does not cost the lock. FixedLeases have none.
	 */

	/** The sixths of a lease after which a window begins. */
	private static final int FIRST = 3;

	private static final int LAST = 5;

	private final long maxLength;

	/**
	 * Creates an instance.
	 * @param commandTimeout most of which remains for a command that has waited
	 */
	RenewalWindows(long commandTimeout) {
		this.maxLength = commandTimeout / 4;
	}

	/**
	 * Returns how long a command that requests a lease may wait for windows. Its owner
	 * already counts that lease, and must get nine tenths of a fixed one.
	 */
	long maxWait(long lease) {
		return Math.min(lease / 12, this.maxLength);
	}

	/** Returns whether the given time since the start of a lease is in a window. */
	boolean contain(long elapsed, long lease) {
		for (int sixth = FIRST; sixth <= LAST; sixth++) {
			long start = lease / 6 * sixth;
			if (elapsed >= start && elapsed < start + Math.min(lease / 6, this.maxLength)) {
				return true;
			}
		}
		return false;
	}

	/** Returns how often an instance that waits reads the record. */
	long pollInterval() {
		return this.maxLength / 10;
	}

}
