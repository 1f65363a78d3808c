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
package dev.distributedlock;

import java.util.OptionalLong;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a resource rejects the work of a stale holder because it has seen a larger
 * fencing token of the same lock. Nothing was written. To retry, acquire the lock again.
 */
public class StaleTokenException extends DistributedLockException {

	private static final long serialVersionUID = 1L;

	private final long presentedToken;

	private final @Nullable Long seenToken;

	/**
	 * Creates an exception.
	 * @param message what was rejected, for which lock, with both tokens
	 * @param lockName the name of the lock
	 * @param presentedToken the token of the stale holder
	 * @param seenToken the larger token that the resource has seen, {@code null} if it is
	 * not known
	 */
	public StaleTokenException(String message, @Nullable String lockName, long presentedToken,
			@Nullable Long seenToken) {
		super(message, null, lockName);
		this.presentedToken = presentedToken;
		this.seenToken = seenToken;
	}

	/**
	 * Returns the rejected token.
	 * @return the token of the stale holder
	 */
	public long presentedToken() {
		return this.presentedToken;
	}

	/**
	 * Returns the token that caused the rejection.
	 * @return the largest token that the resource has seen, empty if it is not known
	 */
	public OptionalLong seenToken() {
		return (this.seenToken != null) ? OptionalLong.of(this.seenToken) : OptionalLong.empty();
	}

}
