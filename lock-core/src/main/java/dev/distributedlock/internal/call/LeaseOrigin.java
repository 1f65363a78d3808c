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

import dev.distributedlock.LockContext;
import dev.distributedlock.LockRegistry;

/**
 * How a lease has come to a thread. {@code docs/internals/holders.md} has the table of
 * what follows from that.
 */
public enum LeaseOrigin {

	/** The thread has acquired the lease from a {@link LockRegistry}. */
	ACQUIRED,

	/** The application has {@linkplain LockContext#attach attached} the lease. */
	ATTACHED,

	/** The thread runs a blocking call, which closes the lease when it returns. */
	BLOCKING_CALL,

	/** The thread runs a part of a call that may continue on other threads. */
	ASYNC_CALL,

	/** The thread runs a coroutine of a call. */
	COROUTINE,

	/** The lease has joined a transaction of the thread, which postpones the release. */
	TRANSACTION;

	/** Returns whether work that leaves the thread may still use the lease. */
	boolean followsWork() {
		return this == ATTACHED || this == ASYNC_CALL || this == COROUTINE;
	}

	/**
	 * Returns whether a call that requests the lock again fails if the lease is lost.
	 * Otherwise it acquires the lock anew: code that manages a lease itself may have
	 * forgotten it, whereas a call or a transaction never does.
	 */
	boolean failsReentryIfLost() {
		return this != ACQUIRED && this != ATTACHED;
	}

	/**
	 * Returns whether a transaction that begins after the loss of the lease is rolled
	 * back. Earlier, unrelated work of the thread may have forgotten to close a lease.
	 */
	boolean failsCommitIfLost() {
		return this != ACQUIRED;
	}

}
