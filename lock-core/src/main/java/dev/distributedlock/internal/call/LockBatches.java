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

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockStoreException;
import org.jspecify.annotations.Nullable;

/**
 * Acquires the uncontended locks of one {@link LockSequence} in batches, whose attempts
 * are sent to the store together. A batch never waits for a holder: it keeps the locks
 * before the first busy one, and releases those after it. Used by one thread at a time.
 */
public interface LockBatches {

	/** Sends no batches, so that all locks are acquired one after another. */
	LockBatches NONE = new LockBatches() {
	};

	/**
	 * Sends a batch for the current thread, and blocks until it has ended.
	 * @param leases the leases of the first locks of the sequence, to which those of the
	 * batch are added; there may be none to add
	 * @return {@code false} if nothing was sent, and the caller must acquire the next
	 * lock itself
	 * @throws LockStoreException if the store has failed, and another attempt is
	 * pointless
	 */
	default boolean acquire(List<LockLease> leases) {
		return false;
	}

	/**
	 * Sends a batch as {@link #acquire(List)} does, without blocking a thread.
	 * @param leases the leases of the first locks of the sequence
	 * @param call the result of the whole call, whose completion ends the batch early
	 * @param then called after the leases were added, with the failure or {@code null}
	 * @return {@code false} if nothing was sent; {@code then} is not called in that case
	 */
	default boolean acquireAsync(List<LockLease> leases, CompletionStage<?> call, Consumer<@Nullable Throwable> then) {
		return false;
	}

	/** Creates the batches of a sequence. */
	@FunctionalInterface
	interface Factory {

		/**
		 * Creates the batches of one call.
		 * @param sequence the locks and their wait times
		 * @param call the call
		 * @return the batches
		 */
		LockBatches create(LockSequence sequence, Call call);

	}

}
