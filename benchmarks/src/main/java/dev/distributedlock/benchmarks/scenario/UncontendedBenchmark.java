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

import dev.distributedlock.benchmarks.harness.Figures;
import dev.distributedlock.benchmarks.harness.Pairs;
import dev.distributedlock.benchmarks.harness.Report;
import dev.distributedlock.benchmarks.harness.Rival;
import dev.distributedlock.benchmarks.harness.Settings;
import dev.distributedlock.benchmarks.rival.Rivals;
import dev.distributedlock.benchmarks.store.CommandMonitor;
import dev.distributedlock.benchmarks.store.CommandMonitor.Count;
import dev.distributedlock.benchmarks.store.RedisUnderTest;

/**
 * Measures how long one thread takes to acquire and release an uncontended lock, a
 * different one each time, and which commands that sends.
 */
public final class UncontendedBenchmark {

	private static final String RIVALS = "ours,ours-default,RLock,RLock-small,RLock-lease,RFairLock,RSpinLock,"
			+ "SI-spin,SI-pubsub,ShedLock,lock4j,Lettuce,PINGs,PINGs-small,PINGs-Lettuce";

	private static final int COUNTED = 500;

	private static final int WARM_UP = 2;

	private final int rounds = Settings.number("rounds", 9);

	private final int size = Settings.number("pairs", 4000);

	private final Pairs pairs = new Pairs(this.size);

	private final Report report;

	public UncontendedBenchmark(Report report) {
		this.report = report;
	}

	public void run() throws InterruptedException {
		try (RedisUnderTest redis = RedisUnderTest.open(); Rivals rivals = Rivals.open(redis.url(), RIVALS)) {
			this.report.circumstances(redis.describe());
			this.pairs.measure(rivals.all(), Settings.number("warmup", WARM_UP));
			Figures figures = this.pairs.measure(rivals.all(), this.rounds);
			this.report.title("Uncontended acquire + release, 1 thread, " + this.rounds + " rounds of " + this.size
					+ " pairs each (smallest / **median** / largest over rounds)");
			this.report.header("rival", "client", "p50 to RLock", "p50 to two PINGs on the same client", "p50 µs",
					"p10 µs", "p90 µs", "p99 µs", "commands sent", "executed, with those in scripts");
			for (Rival rival : rivals.all()) {
				Count count = count(redis, rival);
				this.report.row(rival.name(), rival.client().toString(),
						figures.ratio("p50", rival, rivals.find("RLock")),
						figures.ratio("p50", rival, rivals.floor(rival)), figures.spread("p50", rival, 1),
						figures.median("p10", rival), figures.median("p90", rival), figures.median("p99", rival),
						count.names(COUNTED), Report.number(count.executedPer(COUNTED)));
			}
			this.report.circumstances("at the end");
		}
	}

	private Count count(RedisUnderTest redis, Rival rival) throws InterruptedException {
		try (CommandMonitor monitor = new CommandMonitor(redis)) {
			this.pairs.pass(rival, COUNTED);
			return monitor.stop();
		}
	}

}
