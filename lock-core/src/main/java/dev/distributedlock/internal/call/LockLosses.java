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

import java.lang.reflect.UndeclaredThrowableException;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.internal.NestedFailure;
import org.jspecify.annotations.Nullable;

/**
 * Creates the {@link LockLostException} for each point at which a call can lose its lock.
 */
public final class LockLosses {

	private static final Set<Class<?>> WRAPPERS = Set.of(CompletionException.class, ExecutionException.class,
			UndeclaredThrowableException.class);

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
	 * Checks that a lease was not lost. Its holder may have closed it.
	 * @param lease the lease
	 * @throws LockLostException if it was lost
	 */
	public static void ensureNotLost(LockLease lease) {
		LockLostException loss = lossOf(lease);
		if (loss != null) {
			throw loss;
		}
	}

	/**
	 * Does the same as {@link #ensureNotLost}, and returns the exception.
	 * @param lease the lease
	 * @return the exception, or {@code null} if it was not lost
	 */
	public static @Nullable LockLostException lossOf(LockLease lease) {
		try {
			if (!lease.isValid()) {
				lease.ensureValid();
			}
			return null;
		}
		catch (LockLostException ex) {
			return ex;
		}
		catch (IllegalStateException ex) {
			// Closed by its holder: released, not lost.
			return null;
		}
	}

	/**
	 * Adds a failure of the release to that of the call, because the caller cannot do
	 * anything about it.
	 * @param failure the failure of the call
	 * @param further the failure of the release, such as a lost lock
	 */
	public static void addTo(Throwable failure, Throwable further) {
		if (further != failure) {
			failure.addSuppressed(further);
		}
	}

	/**
	 * Converts an exception that the body of a call has thrown to the exception of that
	 * call. Even if it comes from a nested call whose body did not run, the outer body
	 * may have had effects before that.
	 * @param failure the exception of the body
	 * @return the same exception, or a new one that has it as its cause
	 */
	public static DistributedLockException outOfBody(DistributedLockException failure) {
		if (!(failure instanceof LockLostException loss && loss.workMayHaveTakenEffect())) {
			NestedFailure.mark(failure);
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
	 * does. A lock exception that a future has wrapped is only marked.
	 * @param failure the failure of the body
	 * @return the failure of the call
	 */
	public static Throwable outOfBody(Throwable failure) {
		if (failure instanceof DistributedLockException lock) {
			return outOfBody(lock);
		}
		markWrapped(failure);
		return failure;
	}

	/**
	 * Marks the lock exception that a failure of a body wraps, if there is one.
	 * @param failure the failure of the body
	 */
	public static void markWrapped(Throwable failure) {
		DistributedLockException wrapped = unwrap(failure);
		if (wrapped != null) {
			NestedFailure.mark(wrapped);
		}
	}

	/**
	 * Returns the lock exception that a failure is, or that it wraps if all wrappers are
	 * those of futures and proxies.
	 * @param failure any failure
	 * @return the exception, or {@code null} if there is none
	 */
	public static @Nullable DistributedLockException unwrap(Throwable failure) {
		Throwable inner = failure;
		while (inner != null && WRAPPERS.contains(inner.getClass())) {
			inner = inner.getCause();
		}
		return (inner instanceof DistributedLockException lock) ? lock : null;
	}

}
