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

import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.StoredLock;

/**
 * Locks that were found in the store.
 *
 * @param locks the locks
 * @param truncated whether the store may have further such locks
 */
record Listing(List<StoredLock> locks, boolean truncated) {

	private static final Comparator<LockHolder> OLDEST_FIRST = Comparator
		.comparing((holder) -> Objects.requireNonNullElse(holder.heldFor(), Duration.ZERO), Comparator.reverseOrder());

	/** Adds the locks of another listing that this one lacks. */
	Listing and(Listing other) {
		Map<LockKey, StoredLock> all = new LinkedHashMap<>();
		Stream.concat(this.locks.stream(), other.locks.stream()).forEach((lock) -> all.putIfAbsent(lock.key(), lock));
		return new Listing(List.copyOf(all.values()), this.truncated || other.truncated);
	}

	Set<LockKey> keys() {
		return this.locks.stream().map(StoredLock::key).collect(Collectors.toSet());
	}

	Listing filter(Predicate<LockKey> wanted) {
		return new Listing(this.locks.stream().filter((lock) -> wanted.test(lock.key())).toList(), this.truncated);
	}

	Listing first(int limit) {
		return new Listing(this.locks.stream().limit(limit).toList(), this.truncated || this.locks.size() > limit);
	}

	/** Keeps the locks that are held, and sorts them and their holders by age. */
	Listing heldOldestFirst() {
		return new Listing(this.locks.stream()
			.filter((lock) -> !lock.holders().isEmpty())
			.map((lock) -> new StoredLock(lock.key(), lock.holders().stream().sorted(OLDEST_FIRST).toList(),
					lock.waiters()))
			.sorted(Comparator.comparing((lock) -> lock.holders().get(0), OLDEST_FIRST))
			.toList(), this.truncated);
	}

}
