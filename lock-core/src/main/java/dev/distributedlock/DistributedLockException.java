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

import java.util.Optional;

import dev.distributedlock.internal.Causes;
import org.jspecify.annotations.Nullable;

/**
 * Base class of all exceptions of this library. The subclasses distinguish cases that
 * must not be confused: the lock is busy, the thread was interrupted, the store failed,
 * or the lock was lost.
 */
public abstract class DistributedLockException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final @Nullable String lockName;

	/**
	 * Creates an exception without the name of the lock.
	 * @param message what happened, to which lock, with which consequence
	 * @param cause the cause, if there is one
	 */
	protected DistributedLockException(String message, @Nullable Throwable cause) {
		this(message, cause, null);
	}

	/**
	 * Creates an exception.
	 * @param message what happened, to which lock, with which consequence
	 * @param cause the cause, if there is one
	 * @param lockName the name of the lock, if the exception concerns a single one
	 */
	protected DistributedLockException(String message, @Nullable Throwable cause, @Nullable String lockName) {
		super(message);
		if (cause != null) {
			initCause(cause);
		}
		this.lockName = lockName;
	}

	/**
	 * Returns the name of the affected lock. Unlike the message, it contains no part of
	 * the key and therefore no personal data.
	 * @return the name, empty if it is not known or if the exception does not concern a
	 * single lock
	 */
	public Optional<String> lockName() {
		return Optional.ofNullable(this.lockName);
	}

	/**
	 * Returns whether the failed call can be repeated: it may succeed a moment later, and
	 * its body did not run, or was a {@code @Transactional} method that was rolled back.
	 * A rollback does not undo messages or HTTP calls.
	 * <p>
	 * A failure to acquire a nested lock is no longer retryable once it has left the body
	 * of the enclosing locked call, which may already have had effects. What a caller has
	 * done outside of any lock is not known.
	 * @return whether a retry is safe and useful
	 */
	public boolean isRetryable() {
		return false;
	}

	/**
	 * Returns whether the same request may succeed later or on another instance, so that
	 * a message should be redelivered. Unlike {@link #isRetryable()}, this says nothing
	 * about work that has been done.
	 * @return {@code false} if the request itself has caused the failure
	 */
	public boolean isTemporary() {
		return true;
	}

	/**
	 * Returns whether a failure is, or was caused by, a {@linkplain #isTemporary()
	 * temporary} lock failure. Listener containers wrap the exceptions of their
	 * listeners.
	 * @param failure any failure
	 * @return {@code false} if there is no lock exception in its chain of causes
	 */
	public static boolean hasTemporaryCause(Throwable failure) {
		DistributedLockException lock = Causes.find(failure, DistributedLockException.class);
		return lock != null && lock.isTemporary();
	}

}
