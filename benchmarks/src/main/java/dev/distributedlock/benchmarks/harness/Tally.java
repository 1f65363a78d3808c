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
import java.util.stream.Collectors;

/**
 * The observations of threads that competed for a lock in one turn.
 */
public final class Tally {

	private final long[] served;

	private final long[] waits;

	private final long[] handOvers;

	private final long[] handOversToOtherJvm;

	private final long finished;

	private final long insideNanos;

	private final long overlaps;

	Tally(long[] served, long[] waits, long[] handOvers, long[] handOversToOtherJvm, long finished, long insideNanos,
			long overlaps) {
		this.served = served;
		this.waits = waits;
		this.handOvers = handOvers;
		this.handOversToOtherJvm = handOversToOtherJvm;
		this.finished = finished;
		this.insideNanos = insideNanos;
		this.overlaps = overlaps;
	}

	public static Tally merge(List<Tally> parts) {
		return new Tally(merge(parts, (part) -> part.served), merge(parts, (part) -> part.waits),
				merge(parts, (part) -> part.handOvers), merge(parts, (part) -> part.handOversToOtherJvm),
				parts.stream().mapToLong(Tally::finished).sum(), parts.stream().mapToLong(Tally::insideNanos).sum(),
				parts.stream().mapToLong(Tally::overlaps).sum());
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
	 * Returns the times from the end of a section to the start of the next one by a
	 * waiting thread of the same JVM, in nanoseconds.
	 */
	public long[] handOvers() {
		return this.handOvers;
	}

	/** Returns the same times where the next thread is in another JVM. */
	public long[] handOversToOtherJvm() {
		return this.handOversToOtherJvm;
	}

	/**
	 * Returns how many acquisitions were completed, including those after the end of the
	 * turn. The commands are counted for all of them.
	 */
	public long finished() {
		return this.finished;
	}

	/** Returns the time spent in the section before the turn ended. */
	public long insideNanos() {
		return this.insideNanos;
	}

	/** Returns how often a thread was not alone in the section. */
	public long overlaps() {
		return this.overlaps;
	}

	/** Returns how often threads had the lock before the turn ended. */
	public long acquisitions() {
		return Arrays.stream(this.served).sum();
	}

	/**
	 * Returns the number of acquisitions of the least served thread, divided by that of
	 * the most served one.
	 */
	public double fairness() {
		return fairness(this.served);
	}

	public static double fairness(long[] served) {
		long most = Arrays.stream(served).max().orElse(0);
		return (most > 0) ? (double) Arrays.stream(served).min().orElse(0) / most : Double.NaN;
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

	/** Returns this as one line, for another process. */
	public String toLine() {
		return List
			.of(this.served, this.waits, this.handOvers, this.handOversToOtherJvm,
					new long[] { this.finished, this.insideNanos, this.overlaps })
			.stream()
			.map((part) -> Arrays.stream(part).mapToObj(Long::toString).collect(Collectors.joining(" ")))
			.collect(Collectors.joining(";"));
	}

	public static Tally parse(String line) {
		List<long[]> parts = Arrays.stream(line.split(";", -1))
			.map((part) -> part.isEmpty() ? new long[0]
					: Arrays.stream(part.split(" ")).mapToLong(Long::parseLong).toArray())
			.toList();
		return new Tally(parts.get(0), parts.get(1), parts.get(2), parts.get(3), parts.get(4)[0], parts.get(4)[1],
				parts.get(4)[2]);
	}

	private static long[] merge(List<Tally> parts, Function<Tally, long[]> which) {
		return parts.stream().map(which).flatMapToLong(Arrays::stream).toArray();
	}

}
