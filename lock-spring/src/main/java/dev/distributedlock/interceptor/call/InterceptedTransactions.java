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

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.hook.LockTransactions;
import org.aopalliance.intercept.MethodInvocation;

/**
 * {@link LockTransactions} that depend on the called method, which may suspend the
 * caller's transaction.
 */
public interface InterceptedTransactions extends LockTransactions {

	/**
	 * Returns the transactions for one call on the current thread.
	 * @param invocation the call
	 * @return the instance to use for this call
	 */
	LockTransactions forCall(MethodInvocation invocation);

	/**
	 * Called after a call has acquired transaction-scoped locks, before its method runs.
	 * @param invocation the call
	 * @param call a description of the call, for messages
	 * @param requests the locks
	 * @param nested whether a transaction was active when the call began
	 */
	void lockedInTransaction(MethodInvocation invocation, String call, List<LockRequest> requests, boolean nested);

	/**
	 * Returns whether a method declares a transaction around its whole body, which a
	 * failure has rolled back or will roll back.
	 * @param invocation the call, which has left the transaction advice
	 * @param leases its leases
	 * @param failure the failure
	 * @return whether all of its writes are undone
	 */
	boolean isUndoneBy(MethodInvocation invocation, List<LockLease> leases, Throwable failure);

	/**
	 * Returns whether a call with transaction-scoped locks may have committed a
	 * transaction of its own.
	 * @param invocation the call, which has left the transaction advice
	 * @return {@code false} if it has not begun one, or that was rolled back
	 */
	boolean mayHaveCommitted(MethodInvocation invocation);

}
