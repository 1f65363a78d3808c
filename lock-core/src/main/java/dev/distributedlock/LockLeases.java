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

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The leases of several locks that were acquired together, in the order in which they
 * were acquired. They are released together, starting with the last one, and the caller
 * waits once for all of them.
 *
 * @see LockRegistry#acquireAll(List)
 */
public interface LockLeases extends AutoCloseable {

	/**
	 * Returns the leases in the order in which they were acquired.
	 * @return an unmodifiable list of the leases
	 */
	List<LockLease> all();

	/**
	 * Returns whether all leases are still held. Checks the clock, not the store.
	 * @return {@code false} if one is closed, lost or expired
	 */
	boolean areValid();

	/**
	 * Registers a listener for the loss of any of the leases.
	 * @param listener the listener, as for {@link LockLease#onLost(Consumer)}
	 */
	void onLost(Consumer<LockLostEvent> listener);

	/**
	 * Releases all leases, even if one of them was lost.
	 * @throws LockLostException if one was lost; further losses are added as suppressed
	 * exceptions
	 */
	@Override
	void close();

	/**
	 * Releases all leases as {@link #close()} does, without blocking a thread.
	 * @return a stage that completes when all are released, or exceptionally with the
	 * exception that {@code close()} would throw
	 */
	CompletionStage<Void> closeAsync();

}
