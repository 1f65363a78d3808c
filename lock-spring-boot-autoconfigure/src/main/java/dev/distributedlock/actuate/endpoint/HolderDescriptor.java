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
package dev.distributedlock.actuate.endpoint;

import java.time.Duration;
import java.util.List;

import dev.distributedlock.LockHolder;
import dev.distributedlock.StoredLock;
import dev.distributedlock.job.JobStatus;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * Describes the holder of a lock, which may be any instance. If a name has several held
 * locks, it describes the oldest one and lists all of them. Durations are written as
 * ISO-8601 strings.
 *
 * @param name the name of the lock
 * @param key the identity of the lock or its fingerprint, {@code null} if the name has
 * keys and no holder is known
 * @param held whether the lock is held, {@code null} if the store does not report it or
 * could not be searched completely, or if a database transaction may hold it
 * @param holder the holder, {@code null} if there is none or it is unknown
 * @param jobs the jobs that run under the lock, {@code null} if there are none
 * @param locks the held locks of the name, oldest first; {@code null} if the request
 * identifies one holder
 * @param truncated {@code true} if there may be further locks, otherwise {@code null}
 * @param note why the result may be misleading, {@code null} if it is exact
 */
record HolderDescriptor(String name, @Nullable String key, @Nullable Boolean held,
		HolderDescriptor.@Nullable Holder holder, @Nullable List<JobStatus> jobs,
		@Nullable List<LocksDescriptor.StoredLockDescriptor> locks, @Nullable Boolean truncated,
		@Nullable String note) implements OperationResponseBody {

	/** Returns a copy for a lock that may be held although the store has no holder. */
	HolderDescriptor inconclusive(String reason) {
		return new HolderDescriptor(this.name, this.key, (this.holder != null) ? this.held : null, this.holder,
				this.jobs, (this.locks == null || this.locks.isEmpty()) ? null : this.locks, this.truncated,
				(this.note != null) ? reason + " " + this.note : reason);
	}

	/**
	 * The holder of a lock, as reported by the store.
	 *
	 * @param instance the name of the holding instance
	 * @param token the fencing token
	 * @param heldFor how long the lock has been held, {@code null} if the store does not
	 * report it
	 * @param remaining the remaining lease time without further renewal, {@code null} if
	 * the store does not report it
	 * @param mode {@code exclusive}, {@code shared} or {@code permits=n}
	 * @param others the number of other holders, {@code null} where all holders are
	 * listed
	 */
	public record Holder(String instance, long token, @Nullable Duration heldFor, @Nullable Duration remaining,
			String mode, @Nullable Integer others) {

		static Holder firstOf(StoredLock lock) {
			LockHolder first = lock.holders().get(0);
			return of(first, Math.max(first.others(), lock.holders().size() - 1));
		}

		static Holder of(LockHolder holder, @Nullable Integer others) {
			return new Holder(holder.instance(), holder.token(), holder.heldFor(), holder.remaining(), holder.mode(),
					others);
		}

	}

}
