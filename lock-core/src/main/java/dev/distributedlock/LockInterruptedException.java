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

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a thread was interrupted before or while it waited for a lock. Its
 * interrupt flag is set, nothing stays locked, and the guarded code did not run.
 */
public class LockInterruptedException extends DistributedLockException {

	private static final long serialVersionUID = 1L;

	/**
	 * Creates an exception.
	 * @param message what happened, to which lock, with which consequence
	 * @param cause the cause, if there is one
	 */
	public LockInterruptedException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

	/**
	 * Creates an exception with the name of the lock.
	 * @param message what happened, to which lock, with which consequence
	 * @param cause the cause, if there is one
	 * @param lockName the name of the lock
	 */
	public LockInterruptedException(String message, @Nullable Throwable cause, @Nullable String lockName) {
		super(message, cause, lockName);
	}

	/**
	 * Creates an exception without a cause.
	 * @param message what happened, to which lock, with which consequence
	 */
	public LockInterruptedException(String message) {
		this(message, null);
	}

}
