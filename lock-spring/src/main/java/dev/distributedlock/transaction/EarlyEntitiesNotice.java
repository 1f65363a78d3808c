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

import java.util.Collection;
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
 * Warns, once per method, that code under a lock may see entities from before the lock,
 * because {@link EarlyEntities} cannot bring them up to date.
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
	 * @param context how the call uses the caller's persistence context
	 */
	void report(String call, List<LockRequest> requests, @Nullable Object[] arguments, Context context) {
		if (!HeldConnections.JPA || this.reported.contains(call) || this.reported.size() >= LIMIT) {
			return;
		}
		List<String> locks = ActiveTransactionNotice.notHeld(requests, CallContext::leasesOf);
		if (!locks.isEmpty()) {
			this.inspection
				.get(() -> ManagedEntities.knownTo(arguments, context != Context.SUSPENDED,
						(bound) -> EarlyEntities.willUpdate(bound, requests, context)))
				.filter((types) -> !types.isEmpty() && isFirst(call))
				.ifPresent((types) -> warn(call, locks, types));
		}
	}

	/**
	 * Reports entities whose rows have changes that could not be copied.
	 * @param locks the names of the locks
	 * @param types the types of the entities
	 */
	void reportStale(List<String> locks, Set<String> types) {
		if (!types.isEmpty() && isFirst(locks + " " + types)) {
			warn("A call", locks, types);
		}
	}

	private boolean isFirst(String call) {
		return this.reported.size() < LIMIT && this.reported.add(call);
	}

	private static void warn(String call, List<String> locks, Collection<String> types) {
		logger.warn("{} takes lock {} after these entities were read: {}. The method may decide on old data: the "
				+ "lock brings only an entity whose id ends the key up to date, and not its loaded collections or "
				+ "associations, or an entity with pending changes. An update that would overwrite a newer column "
				+ "fails, but saving a detached entity or a collection may overwrite what the previous holder has "
				+ "committed. Pass ids to the method, and read the entities in it. If a request has read them "
				+ "before, also set spring.jpa.open-in-view=false, or refresh them under the lock. Reported once; see "
				+ Guides.URL + "reference/transactions.md#what-the-rules-do-not-reach", call, locks,
				String.join(", ", types));
	}

	/** How a call uses the persistence context of its caller. */
	enum Context {

		/** The call uses it as it is. */
		SHARED,

		/** The call begins a transaction in it, before its method runs. */
		IN_NEW_TRANSACTION,

		/** The call may have a context of its own. */
		SUSPENDED

	}

}
