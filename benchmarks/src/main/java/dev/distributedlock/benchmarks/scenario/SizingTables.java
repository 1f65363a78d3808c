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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockRequest;
import dev.distributedlock.benchmarks.harness.Report;
import dev.distributedlock.benchmarks.harness.Settings;
import dev.distributedlock.benchmarks.scenario.Fleet.Cost;
import dev.distributedlock.benchmarks.store.StoreUnderTest;
import dev.distributedlock.leader.LeaderElection;
import org.awaitility.Awaitility;

/**
 * Prints the tables of {@code docs/production/sizing.md}: what an instance, a candidate
 * of an election and a holder of a permit cost on each store.
 */
public final class SizingTables {

	/** Tomcat's default number of threads. */
	private static final int WEB_THREADS = 200;

	private static final int PERMITS = 1000;

	private final List<String> stores = Settings.words("stores",
			"redis,postgresql,mysql,mariadb,etcd,zookeeper,consul,mongodb,kubernetes");

	private final Duration commitDelay = Settings.duration("commit", "5ms");

	/** Long enough for several replacements of a JDBC connection. */
	private final Duration idle = Settings.duration("idle", "60s");

	private final List<Integer> candidates = Settings.numbers("candidates", "10,100");

	private final Duration window = Settings.duration("window", "20s");

	private final int instances = Settings.number("instances", 20);

	private final List<Integer> callers = Settings.numbers("callers", "20,100,300,900");

	private final Duration work = Settings.duration("work", "1s");

	private final Duration slice = Settings.duration("slice", "8s");

	private final Table instanceTable = new Table("One instance", "store", "idle connections", "logins per minute",
			"idle bytes per second", "peak connections");

	private final Table electionTable = new Table(
			"One candidate of an idle election with " + Table.join(this.candidates) + " candidates", "store",
			"connections", "KB per second", "requests per second", "takeover, in seconds");

	private final Table holderTable = new Table(
			Table.join(this.callers) + " callers with permits of one key, on " + this.instances + " instances", "store",
			"KB per call", "requests per call", "failed calls", "most holders");

	private final Report report;

	public SizingTables(Report report) {
		this.report = report;
	}

	public void run() throws Exception {
		try {
			for (String name : this.stores) {
				this.report.circumstances(name);
				try (StoreUnderTest store = StoreUnderTest.start(name, this.commitDelay)) {
					measure(name, store);
				}
			}
		}
		finally {
			// The failure of one store does not lose the results of the others.
			List.of(this.instanceTable, this.electionTable, this.holderTable)
				.forEach((table) -> table.print(this.report));
		}
	}

	private void measure(String name, StoreUnderTest store) throws InterruptedException {
		if (!this.idle.isZero()) {
			try (Fleet fleet = new Fleet(store, 1)) {
				measureInstance(name, fleet);
			}
		}
		for (int size : this.candidates) {
			try (Fleet fleet = new Fleet(store, size)) {
				measureElection(name, fleet);
			}
		}
		if (!this.callers.isEmpty()) {
			try (Fleet fleet = new Fleet(store, this.instances)) {
				// Opens connections and loads scripts, which later calls do not pay for.
				new FleetLoad(fleet, Duration.ZERO).run(this.instances, SizingTables::ownKey, Duration.ZERO);
				for (int count : this.callers) {
					measureHolders(name, fleet, count);
				}
			}
		}
	}

	private void measureInstance(String name, Fleet fleet) throws InterruptedException {
		fleet.registries().get(0).acquire(ownKey(0)).close();
		Cost cost = measureIdle(fleet, this.idle);
		long open = fleet.connections().open();
		new FleetLoad(fleet, Duration.ZERO).run(WEB_THREADS, SizingTables::ownKey, this.slice.dividedBy(2));
		this.instanceTable.add(name, open, round(60 * cost.logins() / cost.seconds(), 0),
				round(cost.bytes() / cost.seconds(), 0), fleet.connections().peak());
	}

	private void measureElection(String name, Fleet fleet) throws InterruptedException {
		int size = fleet.registries().size();
		List<LeaderElection> elections = fleet.registries()
			.stream()
			.map((registry) -> new LeaderElection(registry, "election-" + size))
			.toList();
		try {
			for (LeaderElection election : elections) {
				election.start();
				// As in a deployment, the instances do not join at the same moment.
				TimeUnit.MILLISECONDS.sleep(50);
			}
			awaitLeader(elections);
			Cost cost = measureIdle(fleet, this.window);
			double open = fleet.connections().open();
			LeaderElection leader = awaitLeader(elections);
			long start = System.nanoTime();
			leader.close();
			awaitLeader(elections);
			double takeover = (System.nanoTime() - start) / 1e9;
			double candidateSeconds = cost.seconds() * size;
			this.electionTable.add(name, round(open / size, 0), round(cost.bytes() / 1000 / candidateSeconds, 1),
					round(cost.requests() / candidateSeconds, 1), round(takeover, 1));
		}
		finally {
			// The leader is last, so that the leadership does not pass through the fleet.
			elections.stream().filter((election) -> !election.isLeader()).forEach(LeaderElection::close);
			elections.forEach(LeaderElection::close);
		}
	}

	private static LeaderElection awaitLeader(List<LeaderElection> elections) {
		return Awaitility.await("a leader")
			.atMost(Duration.ofMinutes(1))
			.pollInterval(Duration.ofMillis(5))
			.until(() -> elections.stream().filter(LeaderElection::isLeader).toList(), (leaders) -> !leaders.isEmpty())
			.get(0);
	}

	private void measureHolders(String name, Fleet fleet, int count) throws InterruptedException {
		LockRequest request = LockRequest.of("permits", count).permits(PERMITS);
		FleetLoad load = new FleetLoad(fleet, this.work);
		Cost cost = fleet.measure(() -> load.run(count, (caller) -> request, this.slice));
		double kilobytes = cost.bytes() / 1000 / load.calls();
		// Rounded up, so that a single failure is visible.
		String failed = round(Math.ceil(100.0 * load.failures() / load.calls()), 0) + "%";
		this.holderTable.add(name, round(kilobytes, (kilobytes < 10) ? 1 : 0), round(cost.requests() / load.calls(), 1),
				failed, load.peakHolders());
	}

	/** Measures for the given time, after the preceding activity has settled. */
	private Cost measureIdle(Fleet fleet, Duration length) throws InterruptedException {
		TimeUnit.NANOSECONDS.sleep(this.window.toNanos() / 4);
		return fleet.measure(() -> TimeUnit.NANOSECONDS.sleep(length.toNanos()));
	}

	private static LockRequest ownKey(int caller) {
		return LockRequest.of("orders", caller);
	}

	private static String round(double value, int decimals) {
		return String.format(Locale.ROOT, "%." + decimals + "f", value);
	}

	/** A table with one row for each store, whose cells have one figure for each size. */
	private static final class Table {

		private final Map<String, List<List<Object>>> results = new LinkedHashMap<>();

		private final String title;

		private final String[] header;

		Table(String title, String... header) {
			this.title = title;
			this.header = header;
		}

		static String join(List<?> figures) {
			return figures.stream().map(String::valueOf).collect(Collectors.joining(" / "));
		}

		void add(String store, Object... figures) {
			this.results.computeIfAbsent(store, (name) -> new ArrayList<>()).add(List.of(figures));
		}

		void print(Report report) {
			if (this.results.isEmpty()) {
				return;
			}
			report.title(this.title);
			report.header(this.header);
			this.results.forEach((store, sizes) -> {
				Stream<String> cells = IntStream.range(0, this.header.length - 1)
					.mapToObj((column) -> join(sizes.stream().map((figures) -> figures.get(column)).toList()));
				report.row(Stream.concat(Stream.of(store), cells).toArray(String[]::new));
			});
		}

	}

}
