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

import java.time.Duration;
import java.util.Optional;

import dev.distributedlock.internal.NestedFailure;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when another holder kept the lock for the whole wait time. The guarded code did
 * not run.
 * <p>
 * The message does not name the holder, because some frameworks send it to remote
 * clients. The holder is available from {@link #holder()} and appears in the stack trace.
 */
public class LockBusyException extends DistributedLockException {

	private static final long serialVersionUID = 1L;

	private final @Nullable Duration waitTime;

	// The store's response is of no use to another process.
	private final transient @Nullable LockHolder holder;

	/**
	 * Creates an exception.
	 * @param message what happened, to which lock, with which consequence
	 */
	public LockBusyException(String message) {
		this(message, null, null, null);
	}

	/**
	 * Creates an exception with details.
	 * @param message what happened, to which lock, with which consequence
	 * @param lockName the name of the lock
	 * @param waitTime how long the caller waited
	 * @param holder the holder when the store was last queried
	 */
	public LockBusyException(String message, @Nullable String lockName, @Nullable Duration waitTime,
			@Nullable LockHolder holder) {
		super(message, null, lockName);
		this.waitTime = waitTime;
		this.holder = holder;
	}

	/**
	 * Returns how long the caller waited for the lock.
	 * @return the wait time, zero if the lock was tried once, empty if it is not known
	 */
	public Optional<Duration> waitTime() {
		return Optional.ofNullable(this.waitTime);
	}

	/**
	 * Returns who held the lock when the store was last queried.
	 * @return the holder, empty if it is not known
	 */
	public Optional<LockHolder> holder() {
		return Optional.ofNullable(this.holder);
	}

	@Override
	public boolean isRetryable() {
		return !NestedFailure.marks(this);
	}

}
