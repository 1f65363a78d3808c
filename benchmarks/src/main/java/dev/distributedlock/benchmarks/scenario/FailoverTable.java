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

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import dev.distributedlock.benchmarks.harness.Report;
import dev.distributedlock.benchmarks.harness.Settings;
import dev.distributedlock.benchmarks.rival.FailoverRival;

/**
 * Shows what happens to the locks of each {@link FailoverRival} during a failover. The
 * rivals run at the same time on the same servers, so they experience the same fault.
 */
public final class FailoverTable {

	private static final List<FailoverRival> RIVALS = List.of(FailoverRival.values());

	private final Report report;

	public FailoverTable(Report report) {
		this.report = report;
	}

	/** Runs the selected scenarios, and prints a row after each. */
	public void run() {
		List<FailoverCase> selected = Settings.words("scenarios", "").stream().map(FailoverCase::named).toList();
		this.report.circumstances(Deployment.INSTANCES + " instances of each rival");
		this.report.title("Holds with a second holder / lost locks / longest time without service");
		this.report.header(cells("scenario", RIVALS));
		for (FailoverCase scenario : selected.isEmpty() ? List.of(FailoverCase.values()) : selected) {
			this.report.row(cells(scenario, observe(scenario)));
		}
	}

	private static List<String> observe(FailoverCase scenario) {
		try (Deployment redis = scenario.deploy()) {
			List<FailoverLoad> loads = RIVALS.stream().map((rival) -> new FailoverLoad(rival, redis)).toList();
			loads.forEach(FailoverLoad::start);
			Stage.sleep(Duration.ofSeconds(3));
			scenario.inject(redis, () -> loads.forEach(FailoverLoad::killLastInstance));
			Stage.sleep(Duration.ofSeconds(4));
			loads.forEach(FailoverLoad::startNoMoreLongHolds);
			Stage.sleep(Duration.ofSeconds(10));
			loads.forEach(FailoverLoad::stop);
			List<CompletableFuture<String>> cells = loads.stream()
				.map((load) -> CompletableFuture.supplyAsync(load::finish, (task) -> new Thread(task).start()))
				.toList();
			return cells.stream().map(CompletableFuture::join).toList();
		}
	}

	private static String[] cells(Object first, List<?> others) {
		return Stream.concat(Stream.of(first), others.stream()).map(String::valueOf).toArray(String[]::new);
	}

}
