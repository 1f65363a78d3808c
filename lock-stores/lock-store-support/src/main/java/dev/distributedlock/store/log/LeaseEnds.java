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
package dev.distributedlock.store.log;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.state.LockRecord;

/**
 * An index of the earliest lease expiry of each lock. It contains no state of its own.
 * Not thread-safe.
 */
final class LeaseEnds {

	/*-
	 * Leases that an entry ends together are processed in the order (end, key). Tokens
	 * are assigned in that order, so it must follow from the state alone. With a heap of
	 * lazy entries, it would depend on the replica's history, and a restored replica
	 * would assign different tokens.
	 */

	private final Map<LockKey, End> ends = new HashMap<>();

	private final NavigableSet<End> order = new TreeSet<>(
			Comparator.comparingLong(End::micros).thenComparing((end) -> end.key().value()));

	/** Updates the earliest lease expiry of a lock. */
	void set(LockKey key, LockRecord lock) {
		End end = lock.holders()
			.stream()
			.map((holder) -> new End(holder.until(), key))
			.min(this.order.comparator())
			.orElse(null);
		End before = (end != null) ? this.ends.put(key, end) : this.ends.remove(key);
		if (before != null) {
			this.order.remove(before);
		}
		if (end != null) {
			this.order.add(end);
		}
	}

	/** Returns the keys of all locks with an expired lease. */
	List<LockKey> due(long micros) {
		List<LockKey> due = List.of();
		for (End end : this.order) {
			if (end.micros() > micros) {
				break;
			}
			due = due.isEmpty() ? new ArrayList<>() : due;
			due.add(end.key());
		}
		return due;
	}

	private record End(long micros, LockKey key) {
	}

}
