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

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;

/**
 * The leases of the reactive transaction in which a {@link Call} runs, and of those that
 * it has suspended. Its calls may run in parallel, so it can get further leases while one
 * of them waits. Thread-safe.
 */
@FunctionalInterface
public interface CallTransaction {

	/**
	 * No reactive transaction. The leases of a thread's transaction are on the thread.
	 */
	CallTransaction NONE = List::of;

	/**
	 * Lists the leases.
	 * @return the leases that the transaction has now
	 */
	List<LockLease> leases();

	/**
	 * Returns the leases for a key.
	 * @param key the key
	 * @return the leases
	 */
	default List<LockLease> leasesOf(LockKey key) {
		return leases().stream().filter((lease) -> lease.key().equals(key)).toList();
	}

}
