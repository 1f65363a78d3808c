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

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOptions;

/**
 * How and when a {@link LockLease} ends, beyond what applications can ask for. The leases
 * of the library implement this interface.
 */
public interface LeaseEnding {

	/**
	 * Returns these operations for a lease.
	 * @param lease any lease, including those of a custom registry and mocks
	 * @return the lease itself, or the defaults if it does not have them
	 */
	static LeaseEnding of(LockLease lease) {
		if (lease instanceof LeaseEnding own) {
			return own;
		}
		return lease::close;
	}

	/**
	 * Closes a lease under which no work was done. This differs from
	 * {@link LockLease#close()} only for a lock with a
	 * {@linkplain LockOptions#holdAtLeast() minimum hold time}, which is released
	 * immediately.
	 * @throws LockLostException as for {@link LockLease#close()}
	 */
	void releaseUnused();

	/**
	 * Closes the lease as {@link #releaseUnused()} does, without blocking a thread.
	 * @return a stage, as for {@link LockLease#closeAsync()}
	 */
	default CompletionStage<Void> releaseUnusedAsync() {
		try {
			releaseUnused();
			return CompletableFuture.completedFuture(null);
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	/**
	 * Starts a lease without renewal again, if a part of it has passed while its caller
	 * waited for further locks. Has no effect on a lock that was re-entered.
	 * @return a stage that fails only if the store does; the lease may have been lost
	 */
	default CompletionStage<Void> restartFixedLease() {
		return CompletableFuture.completedFuture(null);
	}

	/**
	 * Records that the call of this lease has ended, and that a transaction postpones its
	 * release. The next call of that transaction may then have the lock.
	 * @param transaction the transaction, or {@link CallTransaction#NONE} for that of a
	 * thread
	 */
	default void keepBy(CallTransaction transaction) {
	}

	/**
	 * Returns whether this lease is open only because a transaction keeps it.
	 * @return {@code true} from {@link #keepBy} until it is closed
	 */
	default boolean isKeptByTransaction() {
		return false;
	}

	/**
	 * Returns whether the other candidates of an election poll for this lock. They then
	 * have no place in a queue that would put them before its former holder.
	 * @return {@code false} by default
	 */
	default boolean standbysPoll() {
		return false;
	}

}
