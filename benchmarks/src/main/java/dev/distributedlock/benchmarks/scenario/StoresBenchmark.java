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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

import dev.distributedlock.benchmarks.harness.Contention;
import dev.distributedlock.benchmarks.harness.Figures;
import dev.distributedlock.benchmarks.harness.Pairs;
import dev.distributedlock.benchmarks.harness.Report;
import dev.distributedlock.benchmarks.harness.Rival;
import dev.distributedlock.benchmarks.harness.Rival.Client;
import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.benchmarks.harness.Section;
import dev.distributedlock.benchmarks.harness.Settings;
import dev.distributedlock.benchmarks.harness.Statistics;
import dev.distributedlock.benchmarks.harness.Tally;
import dev.distributedlock.benchmarks.store.StoreUnderTest;
import org.jspecify.annotations.Nullable;

/**
 * Compares the stores other than Redis with other locks on the same server: uncontended
 * locks, threads of one JVM that compete for one key, hand-overs to another instance.
 */
public final class StoresBenchmark {

	private static final String RATE = "per second";

	private static final String OVERLAPS = "overlaps";

	private static final String HAND_OVER = "hand-over";

	private static final int WARM_UP = 10;

	/** Polls of rivals are up to 100 ms apart. */
	private static final long WAIT_MILLIS = 100;

	/** Until a member has joined a consumer group. */
	private static final long ELECTION_WAIT_MILLIS = 8_000;

	private static final int STARTS = 3;

	private final int rounds = Settings.number("rounds", 5);

	private final int pairs = Settings.number("pairs", 400);

	private final int threads = Settings.number("threads", 64);

	private final int handOvers = Settings.number("hand-overs", 10);

	private final int records = Settings.number("records", 19_800);

	private final Duration slice = Settings.duration("slice", "500ms");

	private final Report report;

	public StoresBenchmark(Report report) {
		this.report = report;
	}

	public void run() throws Exception {
		boolean exclusive = true;
		for (String name : Settings.words("stores", StoreUnderTest.NAMES)) {
			try (StoreUnderTest store = StoreUnderTest.start(name)) {
				this.report.circumstances(name);
				exclusive &= run(name, store);
			}
		}
		this.report.circumstances("at the end");
		ContentionTable.exitUnless(exclusive);
	}

	private boolean run(String name, StoreUnderTest store) throws Exception {
		List<Rival> all = new ArrayList<>();
		Map<Rival, List<Lock>> instances = new HashMap<>();
		for (String rival : Settings.words("rivals", String.join(",", store.rivals()))) {
			List<Lock> both = List.of(store.instance(rival), store.instance(rival));
			all.add(new Rival(rival, Client.NONE, both.get(0)));
			instances.put(all.get(all.size() - 1), both);
		}
		String starts = store.isLog() ? starts(new Replay(store)) : "";
		List<Rival> locks = all.stream().filter((rival) -> !store.isElection(rival.name())).toList();
		Figures busy;
		try (Contention contention = new Contention(this.threads, 1, Section.inMemory(), Duration.ZERO)) {
			Figures.warmUp(locks, WARM_UP, (rival) -> compete(rival, contention));
			busy = Figures.take(locks, this.rounds, (rival) -> compete(rival, contention));
		}
		Pairs pairs = new Pairs(this.pairs);
		pairs.measure(locks, Settings.number("warmup", WARM_UP));
		Figures free = pairs.measure(locks, this.rounds);
		Figures far;
		try (Relay relay = new Relay()) {
			Figures.Turn turn = (rival) -> handOver(relay, instances.get(rival), store.isElection(rival.name()));
			Figures.take(locks, 1, turn);
			far = Figures.take(all, this.rounds, turn);
		}
		print(name, all, locks, free, busy, far);
		this.report.line(starts);
		return locks.stream().allMatch((rival) -> busy.sum(OVERLAPS, rival) == 0);
	}

	private String starts(Replay replay) throws Exception {
		double empty = Statistics.median(replay.starts(STARTS));
		replay.write(this.records);
		double full = Statistics.median(replay.starts(STARTS));
		return String.format(Locale.ROOT, "%nA new instance answers after %.0f ms, with %d more records after %.0f ms",
				empty, this.records, full);
	}

	private Map<String, Double> compete(Rival rival, Contention contention) throws InterruptedException {
		long start = System.nanoTime();
		Tally tally = contention.run(rival, "order", start, start + this.slice.toNanos());
		return Map.of(RATE, tally.acquisitions() * 1e9 / this.slice.toNanos(), OVERLAPS, (double) tally.overlaps());
	}

	private Map<String, Double> handOver(Relay relay, @Nullable List<Lock> instances, boolean election)
			throws InterruptedException {
		long[] nanos = relay.run(Objects.requireNonNull(instances), "relay", election ? 1 : this.handOvers,
				election ? ELECTION_WAIT_MILLIS : WAIT_MILLIS);
		return Map.of(HAND_OVER, Tally.percentileMicros(nanos, 0.5));
	}

	private void print(String name, List<Rival> all, List<Rival> locks, Figures free, Figures busy, Figures far) {
		Rival ours = all.get(0);
		this.report.title(name + ", " + this.rounds + " rounds (smallest / **median** / largest over rounds)");
		this.report.header("rival", "uncontended lock: acquire + release p50 µs", "ours to it", "acquire alone p50 µs",
				this.threads + " threads, one key: per second", "ours to it", "hand-over to another instance p50 µs",
				"ours to it");
		for (Rival rival : all) {
			boolean locking = locks.contains(rival);
			this.report.row(rival.name(), locking ? free.median("p50", rival) : "-",
					locking ? free.ratio("p50", ours, rival) : "-", locking ? free.median(Pairs.ACQUIRE, rival) : "-",
					locking ? busy.median(RATE, rival) : "-", locking ? busy.ratio(RATE, ours, rival) : "-",
					far.median(HAND_OVER, rival), far.ratio(HAND_OVER, ours, rival));
		}
	}

}
