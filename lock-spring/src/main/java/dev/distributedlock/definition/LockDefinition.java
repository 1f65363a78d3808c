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
package dev.distributedlock.definition;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import org.jspecify.annotations.Nullable;

/**
 * A lock declared in the application, as used by startup reports, meters and the
 * endpoint.
 *
 * @param name the name of the lock
 * @param location where it is declared, such as {@code OrderService.pay(Order)}
 * @param key the expression for its key, empty if the name identifies a single lock
 * @param options the options specified in the declaration
 * @param behavior its mode, and how failures are handled
 * @param prefix the leading parts of all its keys: its name, or else its method if it has
 * no key; {@code null} if it has a key and no name
 * @param inTransaction whether a database transaction holds it, instead of the store
 */
public record LockDefinition(String name, String location, String key, LockOptions options, Behavior behavior,
		@Nullable LockKey prefix, boolean inTransaction) {

	/** Creates the definition of a lock with a lease and a declared name. */
	public LockDefinition(String name, String location, String key, LockOptions options, Behavior behavior) {
		this(name, location, key, options, behavior, LockKey.of(name),
				/* inTransaction= */ false);
	}

	/**
	 * How a declared lock is acquired, and how to handle calls that do not acquire it.
	 *
	 * @param maxHolders how many may hold the lock at the same time, as in a
	 * {@link LockRequest}
	 * @param fair whether calls are served in order of arrival across the cluster
	 * @param whenBusy how to handle a call that does not acquire the lock
	 */
	public record Behavior(int maxHolders, boolean fair, String whenBusy) {

	}

}
