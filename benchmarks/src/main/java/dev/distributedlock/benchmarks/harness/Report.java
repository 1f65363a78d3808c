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

import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.util.Locale;

/**
 * Prints tables in Markdown, with a description of the run.
 */
public final class Report {

	private final PrintStream out;

	public Report(PrintStream out) {
		this.out = out;
	}

	public void title(String text) {
		this.out.println();
		this.out.println("### " + text);
		this.out.println();
	}

	public void header(String... cells) {
		row(cells);
		row("--- ".repeat(cells.length).trim().split(" "));
	}

	public void row(String... cells) {
		this.out.println("| " + String.join(" | ", cells) + " |");
	}

	public void line(String text) {
		this.out.println(text);
	}

	public void circumstances(String redis) {
		this.out.printf(Locale.ROOT, "JDK %s, %s, %d CPUs, %s, load average %.1f%n", Runtime.version(),
				System.getProperty("os.arch"), Runtime.getRuntime().availableProcessors(), redis,
				ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
	}

	/** Returns a number with three digits or more, or a dash if there is none. */
	public static String number(double value) {
		if (Double.isNaN(value)) {
			return "-";
		}
		double size = Math.abs(value);
		int decimals = (size >= 100 || size == 0) ? 0 : (size >= 10) ? 1 : (size >= 1) ? 2 : (size >= 0.1) ? 3 : 4;
		return String.format(Locale.ROOT, "%." + decimals + "f", value);
	}

}
