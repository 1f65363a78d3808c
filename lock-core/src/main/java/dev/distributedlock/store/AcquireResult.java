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

import dev.distributedlock.LockHolder;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of an attempt to acquire a lock.
 */
public sealed interface AcquireResult {

	/**
	 * The owner holds the lock.
	 *
	 * @param token the fencing token, larger than every token of an earlier grant of the
	 * key
	 * @param lastToken the last token of the grant, which has between one token and the
	 * number requested; every later grant has larger tokens
	 * @param contested whether other owners are known to wait in the store's queue
	 */
	record Acquired(long token, long lastToken, boolean contested) implements AcquireResult {

		/**
		 * Creates a grant without known waiters.
		 * @param token the first token
		 * @param lastToken the last token
		 */
		public Acquired(long token, long lastToken) {
			this(token, lastToken, false);
		}

		public Acquired {
			if (lastToken < token) {
				throw new IllegalArgumentException(
						"'lastToken' must not be less than " + token + " but was " + lastToken);
			}
		}

	}

	/**
	 * Another owner holds the lock or takes precedence.
	 *
	 * @param holder the holder, if the store knows it; one of them if there are several
	 * @param lastToken the last token issued before this denial: only later grants have a
	 * larger first token; {@link Long#MAX_VALUE} if the store does not know it
	 */
	record Denied(@Nullable LockHolder holder, long lastToken) implements AcquireResult {

		/**
		 * Creates a denial because of one holder, which has the last token.
		 * @param holder the holder, if the store knows it
		 */
		public Denied(@Nullable LockHolder holder) {
			this(holder, (holder != null) ? holder.token() : Long.MAX_VALUE);
		}

	}

}
