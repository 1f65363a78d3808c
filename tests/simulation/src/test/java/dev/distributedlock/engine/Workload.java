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
package dev.distributedlock.engine;

import java.util.List;

import dev.distributedlock.LockKey;

/**
 * What the callers of a node do.
 *
 * @param keys the locks that they use
 * @param leaseMillis the leases that they choose from
 * @param maxGapMillis the longest time between two callers
 * @param sectionsPerPause how rarely the process is paused just as a section begins
 * @param traffic which kinds of locks they ask for
 */
public record Workload(List<LockKey> keys, List<Long> leaseMillis, int maxGapMillis, int sectionsPerPause,
		Traffic traffic) {

	public Workload(List<LockKey> keys, List<Long> leaseMillis, int maxGapMillis, int sectionsPerPause) {
		this(keys, leaseMillis, maxGapMillis, sectionsPerPause, Traffic.MIXED);
	}

	Workload withLeases(List<Long> millis) {
		return new Workload(this.keys, millis, this.maxGapMillis, this.sectionsPerPause, this.traffic);
	}

	/** Returns many callers with short leases. */
	static Workload busy(List<LockKey> keys, boolean errors) {
		return new Workload(keys, List.of(150L, 400L, 2000L, errors ? 20_000L : 6000L), 40, 60);
	}

}
