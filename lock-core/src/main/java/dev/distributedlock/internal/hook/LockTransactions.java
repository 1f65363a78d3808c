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
package dev.distributedlock.internal.hook;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import org.jspecify.annotations.Nullable;

/**
 * Ties locks to the transaction that is active when they are acquired.
 * <p>
 * A lock that is released before its transaction commits protects nothing, because the
 * next holder does not see the uncommitted changes. Code that holds locks for the
 * duration of a call must therefore call {@link #beforeAcquire} before it acquires them,
 * and release them as {@link #join} specifies.
 */
public interface LockTransactions {

	/** Ignores transactions: locks are released when their call is over. */
	LockTransactions NONE = new LockTransactions() {
	};

	/**
	 * Called before a call on the current thread acquires locks.
	 * @param call a description of the call, for messages
	 * @param requests the locks that it will acquire
	 * @param arguments the arguments of the call, which may have been read before the
	 * locks were acquired
	 * @throws RuntimeException if the active transaction does not allow this
	 */
	default void beforeAcquire(String call, List<LockRequest> requests, @Nullable Object... arguments) {
	}

	/**
	 * Called after a call on the current thread has acquired its locks.
	 * @param leases the leases
	 * @return how to release each of them when the call is over
	 */
	default Release join(List<LockLease> leases) {
		return Release.AT_ONCE;
	}

	/** How a call releases a lock. */
	@FunctionalInterface
	interface Release {

		/** Releases the lock when the call is over. */
		Release AT_ONCE = new Release() {

			@Override
			public void release(LockLease lease) {
				lease.close();
			}

			@Override
			public CompletionStage<Void> releaseAsync(LockLease lease) {
				return lease.closeAsync();
			}

		};

		/**
		 * Releases the lock, or leaves the release to the transaction.
		 * @param lease the lease
		 * @throws LockLostException if the lease was lost
		 */
		void release(LockLease lease);

		/**
		 * Releases the lock as {@link #release(LockLease)} does, without blocking a
		 * thread.
		 * @param lease the lease
		 * @return a stage that completes when this is done, or exceptionally if the lease
		 * was lost
		 */
		default CompletionStage<Void> releaseAsync(LockLease lease) {
			try {
				release(lease);
				return CompletableFuture.completedFuture(null);
			}
			catch (RuntimeException ex) {
				return CompletableFuture.failedFuture(ex);
			}
		}

	}

}
