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

import dev.distributedlock.internal.NestedFailure;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the store failed or did not respond. It never means that the lock is busy.
 */
public class LockStoreException extends DistributedLockException {

	private static final long serialVersionUID = 1L;

	private final boolean retryable;

	/**
	 * Creates an exception.
	 * @param message what failed
	 * @param cause the cause, if there is one
	 * @param retryable whether the same command can succeed a moment later (timeout, lost
	 * connection, failover), as opposed to a failure that requires operator action (wrong
	 * password, no permission, out of memory)
	 */
	public LockStoreException(String message, @Nullable Throwable cause, boolean retryable) {
		this(message, cause, retryable, null);
	}

	/**
	 * Creates an exception with the name of the lock.
	 * @param message what failed
	 * @param cause the cause, if there is one
	 * @param retryable whether the same command can succeed a moment later
	 * @param lockName the name of the lock
	 */
	public LockStoreException(String message, @Nullable Throwable cause, boolean retryable, @Nullable String lockName) {
		super(message, cause, lockName);
		this.retryable = retryable;
	}

	/**
	 * Creates an exception for a failure that may be transient, such as a timeout.
	 * @param message what failed
	 * @param cause the cause, if there is one
	 * @return the exception
	 */
	public static LockStoreException retryable(String message, @Nullable Throwable cause) {
		return new LockStoreException(message, cause, true);
	}

	/**
	 * Creates an exception for a failure that may be transient and has no cause.
	 * @param message what failed
	 * @return the exception
	 */
	public static LockStoreException retryable(String message) {
		return retryable(message, null);
	}

	/**
	 * Creates an exception for a failure that a retry does not fix, such as a missing
	 * permission.
	 * @param message what failed
	 * @param cause the cause, if there is one
	 * @return the exception
	 */
	public static LockStoreException nonRetryable(String message, @Nullable Throwable cause) {
		return new LockStoreException(message, cause, false);
	}

	/**
	 * Creates an exception for a failure that a retry does not fix and that has no cause.
	 * @param message what failed
	 * @return the exception
	 */
	public static LockStoreException nonRetryable(String message) {
		return nonRetryable(message, null);
	}

	@Override
	public boolean isRetryable() {
		return this.retryable && !NestedFailure.marks(this);
	}

}
