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
package dev.distributedlock.interceptor.call;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

import dev.distributedlock.LockRequest;
import dev.distributedlock.interceptor.declaration.DeclaredLock;
import dev.distributedlock.interceptor.declaration.LockedMethod;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * Transaction-scoped locks that a call acquires by writing a row of its own, instead of
 * through {@link TransactionLocking}. Implemented for {@code @Idempotent}.
 */
public interface RowLocks {

	/** For applications without such locks. */
	RowLocks NONE = new RowLocks() {

		@Override
		public boolean replaces(DeclaredLock lock) {
			return false;
		}

		@Override
		public Optional<RowLock> forCall(LockedMethod operation, MethodInvocation invocation) {
			return Optional.empty();
		}

	};

	/**
	 * Returns whether a row is all that a lock needs.
	 * @param lock a transaction-scoped lock
	 * @return {@code false} if {@link TransactionLocking} must acquire it
	 */
	boolean replaces(DeclaredLock lock);

	/**
	 * Returns the row of a call, before its transaction begins.
	 * @param operation how the method is locked
	 * @param invocation the call
	 * @return the row, empty if the method has none
	 */
	Optional<RowLock> forCall(LockedMethod operation, MethodInvocation invocation);

	/** The row of one call, used only by its thread. */
	interface RowLock {

		/**
		 * Returns the identity of the row, and the declared options.
		 * @return the request
		 */
		LockRequest request();

		/**
		 * Acquires the lock in the current transaction, after the method's other locks.
		 * @param invocation the call
		 * @param left returns the remaining wait time
		 * @param contended whether another call in this JVM is known to have the key
		 * @return {@code false} if another transaction has the row
		 * @throws InterruptedException if the thread is interrupted while it waits
		 */
		boolean acquire(MethodInvocation invocation, Supplier<Duration> left, boolean contended)
				throws InterruptedException;

		/**
		 * Returns whether the acquired row has a result, so that the method does not run.
		 * @return {@code true} for a repeated call
		 */
		boolean hasResult();

		/**
		 * Runs the remaining advice, around the method or the stored result, and
		 * completes the row.
		 * @param invocation the call, which has acquired the row
		 * @param reporter is notified unless that advice ends the call
		 * @return the result of the call
		 * @throws Throwable the failure of the call
		 */
		@Nullable Object proceed(MethodInvocation invocation, RowReporter reporter) throws Throwable;

	}

	/** Logs what a call does with its row. */
	interface RowReporter {

		/**
		 * Reports that the method runs.
		 * @param row the row, which has no result
		 */
		void running(LockRequest row);

		/**
		 * Reports that the stored result was returned.
		 * @param row the row
		 */
		void replayed(LockRequest row);

		/**
		 * Reports that the stored result does not apply to a call.
		 * @param row the row
		 * @param difference what differed in the first call, without values
		 */
		void rejected(LockRequest row, String difference);

	}

}
