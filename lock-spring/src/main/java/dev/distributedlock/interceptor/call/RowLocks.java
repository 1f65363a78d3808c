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
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;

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

	/**
	 * The row of one call, used only by its thread. It also runs the method, so that no
	 * other advice can return before the row is complete.
	 */
	interface RowLock extends MethodInterceptor {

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
		 * Returns why the result of the acquired row does not apply to this call.
		 * @return what differed in the first call, without values; empty if nothing did
		 */
		Optional<String> mismatch();

	}

}
