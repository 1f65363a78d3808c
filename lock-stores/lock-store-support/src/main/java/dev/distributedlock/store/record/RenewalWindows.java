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

import dev.distributedlock.store.record.RecordCommand.Kind;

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
	 *
	 * A window is twice as long as a command may wait. Other distant holders need the same window,
	 * and each of their writes costs this holder an attempt. The instances also begin a window at
	 * different times, because they have not seen the stamp at the same moment.
	 *
	 * The lease of a group is the longest of its members. Another one may end after two thirds of
	 * it (see OwnGroups), and would get only the first window. A group therefore has one more,
	 * which begins shortly after the renewals of all members were due.
	 */

	/** The sixths of a lease after which a window begins. */
	private static final int FIRST = 3;

	private static final int LAST = 5;

	private final long maxLength;

	private final long maxWait;

	/**
	 * Creates an instance.
	 * @param commandTimeout most of which remains for a command that has waited
	 */
	RenewalWindows(long commandTimeout) {
		this.maxLength = commandTimeout / 2;
		this.maxWait = commandTimeout / 4;
	}

	/**
	 * Returns how long a command may wait for windows. Its owner already counts the lease
	 * that it requests, and must get nine tenths of a fixed one. An attempt for a renewed
	 * lease can wait longer, because that only brings its first renewal forward.
	 */
	long maxWait(RecordCommand<?> command) {
		boolean pressing = command.fixed || command.kind == Kind.RENEWAL;
		return Math.min(command.lease / (pressing ? 12 : 6), this.maxWait);
	}

	/**
	 * Returns whether the given time since the start of a lease is in a window.
	 * @param group whether the lease is that of several holders
	 */
	boolean contain(long elapsed, long lease, boolean group) {
		for (int sixth = FIRST; sixth <= LAST; sixth++) {
			if (isWithin(elapsed - lease / 6 * sixth, lease / 6)) {
				return true;
			}
		}
		return group && isWithin(elapsed - lease / 8 * 3, lease / 6);
	}

	private boolean isWithin(long sinceStart, long length) {
		return sinceStart >= 0 && sinceStart < Math.min(length, this.maxLength);
	}

	/** Returns how often an instance that waits reads the record. */
	long pollInterval() {
		return this.maxWait / 10;
	}

}
