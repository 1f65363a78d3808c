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

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOptions;
import dev.distributedlock.StaleTokenException;

/**
 * The operations on a {@link LockLease} that only the library uses. The leases of the
 * library implement this interface.
 */
public interface LeaseEnding {

	/**
	 * Returns the hooks of a lease.
	 * @param lease any lease, including those of a custom registry and mocks
	 * @return the lease itself, or the default hooks if it has none
	 */
	static LeaseEnding of(LockLease lease) {
		if (lease instanceof LeaseEnding hooks) {
			return hooks;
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
	 */
	default void keep() {
	}

	/**
	 * Returns whether this lease is open only because a transaction keeps it.
	 * @return {@code true} from {@link #keep()} until it is closed
	 */
	default boolean isKeptByTransaction() {
		return false;
	}

	/**
	 * Runs a task by the clock of the lease's registry, on a thread that may block.
	 * @param delay the delay, which may be zero
	 * @param task the task
	 * @return an action that cancels the task if its delay has not passed
	 */
	default Runnable schedule(Duration delay, Runnable task) {
		CompletableFuture<Boolean> due = new CompletableFuture<>();
		var ignored = due.completeOnTimeout(true, delay.toNanos(), TimeUnit.NANOSECONDS).thenRunAsync(task);
		return () -> due.cancel(false);
	}

	/**
	 * Returns whether the other candidates of an election poll for this lock. They then
	 * have no place in a queue that would put them before its former holder.
	 * @return {@code false} by default
	 */
	default boolean standbysPoll() {
		return false;
	}

	/**
	 * Notifies the {@linkplain LockListener#staleWrite listeners} of the registry that a
	 * resource has rejected the fencing token of the lease.
	 * @param rejection the exception for the holder
	 */
	default void staleWrite(StaleTokenException rejection) {
	}

	/**
	 * Returns the MDC entries of a thread that {@linkplain LockContext runs under} the
	 * lease.
	 * @return the entries, none by default
	 */
	default Map<String, String> mdc() {
		return Map.of();
	}

}
