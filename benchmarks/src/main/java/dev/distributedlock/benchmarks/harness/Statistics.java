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
import java.util.Locale;

/**
 * The statistics of samples.
 */
public final class Statistics {

	private Statistics() {
	}

	/**
	 * Returns the smallest sample that is not exceeded by the given share of all samples
	 * (nearest rank).
	 * @param sorted the samples, ascending, at least one
	 * @param share the share, above 0 and up to 1
	 * @return the sample
	 */
	public static long percentile(long[] sorted, double share) {
		return sorted[Math.max(0, (int) Math.ceil(share * sorted.length) - 1)];
	}

	/**
	 * Returns the median: the middle value, or the mean of the two middle values.
	 * @param values the values, in any order, at least one
	 * @return the median
	 */
	public static double median(double[] values) {
		double[] sorted = values.clone();
		Arrays.sort(sorted);
		int middle = sorted.length / 2;
		return (sorted.length % 2 == 1) ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
	}

	/** Returns values as shown in tables: smallest, <b>median</b> and largest. */
	public static String spread(double[] values, int decimals) {
		String number = "%." + decimals + "f";
		return String.format(Locale.ROOT, number + " / **" + number + "** / " + number,
				Arrays.stream(values).min().orElseThrow(), median(values), Arrays.stream(values).max().orElseThrow());
	}

}
