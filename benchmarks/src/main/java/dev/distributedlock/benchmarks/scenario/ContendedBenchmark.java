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
import java.util.Map;

import dev.distributedlock.benchmarks.harness.Contention;
import dev.distributedlock.benchmarks.harness.Figures;
import dev.distributedlock.benchmarks.harness.Report;
import dev.distributedlock.benchmarks.harness.Rival;
import dev.distributedlock.benchmarks.harness.Section;
import dev.distributedlock.benchmarks.harness.Settings;
import dev.distributedlock.benchmarks.harness.Tally;
import dev.distributedlock.benchmarks.rival.Rivals;
import dev.distributedlock.benchmarks.store.CommandMonitor;
import dev.distributedlock.benchmarks.store.CommandMonitor.Count;
import dev.distributedlock.benchmarks.store.RedisMeter;
import dev.distributedlock.benchmarks.store.RedisUnderTest;

/**
 * Threads of one JVM that compete for one key. Rivals take turns of one second, in a
 * rotating order.
 */
public final class ContendedBenchmark {

	private static final String RIVALS = "ours,ours-default,RLock,RFairLock,RSpinLock,SI-spin,SI-pubsub,ShedLock,"
			+ "lock4j,Lettuce,ReentrantLock,none";

	private static final int WARM_UP = 20;

	private final int rounds = Settings.number("rounds", 7);

	private final Duration slice = Settings.duration("slice", "1s");

	private final Duration length = Settings.duration("section", "0");

	private final Report report;

	public ContendedBenchmark(Report report) {
		this.report = report;
	}

	public void run() throws InterruptedException {
		boolean exclusive = true;
		try (RedisUnderTest redis = RedisUnderTest.open();
				RedisMeter meter = new RedisMeter(redis);
				Rivals rivals = Rivals.open(redis.url(), RIVALS)) {
			this.report.circumstances(redis.describe());
			for (int threads : Settings.numbers("threads", "16,64")) {
				try (Contention contention = new Contention(threads, 1, Section.inMemory(), this.length)) {
					ContentionTable table = new ContentionTable(rivals, this.length);
					exclusive &= run(rivals, table, threads, (rival) -> turn(rival, contention, meter),
							(rival) -> counted(rival, contention, redis));
				}
			}
			this.report.circumstances("at the end");
		}
		ContentionTable.exitUnless(exclusive);
	}

	private boolean run(Rivals rivals, ContentionTable table, int threads, Figures.Turn turn, Figures.Turn counted)
			throws InterruptedException {
		Figures.warmUp(rivals.all(), WARM_UP, turn);
		Figures counts = Figures.take(rivals.all(), 1, counted);
		Figures figures = Figures.take(rivals.all(), this.rounds, turn);
		this.report.title("One key, 1 JVM with " + threads + " threads, section " + this.length.toNanos() / 1000
				+ " µs, " + this.rounds + " rounds (smallest / **median** / largest over rounds)");
		return table.print(this.report, figures, counts);
	}

	private Map<String, Double> turn(Rival rival, Contention contention, RedisMeter meter) throws InterruptedException {
		RedisMeter.Reading before = meter.read();
		Tally tally = compete(rival, contention);
		return ContentionTable.figures(tally, this.slice, meter.read().since(before));
	}

	private Map<String, Double> counted(Rival rival, Contention contention, RedisUnderTest redis)
			throws InterruptedException {
		try (CommandMonitor monitor = new CommandMonitor(redis)) {
			Tally tally = compete(rival, contention);
			Count commands = monitor.stop();
			return ContentionTable.counts(tally, commands);
		}
	}

	private Tally compete(Rival rival, Contention contention) throws InterruptedException {
		long start = System.nanoTime();
		return contention.run(rival, "order", start, start + this.slice.toNanos());
	}

}
