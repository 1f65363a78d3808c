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
package dev.distributedlock.benchmarks.interfaces;

import java.util.List;
import java.util.function.ToDoubleFunction;

import dev.distributedlock.benchmarks.harness.Report;
import dev.distributedlock.benchmarks.harness.Statistics;

/**
 * Prints the rounds of each row as ratios and absolute values.
 */
final class CostTable {

	private final Report report;

	private final boolean rates;

	/**
	 * Prints the head of a table.
	 * @param report the output
	 * @param title what is measured
	 * @param threads the calling threads; with several, a rate replaces the elapsed time
	 */
	CostTable(Report report, String title, int threads) {
		this.report = report;
		this.rates = threads > 1;
		report.title(title + ", " + threads + (this.rates ? " threads" : " thread"));
		report.header("row", "peer", "calls", "CPU ratio", "CPU µs", this.rates ? "rate ratio" : "elapsed ratio",
				this.rates ? "per second" : "elapsed µs", "allocation ratio", "KB", "process CPU µs", "ended threads");
	}

	void print(Workload workload, List<Round> rounds) {
		double units = workload.units();
		ToDoubleFunction<Cost> cpu = (cost) -> cost.cpuNanos() / 1e3 / units / cost.calls();
		ToDoubleFunction<Cost> elapsed = (cost) -> cost.elapsedNanos() / 1e3 / units / cost.calls();
		ToDoubleFunction<Cost> speed = this.rates ? (cost) -> 1e6 / elapsed.applyAsDouble(cost) : elapsed;
		ToDoubleFunction<Cost> memory = (cost) -> cost.bytes() / 1e3 / units / cost.calls();
		// The clock of the process ticks too slowly for a single round.
		Round total = rounds.stream().reduce(Round.NONE, Round::plus);
		this.report.row(workload.label() + ((units > 1) ? ", per element" : ""), workload.api().peer(),
				rounds.size() + " × " + rounds.get(0).ours().calls(), ratios(rounds, cpu), medians(rounds, cpu),
				ratios(rounds, speed), medians(rounds, speed), ratios(rounds, memory), medians(rounds, memory),
				medians(List.of(total), (cost) -> cost.processNanos() / 1e3 / units / cost.calls()),
				total.ours().endedThreads() + " / " + total.peer().endedThreads());
	}

	private static String ratios(List<Round> rounds, ToDoubleFunction<Cost> figure) {
		return Statistics.spread(rounds.stream()
			.mapToDouble((round) -> figure.applyAsDouble(round.ours()) / figure.applyAsDouble(round.peer()))
			.toArray(), 2);
	}

	private static String medians(List<Round> rounds, ToDoubleFunction<Cost> figure) {
		return Report.number(Statistics.median(rounds.stream().map(Round::ours).mapToDouble(figure).toArray())) + " / "
				+ Report.number(Statistics.median(rounds.stream().map(Round::peer).mapToDouble(figure).toArray()));
	}

}
