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
 * @param whenBusy how to handle a call that does not get its locks
 * @param returns when a call ends
 * @param returnType the return type, as resolved for the bean class
 * @param job whether the method is a scheduled job
 * @param results checks what the method returns or publishes
 */
public record LockedMethod(String location, List<DeclaredLock> locks, BusyPolicy whenBusy, ReturnStyle returns,
		Class<?> returnType, boolean job, UnfinishedWork results) {

	/** Returns whether the locks are scoped to the current transaction. */
	public boolean inTransaction() {
		return this.locks.get(0).inTransaction();
	}

	/** Returns whether this method declares all locks of another one. */
	public boolean hasLocksOf(LockedMethod other) {
		return other.locks.stream().allMatch((lock) -> this.locks.stream().anyMatch((own) -> own.covers(lock)));
	}

	/**
	 * Returns the lock requests of one call.
	 * @param invocation the call
	 * @return the requests
	 */
	public List<LockRequest> requestsFor(MethodInvocation invocation) {
		return (this.locks.size() == 1) ? this.locks.get(0).requestsFor(invocation)
				: this.locks.stream().flatMap((lock) -> lock.requestsFor(invocation).stream()).toList();
	}

}
