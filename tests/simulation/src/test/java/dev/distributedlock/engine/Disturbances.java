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

import java.util.ArrayList;
import java.util.List;

/**
 * The times at which a node could not rely on reaching the store: its pauses, and the
 * faults of its network. Times are in nanoseconds, by the clock of the cluster.
 */
final class Disturbances {

	private final List<Period> periods = new ArrayList<>();

	void add(long from, long until) {
		this.periods.add(new Period(from, until));
	}

	/**
	 * Returns the time from the first to the last disturbed moment of an interval. Gaps
	 * count, because several short faults may hit each attempt to renew a lease.
	 */
	long spanWithin(long from, long until) {
		long first = until;
		long last = from;
		for (Period period : this.periods) {
			if (period.until > from && period.from < until) {
				first = Math.min(first, Math.max(from, period.from));
				last = Math.max(last, Math.min(until, period.until));
			}
		}
		return Math.max(0, last - first);
	}

	private record Period(long from, long until) {
	}

}
