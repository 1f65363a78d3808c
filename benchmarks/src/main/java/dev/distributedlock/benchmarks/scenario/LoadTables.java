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

import java.util.LinkedHashMap;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.distributedlock.benchmarks.scenario.Row.Column;

/**
 * The tables at the beginning of the performance guide: one for each store, with a line
 * for each of {@link Row#UNDER_LOAD} and a column for each lock.
 */
final class LoadTables {

	private LoadTables() {
	}

	static String of(List<Row> rows) {
		List<Row> measured = rows.stream().filter((row) -> Row.UNDER_LOAD.contains(row.text(Column.SCENARIO))).toList();
		return groups(measured, LoadTables::title).stream().map(LoadTables::table).collect(Collectors.joining("\n"));
	}

	private static String title(Row row) {
		double commit = row.number(Column.COMMIT_US);
		return ScaleCharts.title(row, Column.STORE) + ", round trip " + ScaleCharts.roundTrip(row)
				+ (Double.isNaN(commit) ? "" : ", commit " + ScaleCharts.format(commit / 1000, 1) + " ms");
	}

	private static String table(List<Row> rows) {
		List<List<Row>> scenarios = groups(rows, (row) -> row.text(Column.SCENARIO));
		List<Row> locks = scenarios.get(0);
		StringBuilder table = new StringBuilder(line(title(rows.get(0)), locks,
				(row) -> row.isOurs() ? "this library" : ScaleCharts.title(row, Column.RIVAL)));
		table.append(line("---", locks, (row) -> "---:"));
		scenarios.forEach(
				(scenario) -> table.append(line(scenario.get(0).text(Column.SCENARIO), scenario, LoadTables::cell)));
		return table.toString();
	}

	private static String cell(Row row) {
		StringJoiner remarks = new StringJoiner(", ", " (", ")").setEmptyValue("");
		if (row.number(Column.INSTANCES) > 1) {
			remarks.add(ScaleCharts.format(row.number(Column.MAX_WAIT_MS), 0) + " ms");
		}
		if (row.number(Column.FAILED_CALLS) > 0) {
			remarks.add(row.text(Column.FAILED_CALLS) + " failed");
		}
		return ScaleCharts.format(row.number(Column.SECTIONS_PER_S), 0) + remarks;
	}

	private static String line(String first, List<Row> rows, Function<Row, String> cell) {
		return rows.stream().map(cell).collect(Collectors.joining(" | ", "| " + first + " | ", " |\n"));
	}

	private static List<List<Row>> groups(List<Row> rows, Function<Row, String> key) {
		return List.copyOf(
				rows.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList())).values());
	}

}
