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
package dev.distributedlock.interceptor.declaration;

import java.util.List;

import dev.distributedlock.LockRequest;
import org.aopalliance.intercept.MethodInvocation;

/**
 * How one method is locked: all of its annotations, parsed and checked.
 *
 * @param location the method, for messages
 * @param locks the locks in declaration order
 * @param leased those of them that have a lease, and are acquired before the transaction
 * @param whenBusy how to handle a call that does not get its locks
 * @param returns when a call ends
 * @param returnType the return type, as resolved for the bean class
 * @param job whether the method is a scheduled job
 * @param results checks what the method returns or publishes
 */
public record LockedMethod(String location, List<DeclaredLock> locks, List<DeclaredLock> leased, BusyPolicy whenBusy,
		ReturnStyle returns, Class<?> returnType, boolean job, UnfinishedWork results) {

	/** Returns whether any lock is scoped to the current transaction. */
	public boolean inTransaction() {
		return this.leased.size() < this.locks.size();
	}

	/** Returns the locks that are scoped to the current transaction. */
	public List<DeclaredLock> transactionScoped() {
		return this.leased.isEmpty() ? this.locks : this.locks.stream().filter(DeclaredLock::inTransaction).toList();
	}

	/** Returns whether this method declares all locks of another one. */
	public boolean hasLocksOf(LockedMethod other) {
		return other.locks.stream().allMatch((lock) -> this.locks.stream().anyMatch((own) -> own.covers(lock)));
	}

	/**
	 * Returns the requests for the leases of one call.
	 * @param invocation the call
	 * @return the requests
	 */
	public List<LockRequest> requestsFor(MethodInvocation invocation) {
		return (this.leased.size() == 1) ? this.leased.get(0).requestsFor(invocation)
				: this.leased.stream().flatMap((lock) -> lock.requestsFor(invocation).stream()).toList();
	}

}
