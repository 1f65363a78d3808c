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
package dev.distributedlock.test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireResult.Acquired;

/**
 * Maps the grants of the application to the owner ids that the store knows.
 */
final class StoreGrants {

	private final Map<LockKey, List<Grant>> byKey = new ConcurrentHashMap<>();

	private final Set<String> evicted = ConcurrentHashMap.newKeySet();

	void granted(LockKey key, String owner, Acquired acquired) {
		this.byKey.compute(key, (same, grants) -> {
			List<Grant> all = (grants != null) ? grants : new CopyOnWriteArrayList<>();
			all.removeIf((grant) -> grant.owner().equals(owner));
			all.add(new Grant(owner, acquired.token(), acquired.lastToken()));
			return all;
		});
	}

	void ended(LockKey key, String owner) {
		this.byKey.computeIfPresent(key, (same, grants) -> {
			grants.removeIf((grant) -> grant.owner().equals(owner));
			return grants.isEmpty() ? null : grants;
		});
	}

	/** Returns the owner of the grant that a token belongs to. */
	Optional<String> owner(LockKey key, long token) {
		return this.byKey.getOrDefault(key, List.of())
			.stream()
			.filter((grant) -> grant.first() <= token && token <= grant.last())
			.map(Grant::owner)
			.findFirst();
	}

	void evict(String owner) {
		this.evicted.add(owner);
	}

	boolean isEvicted(String owner) {
		return this.evicted.contains(owner);
	}

	private record Grant(String owner, long first, long last) {
	}

}
