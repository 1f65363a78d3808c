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
package dev.distributedlock.store.tck;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

import dev.distributedlock.LockKey;

/**
 * A direct view of the server, which bypasses the lock store under test.
 */
public interface StoreView {

	/**
	 * Returns whether the server has a lock.
	 * @param key the lock
	 * @return whether the lock is held
	 */
	default boolean holds(LockKey key) {
		return remaining(key).isPresent();
	}

	/**
	 * Returns how long the server still keeps a lock.
	 * @param key the lock
	 * @return the remaining time, empty if the server has no such lock
	 */
	Optional<Duration> remaining(LockKey key);

	/**
	 * Returns everything that the lock store has written to the server, except what it is
	 * documented to keep.
	 * @return the entry names, empty if nothing is held
	 */
	Set<String> entries();

}
