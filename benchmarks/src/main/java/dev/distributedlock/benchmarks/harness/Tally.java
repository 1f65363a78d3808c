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
package dev.distributedlock.benchmarks.harness;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * The observations of threads that competed for a lock in one turn.
 */
public final class Tally {

	private final long[] served;

	private final long[] waits;

	private final long finished;

	private final long overlaps;

	Tally(long[] served, long[] waits, long finished, long overlaps) {
		this.served = served;
		this.waits = waits;
		this.finished = finished;
		this.overlaps = overlaps;
	}

	public static Tally merge(List<Tally> parts) {
		return new Tally(merge(parts, (part) -> part.served), merge(parts, (part) -> part.waits),
				parts.stream().mapToLong(Tally::finished).sum(), parts.stream().mapToLong(Tally::overlaps).sum());
	}

	/** Returns how often each thread had the lock before the turn ended. */
	public long[] served() {
		return this.served;
	}

	/** Returns how long the acquisitions took, in nanoseconds. */
	public long[] waits() {
		return this.waits;
	}

	/**
	 * Returns how many acquisitions were completed, including those after the end of the
	 * turn. The traffic is counted for all of them.
	 */
	public long finished() {
		return this.finished;
	}

	/** Returns how often a thread was not alone in the section. */
	public long overlaps() {
		return this.overlaps;
	}

	/** Returns how often threads had the lock before the turn ended. */
	public long acquisitions() {
		return Arrays.stream(this.served).sum();
	}

	/** Returns a percentile in microseconds, or NaN if there are no samples. */
	public static double percentileMicros(long[] nanos, double share) {
		if (nanos.length == 0) {
			return Double.NaN;
		}
		long[] sorted = nanos.clone();
		Arrays.sort(sorted);
		return Statistics.percentile(sorted, share) / 1000.0;
	}

	private static long[] merge(List<Tally> parts, Function<Tally, long[]> which) {
		return parts.stream().map(which).flatMapToLong(Arrays::stream).toArray();
	}

}
