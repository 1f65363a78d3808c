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

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * The waiters for a lock, in order of arrival.
 */
public final class RecordQueue {

	/*-
	 * Each waiter retries about once a second. Two kinds of waiters lose their places:
	 *
	 *   - all waiters of an instance that no longer retries while another one does. It has
	 *     died, and each of its waiters would keep the lock idle for the time of a claim.
	 *     If no instance retries, the store may have been paused, so the order is kept;
	 *   - a waiter that has not retried for a longer time, although its instance is alive.
	 *
	 * Waiters behind the first one are not checked: there may be thousands.
	 */

	/** The time after which an instance that does not retry is considered dead. */
	public static final long SILENT_AFTER = LockRecord.CLAIM;

	/** The time after which a waiter that does not retry is removed. */
	public static final long FORGET_AFTER = TimeUnit.SECONDS.toMicros(10);

	private final Map<String, RecordWaiter> waiters = new LinkedHashMap<>();

	private boolean changed;

	RecordQueue(Iterable<RecordWaiter> waiters) {
		waiters.forEach((waiter) -> this.waiters.put(waiter.owner(), waiter));
	}

	/**
	 * Adds a waiter at the end. A waiter that retries keeps its place. A retry has to be
	 * written only if the instance would otherwise be considered dead, or the waiter
	 * would be removed.
	 */
	void enlist(RecordWaiter waiter) {
		long now = waiter.seen();
		boolean heard = this.waiters.values()
			.stream()
			.anyMatch((other) -> other.address().equals(waiter.address()) && now - other.seen() <= SILENT_AFTER / 3);
		// The map keeps the position of the first insertion.
		RecordWaiter known = this.waiters.put(waiter.owner(), waiter);
		this.changed |= !heard || known == null || now - known.seen() > FORGET_AFTER / 2;
	}

	/**
	 * Returns the first waiter, after removing those in front that have stopped retrying.
	 */
	@Nullable RecordWaiter first(long now) {
		return first(now, /* asking= */ null);
	}

	/** Removes the dead waiters in front, because an instance asks without waiting. */
	void askedBy(String address, long now) {
		first(now, address);
	}

	private @Nullable RecordWaiter first(long now, @Nullable String asking) {
		while (!this.waiters.isEmpty()) {
			RecordWaiter first = this.waiters.values().iterator().next();
			if (isForgotten(first, now)) {
				remove(first.owner());
			}
			else if (isSilent(first.address(), now, asking)) {
				leave(first.address());
			}
			else {
				return first;
			}
		}
		return null;
	}

	private boolean isSilent(String address, long now, @Nullable String asking) {
		boolean othersAsk = asking != null && !asking.equals(address);
		for (RecordWaiter waiter : this.waiters.values()) {
			if (now - waiter.seen() < SILENT_AFTER) {
				if (waiter.address().equals(address)) {
					return false;
				}
				othersAsk = true;
			}
		}
		return othersAsk;
	}

	private static boolean isForgotten(RecordWaiter waiter, long now) {
		return now - waiter.seen() > FORGET_AFTER;
	}

	void remove(String owner) {
		this.changed |= this.waiters.remove(owner) != null;
	}

	/** Removes all waiters of an instance. */
	void leave(String address) {
		this.changed |= this.waiters.values().removeIf((waiter) -> waiter.address().equals(address));
	}

	/**
	 * Removes all waiters that have not retried for some time, regardless of their place.
	 */
	void purge(long now) {
		this.changed |= this.waiters.values().removeIf((waiter) -> isForgotten(waiter, now));
	}

	List<RecordWaiter> all() {
		return List.copyOf(this.waiters.values());
	}

	int size() {
		return this.waiters.size();
	}

	boolean isChanged() {
		return this.changed;
	}

}
