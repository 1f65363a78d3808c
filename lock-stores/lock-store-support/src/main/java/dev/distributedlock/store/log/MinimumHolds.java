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

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.state.LockRecord;

/**
 * The leases that only serve a minimum hold time or the claim of a job, with their ends
 * on the leader's clock. Times are in milliseconds. Not thread-safe.
 */
final class MinimumHolds {

	/*-
	 * LogTime leaves out the time between two leaders, because it may be only a difference
	 * between their clocks. If all instances were stopped for a day, a daily job would then
	 * still be claimed.
	 *
	 * The owners of these leases have finished their work, so an early end cannot admit a
	 * second holder. They therefore also end when the clock of a new leader says so. All
	 * other leases do not, even if their instance seems to be gone: its holders may still be
	 * running.
	 */

	/**
	 * How far the clock of a new leader can be ahead without ending a minimum hold time
	 * early. A job runs at most once although clocks differ by a few seconds.
	 */
	static final long TOLERANCE_MILLIS = 5_000;

	private final Map<LockKey, Map<String, Long>> ends = new TreeMap<>(Comparator.comparing(LockKey::value));

	/** Notes that a holder no longer relies on its lease. */
	void add(LockKey key, String owner, long end) {
		this.ends.computeIfAbsent(key, (unknown) -> new TreeMap<>()).merge(owner, end, Math::min);
	}

	/** Notes that an owner may rely on its lease again. */
	void remove(LockKey key, String owner) {
		this.ends.computeIfPresent(key, (same, owners) -> {
			owners.remove(owner);
			return owners.isEmpty() ? null : owners;
		});
	}

	/** Removes the owners that no longer hold a lock. */
	void retainHolders(LockKey key, LockRecord lock) {
		this.ends.computeIfPresent(key, (same, owners) -> {
			owners.keySet().removeIf((owner) -> !lock.isHeldBy(owner));
			return owners.isEmpty() ? null : owners;
		});
	}

	/** Returns how long each lease may still last, in the order of keys and owners. */
	List<Rest> restsAt(long millis) {
		List<Rest> rests = new ArrayList<>();
		this.ends.forEach((key, owners) -> owners.forEach((owner, end) -> {
			long rest = Math.min(end + TOLERANCE_MILLIS - millis, LogCodec.MAX_LEASE.toMillis());
			rests.add(new Rest(key, owner, Duration.ofMillis(Math.max(0, rest))));
		}));
		return rests;
	}

	void writeTo(BytesOut out) {
		out.put(this.ends.values().stream().mapToInt(Map::size).sum());
		this.ends.forEach((key, owners) -> owners.forEach((owner, end) -> out.put(key.value()).put(owner).put(end)));
	}

	static MinimumHolds readFrom(BytesIn in) {
		MinimumHolds holds = new MinimumHolds();
		for (int size = in.integer32(); size > 0; size--) {
			holds.add(LockKey.parse(in.text()), in.text(), in.integer64());
		}
		return holds;
	}

	/** The remaining time of a lease. */
	record Rest(LockKey key, String owner, Duration time) {
	}

}
