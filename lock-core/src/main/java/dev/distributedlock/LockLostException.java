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
 * Thrown when a lease was lost while it was held. Another holder may be active, or may
 * have been. Writes made since then are safe only where the resource checked the fencing
 * token.
 */
public class LockLostException extends DistributedLockException {

	private static final long serialVersionUID = 1L;

	private final boolean workMayHaveTakenEffect;

	/**
	 * Creates an exception with the name of the lock.
	 * @param message what happened, to which lock, with which consequence
	 * @param cause the cause, if there is one
	 * @param lockName the name of the lock
	 */
	public LockLostException(String message, @Nullable Throwable cause, @Nullable String lockName) {
		this(message, cause, lockName, /* workMayHaveTakenEffect= */ true);
	}

	/**
	 * Creates an exception that states whether the work may have taken effect.
	 * @param message what happened, to which lock, with which consequence
	 * @param cause the cause, if there is one
	 * @param lockName the name of the lock
	 * @param workMayHaveTakenEffect see {@link #workMayHaveTakenEffect()}
	 */
	public LockLostException(String message, @Nullable Throwable cause, @Nullable String lockName,
			boolean workMayHaveTakenEffect) {
		super(message, cause, lockName);
		this.workMayHaveTakenEffect = workMayHaveTakenEffect;
	}

	/**
	 * Creates an exception.
	 * @param message what happened, to which lock, with which consequence
	 */
	public LockLostException(String message) {
		this(message, null, null);
	}

	/**
	 * Returns whether the work protected by the lock may have taken effect. Check this
	 * before retrying the work.
	 * @return {@code false} if the body of the call did not run, or if the transaction in
	 * which the loss was detected was rolled back; whether the body had effects outside
	 * of that transaction is not known. {@code true} in all other cases: the work was
	 * done, possibly in parallel with that of another holder, so verify the outcome
	 */
	public boolean workMayHaveTakenEffect() {
		return this.workMayHaveTakenEffect;
	}

	@Override
	public boolean isRetryable() {
		return !this.workMayHaveTakenEffect && !NestedFailure.marks(this);
	}

}
