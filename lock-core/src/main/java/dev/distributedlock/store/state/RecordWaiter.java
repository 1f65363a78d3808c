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

import java.util.concurrent.TimeUnit;

import dev.distributedlock.internal.Internal;
import dev.distributedlock.store.AcquireCommand;

/**
 * An owner that waits for a lock. Times are in microseconds.
 *
 * @param owner the owner
 * @param instance the name of its instance, for display
 * @param address identifies the instance, and is the address for messages to it, in the
 * format of the store
 * @param lease the requested lease
 * @param tokens the requested number of tokens
 * @param maxHolders how many may hold the lock at the same time, including this owner
 * @param seen the time of its last attempt, or of one shortly before
 * @param count the number of readers that it represents, otherwise 1
 */
@Internal
public record RecordWaiter(String owner, String instance, String address, long lease, int tokens, int maxHolders,
		long seen, int count) {

	/**
	 * Creates a single waiter.
	 * @param owner the owner
	 * @param instance the name of its instance
	 * @param address identifies the instance
	 * @param lease the requested lease
	 * @param tokens the requested number of tokens
	 * @param maxHolders how many may hold the lock at the same time
	 * @param seen the time of its last attempt
	 */
	public RecordWaiter(String owner, String instance, String address, long lease, int tokens, int maxHolders,
			long seen) {
		this(owner, instance, address, lease, tokens, maxHolders, seen, 1);
	}

	/**
	 * Returns the waiter for an attempt.
	 */
	public static RecordWaiter of(AcquireCommand attempt, String address, long now) {
		return new RecordWaiter(attempt.owner(), attempt.instance(), address,
				TimeUnit.NANOSECONDS.toMicros(attempt.lease().toNanos()), attempt.tokens(), attempt.maxHolders(), now);
	}

	/**
	 * Returns whether it wants the lock exclusively.
	 */
	public boolean isExclusive() {
		return this.maxHolders == 1;
	}

	/**
	 * Returns this waiter with another time for its last attempt.
	 */
	public RecordWaiter seenAt(long time) {
		return new RecordWaiter(this.owner, this.instance, this.address, this.lease, this.tokens, this.maxHolders, time,
				this.count);
	}

}
