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
package dev.distributedlock.store.raft;

import java.util.function.LongSupplier;

/**
 * Detects that a peer no longer writes its log. Used by one thread.
 */
final class WriterWatch {

	/*-
	 * Ratis writes the log on one thread. An Error, such as a lack of memory, ends that
	 * thread's task silently. A follower then receives no further decisions. A leader
	 * stays the leader and confirms nothing, so no instance can lock.
	 *
	 * Checks are counted instead of elapsed time, because a process that was paused must
	 * get the chance to write. While the disk hangs, no checks must run: all peers may
	 * share the storage, and they continue when it recovers.
	 */

	/** More checks than a temporarily slow disk needs. */
	private static final int POLLS = 12;

	private long flushed = Long.MIN_VALUE;

	private int checks;

	/**
	 * Checks the writer's progress.
	 * @param flushed the last entry that is on the disk
	 * @param last returns the last entry. Not called while earlier entries are waiting,
	 * because it blocks if there are too many
	 * @return whether the same entry has been waiting for many checks
	 */
	boolean isStuck(long flushed, LongSupplier last) {
		if (flushed != this.flushed) {
			this.flushed = flushed;
			this.checks = 0;
		}
		if (this.checks > 0 || last.getAsLong() > flushed) {
			this.checks++;
		}
		return this.checks >= POLLS;
	}

	/** Returns whether an entry was waiting at the last check. */
	boolean isWaiting() {
		return this.checks > 0;
	}

}
