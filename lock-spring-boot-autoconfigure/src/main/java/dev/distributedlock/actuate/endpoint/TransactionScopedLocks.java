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
package dev.distributedlock.actuate.endpoint;

import java.util.List;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.definition.LockDefinition;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes requests that may refer to a transaction-scoped lock, of which the store
 * knows nothing. The store is queried anyway, because code may acquire a lease with the
 * same name.
 */
final class TransactionScopedLocks {

	static final String NOTE = "Locks with inTransaction = true and those of @Idempotent are held by the application's "
			+ "database, so this endpoint can neither show their holders nor revoke them. "
			+ "Query the database, for example pg_locks, and end the holder's transaction there.";

	/**
	 * The name with which the guide and the live page search all locks for a fingerprint.
	 */
	private static final String ANY_NAME = "unnamed";

	private final Supplier<List<LockDefinition>> definitions;

	private final LockFinder finder;

	TransactionScopedLocks(Supplier<List<LockDefinition>> definitions, LockFinder finder) {
		this.definitions = definitions;
		this.finder = finder;
	}

	/** Returns whether a name has such locks, or any name if it is {@code null}. */
	boolean include(@Nullable String name) {
		return this.definitions.get()
			.stream()
			.anyMatch((lock) -> lock.inTransaction() && (name == null || name.equals(lock.name())));
	}

	boolean mayInclude(LockAddress address) {
		return this.definitions.get().stream().anyMatch((lock) -> lock.inTransaction() && mayMatch(lock, address));
	}

	private boolean mayMatch(LockDefinition lock, LockAddress address) {
		String name = address.name();
		if (name.equals(lock.name()) || (name.equals(ANY_NAME) && address.fingerprint() != null)) {
			return true;
		}
		LockKey prefix = lock.prefix();
		if (prefix == null) {
			// The key of a lock without a name may take the place of the name.
			return address.key() == null && this.finder.declared(name).isEmpty();
		}
		return address.keys(this.finder).stream().anyMatch((key) -> key.isWithin(prefix));
	}

}
