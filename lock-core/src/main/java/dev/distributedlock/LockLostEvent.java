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
package dev.distributedlock;

/**
 * Reports that a lease was lost while it was held.
 *
 * @param name the name of the lock
 * @param key the identity of the lock
 * @param token the fencing token of the lost lease
 * @param reason why it was lost
 */
public record LockLostEvent(String name, LockKey key, long token, Reason reason) {

	/** Why a lease was lost. */
	public enum Reason {

		/** The lease expired without a successful renewal. */
		EXPIRED,

		/** The store reports that this holder no longer holds the lock. */
		NOT_HELD,

		/** An operator has revoked the lock. */
		REVOKED,

		/** The registry was closed before the holder had finished. */
		SHUTDOWN

	}

}
