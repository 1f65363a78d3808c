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

import java.util.List;
import java.util.function.Supplier;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.interceptor.declaration.LockedMethod;
import dev.distributedlock.internal.NestedFailure;
import dev.distributedlock.internal.call.LeaseGroup;
import dev.distributedlock.internal.call.LockLosses;
import dev.distributedlock.internal.call.ReturnedStage;
import dev.distributedlock.internal.hook.LockTransactions;
import dev.distributedlock.support.LockTemplate;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * A call that ends when its method returns. The calling thread waits for the locks, runs
 * the method and releases the locks, unless the result turns out to be a
 * {@link ReturnedStage}.
 */
final class BlockingCall {

	private BlockingCall() {
	}

	static @Nullable Object run(Supplier<LockTemplate> template, Supplier<LockTransactions> transactions,
			LockedMethod operation, MethodInvocation invocation) throws Throwable {
		return underLocks(template, operation, invocation,
				(held) -> resultOf(held, transactions, operation, invocation));
	}

	/** Acquires the leases of a call, runs code under them, and releases them. */
	static @Nullable Object underLocks(Supplier<LockTemplate> template, LockedMethod operation,
			MethodInvocation invocation, Body body) throws Throwable {
		List<LockRequest> requests = operation.requestsFor(invocation);
		LeaseGroup held;
		try {
			held = template.get().acquire(operation.location(), requests, invocation.getArguments());
		}
		// Exceptions thrown by the method are not caught here, because they may come from
		// other locks that it uses.
		catch (LockBusyException ex) {
			return operation.whenBusy().respond(ex);
		}
		// The caller sees the method's exception; a release failure is added
		// as a suppressed exception. If the method returns normally, the caller gets an
		// exception if the lock was lost.
		try (held) {
			return body.run(held);
		}
	}

	private static @Nullable Object resultOf(LeaseGroup held, Supplier<LockTransactions> transactions,
			LockedMethod operation, MethodInvocation invocation) throws Throwable {
		try {
			return ReturnedStage.resultOf(held, invocation.proceed(), operation.results()::check);
		}
		catch (Exception ex) {
			DistributedLockException lock = LockLosses.unwrap(ex);
			if (lock == null) {
				throw ex;
			}
			// Only the method's own transaction is known to contain all of its work.
			boolean rolledBack = transactions.get() instanceof InterceptedTransactions intercepted
					&& intercepted.isUndoneBy(invocation, held.all(), ex);
			boolean retryable = rolledBack && ex instanceof LockLostException && ex.getCause() != null;
			Throwable failure = retryable ? ex : LockLosses.outOfBody(ex);
			if (rolledBack) {
				NestedFailure.rolledBack(lock);
			}
			throw failure;
		}
	}

	/** Runs the body of a call that holds its locks. */
	static @Nullable Object proceed(LockedMethod operation, MethodInvocation invocation) throws Throwable {
		try {
			return operation.results().check(invocation.proceed());
		}
		// A nested call may report that it did not begin, but this one may already have
		// had an effect.
		catch (Exception ex) {
			throw LockLosses.outOfBody(ex);
		}
	}

	/** Code that runs under the leases of a call. */
	interface Body {

		@Nullable Object run(LeaseGroup held) throws Throwable;

	}

}
