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
package dev.distributedlock.store;

import java.util.concurrent.CompletableFuture;

import dev.distributedlock.internal.Internal;

/**
 * The state of a store that closes its connections while it is not used, so that its
 * server can suspend itself. Thread-safe; no method blocks.
 *
 * @hidden
 */
@Internal
public interface StoreSleep {

	/** A store that is always awake. */
	StoreSleep NEVER = new StoreSleep() {

		private final CompletableFuture<?> awake = CompletableFuture.completedFuture(true);

		@Override
		public boolean isAsleep() {
			return false;
		}

		@Override
		public CompletableFuture<?> wake() {
			return this.awake;
		}

	};

	/**
	 * Returns whether a command would have to wake the store.
	 * @return {@code false} if it is awake or waking up
	 */
	boolean isAsleep();

	/**
	 * Wakes the store if it sleeps, and restarts its idle timeout.
	 * @return a shared future that completes normally within a limited time, when the
	 * store has connected or has failed to
	 */
	CompletableFuture<?> wake();

}
