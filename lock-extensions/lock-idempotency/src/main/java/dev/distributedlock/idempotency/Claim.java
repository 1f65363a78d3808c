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
package dev.distributedlock.idempotency;

/**
 * What a call gets when it tries to write the row of its key.
 */
sealed interface Claim {

	/** Returns whether the call can run its method, or replay a result. */
	default boolean isSettled() {
		return this != Outcome.BUSY && this != Outcome.CONFLICT;
	}

	/** The outcomes without a result. */
	enum Outcome implements Claim {

		/** The transaction has written the row, and the method may run. */
		ACQUIRED,

		/** Another transaction has the row. */
		BUSY,

		/**
		 * This transaction cannot get the row, because of a deadlock or an older
		 * snapshot.
		 */
		CONFLICT

	}

	/** The data of an earlier call, which has not expired. */
	record StoredResult(String request, String json) implements Claim {
	}

}
