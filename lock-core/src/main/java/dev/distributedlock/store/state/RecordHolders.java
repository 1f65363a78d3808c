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
package dev.distributedlock.store.state;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import dev.distributedlock.LockRequest;
import org.jspecify.annotations.Nullable;

/**
 * The holders of a lock, in the order of their grants. Times are in microseconds.
 * <p>
 * A reader's command takes constant time. Hundreds of them are re-evaluated after each
 * rejected write, and an instance that is slow to do so has its next write rejected as
 * well.
 */
final class RecordHolders {

	private final Map<String, RecordHolder> holders = new LinkedHashMap<>(2);

	private int count;

	private int limit = LockRequest.SHARED;

	/** No lease ends before this time. */
	private long earliestEnd = Long.MAX_VALUE;

	private boolean changed;

	RecordHolders(Collection<RecordHolder> holders) {
		holders.forEach(this::put);
		this.changed = false;
	}

	@Nullable RecordHolder find(String owner) {
		return this.holders.get(owner);
	}

	/** Adds a holder at the end, or replaces it with one that has another lease. */
	void put(RecordHolder holder) {
		RecordHolder before = this.holders.put(holder.owner(), holder);
		this.count += holder.count() - ((before != null) ? before.count() : 0);
		this.limit = Math.min(this.limit, holder.maxHolders());
		this.earliestEnd = Math.min(this.earliestEnd, holder.until());
		this.changed |= !holder.equals(before);
	}

	List<RecordHolder> endExpired(long now) {
		if (now < this.earliestEnd) {
			return List.of();
		}
		List<RecordHolder> ended = end((holder) -> holder.isOver(now));
		this.earliestEnd = this.holders.values().stream().mapToLong(RecordHolder::until).min().orElse(Long.MAX_VALUE);
		return ended;
	}

	List<RecordHolder> endGrant(String owner, long token) {
		RecordHolder holder = find(owner);
		return (holder != null && holder.isGrant(owner, token)) ? remove(List.of(holder)) : List.of();
	}

	List<RecordHolder> end(Predicate<RecordHolder> which) {
		return remove(this.holders.values().stream().filter(which).toList());
	}

	private List<RecordHolder> remove(List<RecordHolder> ended) {
		boolean limited = false;
		for (RecordHolder holder : ended) {
			this.holders.remove(holder.owner());
			this.count -= holder.count();
			this.changed = true;
			limited |= holder.maxHolders() != LockRequest.SHARED;
		}
		if (limited) {
			this.limit = LockRequest.SHARED;
			this.holders.values().forEach((holder) -> this.limit = Math.min(this.limit, holder.maxHolders()));
		}
		return ended;
	}

	List<RecordHolder> all() {
		return List.copyOf(this.holders.values());
	}

	/** Returns the number of holders, including each member of a group. */
	int count() {
		return this.count;
	}

	/** Returns how many holders the strictest of them allows. */
	int limit() {
		return this.limit;
	}

	boolean isChanged() {
		return this.changed;
	}

}
