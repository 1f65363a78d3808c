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

import dev.distributedlock.LockRegistry;

/**
 * The kinds of code that request a lock. They differ in the leases of their thread that
 * they may use.
 */
public enum Requester {

	/** Blocks its thread until it has the lock. */
	BLOCKING,

	/** A locked method that returns a publisher or suspends. */
	ASYNC_METHOD,

	/**
	 * {@link LockRegistry#acquireAsync}, and Kotlin's {@code withLock}, which uses it.
	 * Its work may run in parallel with whatever its thread does.
	 */
	DETACHED;

	boolean mayUse(LeaseOrigin state) {
		return switch (state) {
			case ATTACHED, ASYNC_CALL, COROUTINE -> true;
			case ACQUIRED, BLOCKING_CALL, KEPT -> this != DETACHED;
			case HIDDEN -> false;
		};
	}

}
