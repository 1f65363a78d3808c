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
package dev.distributedlock.store.state;

import dev.distributedlock.internal.Internal;
import dev.distributedlock.store.LockStore;

/**
 * An owner that holds a lock. Times are in microseconds.
 *
 * @param owner the owner
 * @param instance the name of its instance, for display
 * @param address where to send messages to the instance, in the format of the store
 * @param first the first token of the grant
 * @param last the last token of the grant
 * @param since when it was granted
 * @param until when the lease ends
 * @param maxHolders how many may hold the lock at the same time, including this owner
 * @param count the number of holders that it represents, which exceeds 1 for a group
 */
@Internal
public record RecordHolder(String owner, String instance, String address, long first, long last, long since, long until,
		int maxHolders, int count) {

	/**
	 * Creates a single holder.
	 * @param owner the owner
	 * @param instance the name of its instance
	 * @param address where to send messages to the instance
	 * @param first the first token of the grant
	 * @param last the last token of the grant
	 * @param since when it was granted
	 * @param until when the lease ends
	 * @param maxHolders how many may hold the lock at the same time
	 */
	public RecordHolder(String owner, String instance, String address, long first, long last, long since, long until,
			int maxHolders) {
		this(owner, instance, address, first, last, since, until, maxHolders, 1);
	}

	/**
	 * Returns whether it excludes all other holders.
	 */
	public boolean isExclusive() {
		return this.maxHolders == 1;
	}

	/**
	 * Returns whether its lease has expired.
	 */
	public boolean isOver(long now) {
		return this.until <= now;
	}

	boolean isGrant(String owner, long token) {
		return this.owner.equals(owner) && (token == this.first || token == LockStore.ANY_GRANT);
	}

	/** The range of a group may include tokens of other instances. */
	boolean hasToken(long token) {
		return this.first <= token && token <= ((this.count == 1) ? this.last : this.first);
	}

	/**
	 * Extends the lease. The lease is never shortened, because the owner relies on it.
	 */
	RecordHolder lastingUntil(long candidate) {
		return (candidate <= this.until) ? this : endingAt(candidate);
	}

	RecordHolder endingAt(long end) {
		return new RecordHolder(this.owner, this.instance, this.address, this.first, this.last, this.since, end,
				this.maxHolders, this.count);
	}

}
