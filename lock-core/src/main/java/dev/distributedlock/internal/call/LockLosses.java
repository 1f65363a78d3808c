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
package dev.distributedlock.internal.call;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockLostException;
import dev.distributedlock.internal.NestedFailure;
import org.jspecify.annotations.Nullable;

/**
 * Creates the {@link LockLostException} for each point at which a call can lose its lock.
 */
public final class LockLosses {

	private LockLosses() {
	}

	/**
	 * Creates the exception for a call whose body did not run because its lock had
	 * already been lost.
	 * @param message what happened
	 * @param lockName the name of the lock
	 * @return the exception
	 */
	public static LockLostException notBegun(String message, @Nullable String lockName) {
		return new LockLostException(message, null, lockName,
				/* workMayHaveTakenEffect= */ false);
	}

	/**
	 * Creates the exception for a transaction that was rolled back instead of committed
	 * because a lock had been lost.
	 * @param message what happened
	 * @param cause the loss
	 * @return the exception
	 */
	public static LockLostException rolledBack(String message, LockLostException cause) {
		return new LockLostException(message, cause, cause.lockName().orElse(null),
				/* workMayHaveTakenEffect= */ false);
	}

	/**
	 * Converts an exception that the body of a call has thrown to the exception of that
	 * call. Even if it comes from a nested call whose body did not run, the outer body
	 * may have had effects before that.
	 * @param failure the exception of the body
	 * @return the same exception, or a new one that has it as its cause
	 */
	public static DistributedLockException outOfBody(DistributedLockException failure) {
		if (failure.isRetryable()) {
			failure.addSuppressed(new NestedFailure());
		}
		// A rollback always has a cause, and has considered earlier transactions itself.
		if (!(failure instanceof LockLostException lost) || lost.workMayHaveTakenEffect() || lost.getCause() != null) {
			return failure;
		}
		return new LockLostException(
				"A nested call found that the lock was lost; earlier work may have taken effect. " + lost.getMessage(),
				lost, lost.lockName().orElse(null));
	}

	/**
	 * Converts any failure of a body as {@link #outOfBody(DistributedLockException)}
	 * does.
	 * @param failure the failure of the body
	 * @return the failure of the call
	 */
	public static Throwable outOfBody(Throwable failure) {
		return (failure instanceof DistributedLockException lock) ? outOfBody(lock) : failure;
	}

}
