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

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import com.google.errorprone.annotations.FormatMethod;
import dev.distributedlock.benchmarks.scenario.Row.Column;

/**
 * Draws the charts of {@link ScalePage} as SVG, for light and dark backgrounds.
 */
final class ScaleCharts {

	private static final Map<String, String> TITLES = Map.ofEntries(Map.entry("redis", "Redis"),
			Map.entry("postgresql", "PostgreSQL"), Map.entry(ScalePage.MYSQL, "MySQL"),
			Map.entry("zookeeper", "ZooKeeper"), Map.entry("mongodb", "MongoDB"), Map.entry("consul", "Consul"),
			Map.entry("ours", "this library, Redisson"), Map.entry("ours-lettuce", "this library, Lettuce"),
			Map.entry("ours-async", "this library, release.asynchronous"), Map.entry("RLock", "Redisson RLock"),
			Map.entry("RFairLock", "Redisson fair lock"), Map.entry("InterProcessMutex", "Curator InterProcessMutex"),
			Map.entry("SI-pubsub", "Spring Integration"), Map.entry("Lettuce", "bare SET NX PX"),
			Map.entry(ScalePage.PINGS, "two PINGs (no lock)"));

	private static final int LINE = 21;

	/** The width of the names on the left. */
	private static final int NAMES = 250;

	/** The width of the bars and numbers for one round trip time. */
	private static final int PANEL = 305;

	/** The length of a bar that stands for a factor of two. */
	private static final int DOUBLING = 26;

	/** Bars end at a factor of 8, which is 3 doublings. */
	private static final int DOUBLINGS = 3;

	private final StringBuilder body = new StringBuilder();

	private ScaleCharts() {
	}

	/** Returns the chart of our rate to that of each peer, on a logarithmic scale. */
	static String hotKey(List<Row> rows) {
		ScaleCharts chart = new ScaleCharts();
		chart.legend("ours", "this library is ahead", 16);
		chart.legend("peer", "the peer is ahead", 190);
		chart.legend("even", "the rounds disagree", 350);
		chart.line("range", 526, 49, 546, 49);
		chart.text("quiet", 552, 54, "smallest to largest round");
		chart.text("quiet end", NAMES - 14, 106, "instances");
		List<Row> panels = distinct(rows, Column.RTT_US).stream()
			.sorted(Comparator.comparingDouble((row) -> row.number(Column.RTT_US)))
			.toList();
		for (int panel = 0; panel < panels.size(); panel++) {
			chart.heading(NAMES + panel * PANEL, panels.get(panel));
		}
		int width = NAMES + Math.max(2, panels.size()) * PANEL;
		int y = 114;
		List<Row> peers = rows.stream().filter((row) -> !row.isOurs()).toList();
		for (Row peer : distinct(peers, Column.STORE, Column.RIVAL)) {
			List<Row> group = peers.stream().filter((row) -> row.matches(peer, Column.STORE, Column.RIVAL)).toList();
			chart.line("grid", 16, y, width - 16, y);
			y += chart.group(y, group, panels, rows);
		}
		return chart.frame(width, y + 8, "One hot key: sections per second of this library, relative to the peer");
	}

	private void heading(int left, Row panel) {
		text("strong middle", x(left, 1), 86,
				(panel.number(Column.RTT_US) > 0) ? "round trip of " + roundTrip(panel) : "loopback");
		text("quiet middle", x(left, 0.25), 106, "1/4");
		text("quiet middle", x(left, 1), 106, "1");
		text("quiet middle", x(left, 4), 106, "4");
		text("quiet end", left + 205, 106, "ratio");
		text("quiet end", left + PANEL - 16, 90, "per second");
		text("quiet end", left + PANEL - 16, 106, "ours / peer");
	}

	/** Draws the bars of one peer, and returns their height. */
	private int group(int top, List<Row> group, List<Row> panels, List<Row> all) {
		List<String> counts = distinct(group, Column.INSTANCES).stream()
			.map((row) -> row.text(Column.INSTANCES))
			.toList();
		int height = Math.max(2, counts.size()) * LINE + 12;
		text("strong", 16, top + LINE, title(group.get(0), Column.STORE));
		text("quiet", 16, top + 2 * LINE, title(group.get(0), Column.RIVAL));
		counts.forEach((count) -> text("end", NAMES - 14, top + (counts.indexOf(count) + 1) * LINE, count));
		for (int panel = 0; panel < panels.size(); panel++) {
			int left = NAMES + panel * PANEL;
			line("grid", x(left, 0.25), top, x(left, 0.25), top + height);
			line("grid", x(left, 4), top, x(left, 4), top + height);
			for (Row peer : group) {
				if (peer.matches(panels.get(panel), Column.RTT_US)) {
					ratio(left, top + (counts.indexOf(peer.text(Column.INSTANCES)) + 1) * LINE, peer, all);
				}
			}
			line("axis", x(left, 1), top, x(left, 1), top + height);
		}
		return height;
	}

	private void ratio(int left, int y, Row peer, List<Row> all) {
		Row ours = all.stream()
			.filter((row) -> row.isOurs() && row.matches(peer, Column.STORE, Column.RTT_US, Column.INSTANCES))
			.findFirst()
			.orElseThrow();
		double ratio = peer.number(Column.RATIO);
		double min = peer.number(Column.RATIO_MIN);
		double max = peer.number(Column.RATIO_MAX);
		bar((min > 1) ? "ours" : (max < 1) ? "peer" : "even", x(left, 1), x(left, ratio), y);
		line("range", x(left, min), y - 5, x(left, max), y - 5);
		text("strong end", left + 205, y, format(ratio, (ratio < 10) ? 2 : 0));
		text("quiet end", left + PANEL - 16, y,
				format(ours.number(Column.SECTIONS_PER_S), 0) + " / " + format(peer.number(Column.SECTIONS_PER_S), 0));
	}

	private static int x(int left, double ratio) {
		double doublings = Double.isNaN(ratio) ? 0 : StrictMath.log(ratio) / StrictMath.log(2);
		return left + (int) Math.round(DOUBLING * (DOUBLINGS + Math.max(-DOUBLINGS, Math.min(DOUBLINGS, doublings))));
	}

	/** Returns the chart of the time of each rival to that of {@code RLock}. */
	static String uncontended(List<Row> rows) {
		ScaleCharts chart = new ScaleCharts();
		int left = NAMES + 20;
		int width = NAMES + 2 * PANEL;
		double scale = 430 / rows.stream().mapToDouble((row) -> row.number(Column.RATIO_MAX)).max().orElse(1);
		int y = 36;
		for (Row panel : distinct(rows, Column.RTT_US)) {
			y += LINE;
			int top = y;
			chart.text("quiet", 16, y, "round trip of " + roundTrip(panel) + "; shorter is better");
			chart.text("quiet end", width - 100, y, "ratio");
			chart.text("quiet end", width - 16, y, "ms");
			for (Row row : rows.stream()
				.filter((row) -> row.matches(panel, Column.RTT_US))
				.sorted(Comparator.comparingDouble((row) -> row.number(Column.RATIO)))
				.toList()) {
				y += LINE + 2;
				chart.text("name", 16, y, title(row, Column.RIVAL));
				chart.bar(row.isOurs() ? "ours" : row.text(Column.RIVAL).equals(ScalePage.PINGS) ? "even" : "peer",
						left, left + (int) (scale * row.number(Column.RATIO)), y);
				chart.line("range", left + (int) (scale * row.number(Column.RATIO_MIN)), y - 5,
						left + (int) (scale * row.number(Column.RATIO_MAX)), y - 5);
				chart.text("strong end", width - 100, y, format(row.number(Column.RATIO), 2));
				chart.text("quiet end", width - 16, y, format(row.number(Column.TIME_US) / 1000, 2));
			}
			chart.line("axis", left + (int) scale, top + 4, left + (int) scale, y + 8);
			y += 8;
		}
		return chart.frame(width, y + 10,
				"An uncontended lock on Redis: time to acquire and release, relative to RLock");
	}

	/** Returns the first row for each combination of values in the given columns. */
	private static List<Row> distinct(List<Row> rows, Column... columns) {
		return rows.stream()
			.filter((row) -> rows.subList(0, rows.indexOf(row)).stream().noneMatch((it) -> it.matches(row, columns)))
			.toList();
	}

	/** Returns the name of a store or rival for readers. */
	static String title(Row row, Column column) {
		return TITLES.getOrDefault(row.text(column), row.text(column));
	}

	static String roundTrip(Row row) {
		double micros = row.number(Column.RTT_US);
		return (micros % 1000 == 0) ? format(micros / 1000, 0) + " ms" : row.text(Column.RTT_US) + " µs";
	}

	static String format(double value, int decimals) {
		return Double.isNaN(value) ? "-" : String.format(Locale.ROOT, "%." + decimals + "f", value);
	}

	private void legend(String style, String text, int x) {
		bar(style, x, x + 14, 54);
		text("quiet", x + 20, 54, text);
	}

	private void bar(String style, int from, int to, int baseline) {
		add("<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"14\"/>", style, Math.min(from, to),
				baseline - 12, Math.abs(to - from));
	}

	private void line(String style, int x1, int y1, int x2, int y2) {
		add("<path class=\"%s\" d=\"M%d %dL%d %d\"/>", style, x1, y1, x2, y2);
	}

	private void text(String style, int x, int y, String text) {
		add("<text class=\"%s\" x=\"%d\" y=\"%d\">%s</text>", style, x, y, text);
	}

	@FormatMethod
	private void add(String format, Object... values) {
		this.body.append("  ").append(String.format(Locale.ROOT, format, values)).append('\n');
	}

	private String frame(int width, int height, String title) {
		return String.format(Locale.ROOT,
				"""
						<svg xmlns="http://www.w3.org/2000/svg" width="%1$d" height="%2$d" viewBox="0 0 %1$d %2$d" role="img" aria-labelledby="title">
						  <!-- Generated by .ci/scale from benchmarks/scale.csv. -->
						  <title id="title">%3$s</title>
						  <style>
						    text { font: 14px system-ui, -apple-system, "Segoe UI", sans-serif; fill: #1f2937 }
						    .card { fill: #ffffff; stroke: #d1d5db }
						    .strong { font-weight: 600 } .quiet { fill: #4b5563; font-size: 13px }
						    .end { text-anchor: end } .middle { text-anchor: middle }
						    .ours { fill: #2563eb } .peer { fill: #d97706 } .even { fill: #9ca3af }
						    .grid { stroke: #e5e7eb } .axis { stroke: #6b7280 } .range { stroke: #111827; stroke-width: 1.5 }
						    @media (prefers-color-scheme: dark) {
						      text { fill: #e5e7eb } .quiet { fill: #9ca3af }
						      .card { fill: #111827; stroke: #374151 }
						      .ours { fill: #3b82f6 } .even { fill: #6b7280 }
						      .grid { stroke: #374151 } .axis { stroke: #9ca3af } .range { stroke: #f9fafb }
						    }
						  </style>
						  <rect class="card" x="0.5" y="0.5" width="%4$d" height="%5$d" rx="8"/>
						  <text class="strong" x="16" y="28">%3$s</text>
						%6$s</svg>
						""",
				width, height, title, width - 1, height - 1, this.body);
	}

}
