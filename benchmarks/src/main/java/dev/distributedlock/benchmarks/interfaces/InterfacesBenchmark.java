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

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.benchmarks.harness.Report;
import dev.distributedlock.benchmarks.harness.Settings;

/**
 * Compares the cost of an uncontended call through each interface with that of its peer,
 * before and after JIT warm-up.
 */
public final class InterfacesBenchmark {

	private static final String COLD = "cold";

	private static final String WARM = "warm";

	/**
	 * The turns into which the calls of a fresh JVM are divided, after its first call.
	 */
	private static final int COLD_TURNS = 8;

	/** Many threads need longer turns, or most of a turn would be ramp-up. */
	private static final int CALLS_PER_THREAD = 100;

	/** Starts high, so that all keys of a run have the same length. */
	private final AtomicLong numbers = new AtomicLong(100_000_000);

	private final Report report;

	public InterfacesBenchmark(Report report) {
		this.report = report;
	}

	public void run() {
		Inputs inputs = Inputs
			.valueOf(choices("inputs", "tuning", List.of("tuning", "holdout")).get(0).toUpperCase(Locale.ROOT));
		List<Workload> selected = selectRows(inputs);
		List<String> phases = choices("phases", "cold,warm", List.of(COLD, WARM));
		try (Servers servers = new Servers()) {
			this.report.circumstances(servers.describe());
			this.report.line("");
			this.report.line("Inputs: " + inputs.name().toLowerCase(Locale.ROOT) + ". Library: "
					+ LockRegistry.class.getProtectionDomain().getCodeSource().getLocation());
			this.report.line(
					"Ratios are ours divided by the peer, as minimum / **median** / maximum of the rounds. Other cells are ours / peer.");
			for (int threads : Settings.numbers("threads", "1,64")) {
				List<Workload> rows = selected.stream().filter((row) -> threads == 1 || row.api().hasKeys()).toList();
				if (phases.contains(COLD)) {
					measureCold(rows, threads, servers.addresses());
				}
				if (phases.contains(WARM)) {
					measureWarm(rows, threads, servers.addresses());
				}
			}
		}
	}

	private static List<Workload> selectRows(Inputs inputs) {
		List<Workload> all = Arrays.stream(Api.values()).flatMap((api) -> inputs.workloads(api).stream()).toList();
		List<String> known = all.stream()
			.flatMap((row) -> List.of(row.api().label(), row.label()).stream())
			.distinct()
			.toList();
		List<String> names = choices("rows", String.join(",", known), known);
		return all.stream().filter((row) -> names.contains(row.api().label()) || names.contains(row.label())).toList();
	}

	private static List<String> choices(String setting, String defaultValues, List<String> known) {
		List<String> words = Settings.words(setting, defaultValues);
		if (words.isEmpty() || !known.containsAll(words)) {
			throw new IllegalArgumentException("-D" + setting + " must be among " + known + " but was " + words);
		}
		return words;
	}

	/** Each round has fresh JVMs, so that no other row or side has warmed up any code. */
	private void measureCold(List<Workload> rows, int threads, Addresses addresses) {
		CostTable table = new CostTable(this.report, "Before JIT warm-up", threads);
		Map<Workload, List<Round>> withoutFirstCall = new LinkedHashMap<>();
		for (Workload row : rows) {
			List<Round> all = new ArrayList<>();
			List<Round> later = new ArrayList<>();
			int calls = Math.max(threads + 1, row.scale(Settings.number("cold-calls", 400)));
			for (int round = 0; round < Settings.number("cold-rounds", 3); round++) {
				try (SidePair pair = new SidePair(row.api().store(), threads, addresses, this.numbers)) {
					pair.select(row);
					startRecording(pair);
					Round first = pair.turns(round, 1);
					Round rest = interleave(pair, round + 1, calls - 1, (threads == 1) ? COLD_TURNS : 1);
					dumpRecording(pair, row, COLD, threads);
					pair.verify();
					all.add(first.plus(rest));
					later.add(rest);
				}
			}
			table.print(row, all);
			withoutFirstCall.put(row, later);
		}
		withoutFirstCall
			.forEach(new CostTable(this.report, "Before JIT warm-up, without the first call", threads)::print);
	}

	private static Round interleave(SidePair pair, int index, int calls, int turns) {
		Round sum = Round.NONE;
		int length = (calls + turns - 1) / turns;
		for (int turn = 0; turn * length < calls; turn++) {
			sum = sum.plus(pair.turns(index + turn, Math.min(length, calls - turn * length)));
		}
		return sum;
	}

	/** The rows of a store share their JVMs, like the methods of an application. */
	private void measureWarm(List<Workload> rows, int threads, Addresses addresses) {
		CostTable table = new CostTable(this.report, "After JIT warm-up", threads);
		for (String store : rows.stream().map((row) -> row.api().store()).distinct().toList()) {
			try (SidePair pair = new SidePair(store, threads, addresses, this.numbers)) {
				for (Workload row : rows) {
					if (row.api().store().equals(store)) {
						table.print(row, warmRounds(pair, row, threads));
					}
				}
			}
		}
	}

	private static List<Round> warmRounds(SidePair pair, Workload row, int threads) {
		int calls = Math.max(threads, row.scale(Settings.number("calls", Math.max(500, CALLS_PER_THREAD * threads))));
		pair.select(row);
		pair.turns(0, row.scale(Settings.number("warmup-calls", 15_000)));
		startRecording(pair);
		List<Round> rounds = new ArrayList<>();
		for (int round = 0; round < Settings.number("rounds", 9); round++) {
			rounds.add(pair.turns(round, calls));
		}
		dumpRecording(pair, row, WARM, threads);
		pair.verify();
		return rounds;
	}

	private static void startRecording(SidePair pair) {
		if (System.getProperty("jfr") != null) {
			pair.startRecording();
		}
	}

	private static void dumpRecording(SidePair pair, Workload row, String phase, int threads) {
		String directory = System.getProperty("jfr");
		if (directory != null) {
			pair.dumpRecording(Path.of(directory, row.label() + "-" + phase + "-" + threads + ".jfr"));
		}
	}

}
