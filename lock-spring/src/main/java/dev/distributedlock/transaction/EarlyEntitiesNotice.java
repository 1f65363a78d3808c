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
package dev.distributedlock.transaction;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.internal.Safeguard;
import dev.distributedlock.internal.call.CallContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns, once per method, that a lock is acquired after entities were read: they are
 * either arguments or in the thread's persistence context, as with Boot's open session in
 * view.
 */
// An empty context is harmless, because everything that is read later is read under the
// lock. The check therefore looks for entities, not for contexts.
final class EarlyEntitiesNotice {

	private static final Logger logger = LoggerFactory.getLogger(EarlyEntitiesNotice.class);

	// Bounds memory use if the application generates lock names dynamically.
	private static final int LIMIT = 1_000;

	private final Safeguard inspection = new Safeguard("Entities that were read before a lock may not be reported");

	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	/**
	 * Reports a call before it waits for its locks.
	 * @param call the called method
	 * @param requests the locks
	 * @param arguments the arguments of the call
	 * @param sameContext whether the call uses the caller's persistence context
	 */
	void report(String call, List<LockRequest> requests, @Nullable Object[] arguments, boolean sameContext) {
		if (!HeldConnections.JPA || this.reported.contains(call) || this.reported.size() >= LIMIT) {
			return;
		}
		List<String> locks = ActiveTransactionNotice.notHeld(requests, CallContext::leasesOf);
		List<String> before = locks.isEmpty() ? List.of()
				: this.inspection.get(() -> ManagedEntities.knownTo(arguments, sameContext)).orElse(List.of());
		if (!before.isEmpty() && this.reported.add(call)) {
			logger.warn("{} takes lock {} after these entities were read: {}. They may be older than the lock: "
					+ "saving them overwrites what the previous holder has committed, and a persistence context "
					+ "does not reload them. Pass ids to the method, and read the entities in it. If a request has "
					+ "read them before, also set spring.jpa.open-in-view=false; otherwise, the call keeps a "
					+ "database connection while it waits. Alternatively, refresh the entities under the lock; a "
					+ "@Version attribute turns a lost update into an error. Reported once for each method; see "
					+ Guides.URL + "reference/transactions.md#entities-loaded-before-the-lock", call, locks,
					String.join(", ", before));
		}
	}

}
