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
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import dev.distributedlock.benchmarks.Benchmarks;
import dev.distributedlock.benchmarks.harness.ChildProcess;
import dev.distributedlock.benchmarks.harness.Figures;
import dev.distributedlock.benchmarks.harness.Pairs;
import dev.distributedlock.benchmarks.harness.ProxyProcess;
import dev.distributedlock.benchmarks.harness.Rival;
import dev.distributedlock.benchmarks.harness.Settings;
import dev.distributedlock.benchmarks.harness.Statistics;
import dev.distributedlock.benchmarks.rival.Rivals;
import dev.distributedlock.benchmarks.scenario.Row.Column;
import dev.distributedlock.benchmarks.store.RedissonUnderTest;
import dev.distributedlock.benchmarks.store.StoreUnderTest;

/**
 * Measures one store with one round trip time for {@link ScaleBenchmark}. It has its own
 * process and server, so its result does not depend on what else is measured.
 */
public final class ScaleProcess {

	private static final String END = "end";

	private static final String BASE = "RLock";

	private final List<Integer> instances = Settings.numbers("instances", "2,8,32").stream().sorted().toList();

	private final int rounds = Settings.number("rounds", 3);

	private final int warmUp = Settings.number("warmup", 2);

	private final Duration slice = Settings.duration("slice", "1s");

	/** Longer than the wait time, because otherwise no call could exceed that time. */
	private final Duration longSlice = Settings.duration("long-slice", "6s");

	private final Duration commitDelay = Settings.duration("commit", "3ms");

	private final String name;

	private final Duration roundTrip;

	private ScaleProcess(String name, Duration roundTrip) {
		this.name = name;
		this.roundTrip = roundTrip;
	}

	/** Starts the process and waits for its result. */
	static List<Row> measure(String store, Duration roundTrip) {
		// Like the other servers, the embedded ZooKeeper does not wait for the disk.
		List<String> options = List.of("-Xms1g", "-Xmx2g", ChildProcess.QUICK_COMPILER, "-Dzookeeper.forceSync=no");
		try (ChildProcess child = new ChildProcess(options, Benchmarks.STORE, store, roundTrip.toString())) {
			List<Row> rows = new ArrayList<>();
			for (String line = child.hear(); !line.equals(END); line = child.hear()) {
				rows.add(Row.parse(line));
			}
			return rows;
		}
	}

	/** Measures, and sends the result to the parent; called in the child process. */
	public static void run(String store, String roundTrip) throws Exception {
		ChildProcess.hearParent();
		new ScaleProcess(store, Duration.parse(roundTrip)).run();
		ChildProcess.tellParent(END);
	}

	private void run() throws Exception {
		if (!this.name.equals(ScalePage.CONSUL)) {
			try (StoreUnderTest store = StoreUnderTest.start(this.name, Duration.ZERO)) {
				if (store instanceof RedissonUnderTest && !this.roundTrip.isZero()) {
					uncontended(store.url());
				}
				hotKey(store);
			}
		}
		if (!this.roundTrip.isZero()) {
			try (StoreUnderTest store = StoreUnderTest.start(this.name, this.commitDelay)) {
				underLoad(store);
			}
		}
	}

	private void underLoad(StoreUnderTest store) throws Exception {
		double commit = store.measureCommitMicros();
		if (commit * 1000 < this.commitDelay.toNanos()) {
			throw new IllegalStateException("A commit on " + this.name + " took " + Math.round(commit)
					+ " us, which is less than -Dcommit. Check how often this server version flushes for each commit");
		}
		HotKey callers = new HotKey(store, this.roundTrip);
		for (String scenario : Row.UNDER_LOAD) {
			callers.growTo(switch (scenario) {
				case Row.ONE_KEY, Row.POPULAR_KEYS -> 3;
				case Row.CONTENDED -> 8;
				default -> 1;
			});
			callers.measure(scenario, 1, this.slice.multipliedBy(this.warmUp));
			// Calls that are unfinished at the end do not count, so short turns would be
			// unfair to locks with long queues.
			Duration turn = switch (scenario) {
				case Row.MANY_CALLERS -> this.longSlice;
				case Row.ONE_KEY, Row.POPULAR_KEYS -> this.longSlice.dividedBy(2);
				default -> this.slice;
			};
			callers.measure(scenario, this.rounds, turn).forEach((row) -> send(row.with(Column.COMMIT_US, commit)));
		}
	}

	private void hotKey(StoreUnderTest store) throws Exception {
		HotKey hotKey = new HotKey(store, this.roundTrip);
		for (int count : this.instances) {
			hotKey.growTo(count);
			if (count == this.instances.get(0)) {
				hotKey.measure(Row.HOT_KEY, 1, this.slice.multipliedBy(this.warmUp));
			}
			else {
				// The new instances open the connections that they need for waiting.
				hotKey.measure(Row.HOT_KEY, 1, this.slice.dividedBy(4));
			}
			boolean inTable = count == this.instances.get(this.instances.size() - 1) && !this.roundTrip.isZero();
			hotKey.measure(Row.HOT_KEY, this.rounds, inTable ? this.longSlice : this.slice).forEach(this::send);
			if (this.name.equals(ScalePage.MYSQL)) {
				// The first turn inserts the rows. No call waits, so short turns suffice.
				hotKey.measure(Row.DISTINCT_KEYS, 1, this.slice.dividedBy(4));
				hotKey.measure(Row.DISTINCT_KEYS, this.rounds, this.slice.dividedBy(2)).forEach(this::send);
			}
		}
	}

	private void uncontended(String url) throws InterruptedException {
		try (ProxyProcess proxy = new ProxyProcess(url, this.roundTrip);
				Rivals rivals = Rivals.open(proxy.url(), String.join(",", ScalePage.UNCONTENDED_RIVALS))) {
			Rival base = Objects.requireNonNull(rivals.find(BASE), "'" + BASE + "' does not take part");
			// A pair takes two round trips, so a round takes about half a slice.
			Pairs pairs = new Pairs((int) Math.max(10, Math.min(500, this.slice.dividedBy(this.roundTrip) / 5)));
			pairs.measure(rivals.all(), this.warmUp);
			Figures figures = pairs.measure(rivals.all(), this.rounds);
			for (Rival rival : rivals.all()) {
				send(Row.of(Row.UNCONTENDED, rival.name(), figures.ratios("p50", rival, base))
					.with(Column.INSTANCES, 1)
					.with(Column.TIME_US, Statistics.median(figures.of("p50", rival))));
			}
		}
	}

	private void send(Row row) {
		ChildProcess.tellParent(row.with(Column.STORE, this.name)
			.with(Column.RTT_US, this.roundTrip.toNanos() / 1000.0)
			.with(Column.DATE, LocalDate.now(ZoneOffset.UTC).toString())
			.with(Column.JDK, Runtime.version().feature())
			.with(Column.PROCESSORS, Runtime.getRuntime().availableProcessors())
			.toLine());
	}

}
