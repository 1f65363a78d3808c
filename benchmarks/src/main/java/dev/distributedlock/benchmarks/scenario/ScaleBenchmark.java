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

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import dev.distributedlock.benchmarks.harness.Report;
import dev.distributedlock.benchmarks.harness.Settings;

import org.springframework.boot.convert.DurationStyle;

/**
 * Compares this library with the peer of each store while more and more instances compete
 * for one key, and writes the result into the documentation.
 */
public final class ScaleBenchmark {

	private final List<String> stores = Settings.words("stores", String.join(",", ScalePage.STORES));

	private final List<Duration> roundTrips = Settings.words("rtt", "0,1ms")
		.stream()
		.map(DurationStyle::detectAndParse)
		.distinct()
		.toList();

	private final Report report;

	public ScaleBenchmark(Report report) {
		this.report = report;
	}

	public void run() throws IOException {
		if (!ScalePage.STORES.containsAll(this.stores)) {
			throw new IllegalArgumentException("-Dstores is " + this.stores + ". Available: " + ScalePage.STORES);
		}
		if (!Files.exists(ScalePage.PAGE)) {
			throw new IllegalStateException(
					ScalePage.PAGE.toAbsolutePath() + " does not exist. Run this from the root of the repository");
		}
		Path root = Path.of("");
		for (String store : this.stores) {
			this.report.circumstances(store);
			long start = System.nanoTime();
			List<Row> rows = new ArrayList<>();
			this.roundTrips.forEach((roundTrip) -> rows.addAll(ScaleProcess.measure(store, roundTrip)));
			this.report.line(Row.HEADER);
			rows.forEach((row) -> this.report.line(row.toLine()));
			this.report.line(store + " took " + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s");
			// After each store, so that a failure of the next one does not lose it.
			ScalePage.read(root).replace(store, rows).write(root);
		}
		ScalePage.read(root).write(root);
	}

}
