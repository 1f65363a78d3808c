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
import java.util.Objects;

/**
 * A lock that any instance holds or waits for, as reported by its store.
 *
 * @param key the lock
 * @param holders its holders, in the order of their grants; at most {@value #MAX_ENTRIES}
 * @param waiters the names of the waiting instances, in the order of the store's queue;
 * at most {@value #MAX_ENTRIES}. An instance appears once for all callers that share its
 * local queue. Always empty if the store has no queue
 */
public record StoredLock(LockKey key, List<LockHolder> holders, List<String> waiters) {

	/** The maximum number of holders and of waiters that a store returns for a lock. */
	public static final int MAX_ENTRIES = 100;

	public StoredLock {
		Objects.requireNonNull(key, "'key' must not be null");
		holders = List.copyOf(holders);
		waiters = List.copyOf(waiters);
	}

}
