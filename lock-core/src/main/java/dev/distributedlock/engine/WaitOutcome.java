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
package dev.distributedlock.engine;

import java.util.function.Supplier;

import dev.distributedlock.DistributedLockException;

/**
 * The outcome of a caller's wait.
 */
sealed interface WaitOutcome {

	/**
	 * Granted.
	 *
	 * @param lease the first lease of the grant
	 */
	record Granted(DefaultLockLease lease) implements WaitOutcome {
	}

	/**
	 * The caller has its turn in a section that its transaction keeps.
	 *
	 * @param lease a further lease of that section
	 */
	record Turn(DefaultLockLease lease) implements WaitOutcome {
	}

	/** The grant ended before it was confirmed, so the caller starts again. */
	record Expired() implements WaitOutcome {
	}

	/**
	 * Not granted. The throwing thread creates the exception, so that the stack trace
	 * shows the caller and not a thread of the client library.
	 *
	 * @param exception creates the exception
	 */
	record Rejected(Supplier<DistributedLockException> exception) implements WaitOutcome {
	}

}
