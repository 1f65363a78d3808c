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

import java.time.Duration;
import java.util.List;

import dev.distributedlock.internal.Internal;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;

/**
 * The decision of a record, to be reported after the record has been written.
 *
 * @param released whether the previous owner still held the lock by its grant
 * @param result the outcome of the attempt
 * @param granted the grants to owners in the queue, in order
 */
@Internal
public record RecordDecision(boolean released, AcquireResult result, List<Granted> granted) {

	/**
	 * A grant to an owner in the queue.
	 *
	 * @param holder the owner, which now holds the lock
	 * @param lease the lease until it is renewed
	 * @param contested whether other owners are waiting
	 */
	public record Granted(RecordHolder holder, Duration lease, boolean contested) {

		/**
		 * Returns the tokens.
		 * @return the tokens, as in the result of a repeated attempt
		 */
		public Acquired acquired() {
			return new Acquired(this.holder.first(), this.holder.last(), this.contested);
		}

	}

	/**
	 * The outcome of anything that ends grants or places in the queue.
	 *
	 * @param holders the holders whose grants ended
	 * @param granted the grants to owners in the queue, in order
	 */
	public record Ended(List<RecordHolder> holders, List<Granted> granted) {

		/** The decision about a lock without a record. */
		public static final Ended NOTHING = new Ended(List.of(), List.of());

		/**
		 * Returns whether the grant to be ended still held the lock.
		 * @return whether a grant ended
		 */
		public boolean released() {
			return !this.holders.isEmpty();
		}

	}

}
