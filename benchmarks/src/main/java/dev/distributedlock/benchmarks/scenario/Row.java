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
package dev.distributedlock.benchmarks.scenario;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

import dev.distributedlock.benchmarks.harness.Statistics;
import dev.distributedlock.benchmarks.store.StoreUnderTest;

/**
 * The figures of one rival in one scenario: a line of {@code scale.csv}. Each line also
 * has the conditions of its run, because stores can be measured separately.
 *
 * @param cells the values that apply to the scenario
 */
record Row(Map<Column, String> cells) {

	/** Instances compete for one key. The ratio is our rate to that of the rival. */
	static final String HOT_KEY = "hot key";

	/** Each instance locks its own key. The ratio is the same as for a hot key. */
	static final String DISTINCT_KEYS = "distinct keys";

	/**
	 * One thread locks uncontended keys. The ratio is the rival's time to that of RLock.
	 */
	static final String UNCONTENDED = "uncontended";

	/** One instance with 200 threads, and a new key in each call. Commits take time. */
	static final String MANY_CALLERS = "200 threads on new keys";

	/** The same with a single thread. */
	static final String ONE_CALLER = "1 thread on new keys";

	/** Three instances with 16 threads each compete for one key. Commits take time. */
	static final String ONE_KEY = "3 instances with 16 threads on one key";

	/** The same with 32 threads each, and keys that are chosen by Zipf's law. */
	static final String POPULAR_KEYS = "3 instances with 32 threads on 1000 keys";

	/** The same with eight instances of one thread each, and one key. */
	static final String CONTENDED = "8 instances with 1 thread on one key";

	/** In ascending order of their instances. */
	static final List<String> UNDER_LOAD = List.of(MANY_CALLERS, ONE_CALLER, ONE_KEY, POPULAR_KEYS, CONTENDED);

	static final String HEADER = Arrays.stream(Column.values())
		.map((column) -> column.name().toLowerCase(Locale.ROOT))
		.collect(Collectors.joining(","));

	/** Returns a row with the ratios of the rounds. */
	static Row of(String scenario, String rival, double[] ratios) {
		return new Row(Map.of(Column.SCENARIO, scenario, Column.RIVAL, rival)).with(Column.ROUNDS, ratios.length)
			.with(Column.RATIO, Statistics.median(ratios))
			.with(Column.RATIO_MIN, Arrays.stream(ratios).min().orElseThrow())
			.with(Column.RATIO_MAX, Arrays.stream(ratios).max().orElseThrow());
	}

	static Row parse(String line) {
		String[] values = line.split(",", -1);
		if (values.length != Column.values().length) {
			throw new IllegalArgumentException("'" + line + "' does not have the columns " + HEADER);
		}
		Map<Column, String> cells = new EnumMap<>(Column.class);
		int index = 0;
		for (Column column : Column.values()) {
			cells.put(column, values[index++]);
		}
		return new Row(cells);
	}

	String toLine() {
		return Arrays.stream(Column.values()).map(this::text).collect(Collectors.joining(","));
	}

	Row with(Column column, String value) {
		Map<Column, String> cells = new EnumMap<>(this.cells);
		cells.put(column, value);
		return new Row(cells);
	}

	/** Returns a copy with a number, which is left out unless it is finite. */
	Row with(Column column, double value) {
		return with(column, Double.isFinite(value)
				? BigDecimal.valueOf(value).round(new MathContext(4)).stripTrailingZeros().toPlainString() : "");
	}

	String text(Column column) {
		return this.cells.getOrDefault(column, "");
	}

	/** Returns a number, or NaN if there is none. */
	double number(Column column) {
		return text(column).isEmpty() ? Double.NaN : Double.parseDouble(text(column));
	}

	/** Returns whether another row has the same values in the given columns. */
	boolean matches(Row other, Column... columns) {
		return Arrays.stream(columns).allMatch((column) -> text(column).equals(other.text(column)));
	}

	boolean isOurs() {
		return text(Column.RIVAL).startsWith(StoreUnderTest.OURS);
	}

	/** The columns of the file, in their order. */
	enum Column {

		SCENARIO, STORE, RTT_US, INSTANCES, RIVAL, RATIO, RATIO_MIN, RATIO_MAX, SECTIONS_PER_S, TIME_US,
		BYTES_PER_SECTION, FAILED_CALLS, LEAST_SERVED, MAX_WAIT_MS, ACTUAL_RTT_US, ROUNDS, TURN_MS, DATE, JDK,
		PROCESSORS, COMMIT_US

	}

}
