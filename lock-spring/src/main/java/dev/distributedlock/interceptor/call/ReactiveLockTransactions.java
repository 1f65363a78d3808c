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
import dev.distributedlock.internal.call.Call;
import dev.distributedlock.internal.call.CallTransaction;
import dev.distributedlock.internal.hook.LockTransactions;
import org.aopalliance.intercept.MethodInvocation;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/**
 * Determines how reactive transactions affect the locks that are acquired while they are
 * active.
 *
 * @see LockTransactions
 */
@FunctionalInterface
public interface ReactiveLockTransactions {

	/** No transactions: locks are released when their call ends. */
	ReactiveLockTransactions NONE = (call, requests) -> Mono.just(Active.NONE);

	/**
	 * Called before a call acquires locks.
	 * @param call the called method, for messages
	 * @param requests the locks to acquire
	 * @return the transaction that is active in the subscription's Reactor context, or
	 * {@link Active#NONE}; an error if the transaction does not allow locks
	 */
	Mono<Active> beforeAcquire(String call, List<LockRequest> requests);

	/**
	 * Returns the transactions for one call, whose method may suspend the caller's
	 * transaction.
	 * @param invocation the call
	 * @return the instance to use for this call
	 */
	default ReactiveLockTransactions forCall(MethodInvocation invocation) {
		return this;
	}

	/**
	 * Returns the transactions for coroutines. These may also run in the transaction of
	 * their thread, as with {@code runBlocking}.
	 * @return an instance that takes thread-bound transactions into account
	 */
	default ReactiveLockTransactions ofCoroutines() {
		return this;
	}

	/**
	 * Lets a call know whether a transaction that its work has begun is still active.
	 * @param context the Reactor context for the work
	 * @param call the call
	 * @return the context to use instead
	 */
	default Context watch(Context context, Call call) {
		return context;
	}

	/** An active transaction. */
	@FunctionalInterface
	interface Active {

		/** No transaction. */
		Active NONE = (leases) -> LockTransactions.Release.AT_ONCE;

		/**
		 * Returns the leases of the transaction, and of those that it has suspended.
		 * @return the leases
		 */
		default CallTransaction leases() {
			return CallTransaction.NONE;
		}

		/**
		 * Returns whether canceling the subscription rolls a transaction back.
		 * @return {@code false} if there is none, or only a suspended one
		 */
		default boolean isRunning() {
			return false;
		}

		/**
		 * Called after a call has acquired its locks.
		 * @param leases the leases
		 * @return how to release each of them when the call ends
		 */
		LockTransactions.Release join(List<LockLease> leases);

	}

}
