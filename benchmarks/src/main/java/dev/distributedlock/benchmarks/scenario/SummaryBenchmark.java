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

import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.distributedlock.benchmarks.harness.Contention;
import dev.distributedlock.benchmarks.harness.Figures;
import dev.distributedlock.benchmarks.harness.Pairs;
import dev.distributedlock.benchmarks.harness.Report;
import dev.distributedlock.benchmarks.harness.Rival;
import dev.distributedlock.benchmarks.harness.Rival.Client;
import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.benchmarks.harness.Settings;
import dev.distributedlock.benchmarks.harness.Tally;
import dev.distributedlock.benchmarks.rival.Rivals;
import dev.distributedlock.benchmarks.store.RedisMeter;
import dev.distributedlock.benchmarks.store.RedisUnderTest;
import dev.distributedlock.testsupport.RespClient;

/**
 * Prints the tables of the performance guide: this library compared with others, and with
 * the minimum cost of each step.
 */
public final class SummaryBenchmark {

	private static final String PINGS = "PINGs-small";

	private static final String LOCAL = "ReentrantLock";

	/** The rivals that do not need polling to hand a lock over to another instance. */
	private static final String HANDED_OVER = "ours,ours-lettuce,RLock,SI-pubsub";

	private static final String RIVALS = HANDED_OVER + ",ShedLock,lock4j,Lettuce," + PINGS + "," + LOCAL;

	private static final Map<String, String> TITLES = new LinkedHashMap<>();

	static {
		TITLES.put("ours", "this library, Redisson");
		TITLES.put("ours-lettuce", "this library, Lettuce");
		TITLES.put("RLock", "Redisson `RLock`");
		TITLES.put("SI-pubsub", "Spring Integration");
		TITLES.put("ShedLock", "ShedLock");
		TITLES.put("lock4j", "lock4j");
		TITLES.put("Lettuce", "bare `SET NX PX`");
	}

	/** What every hand-over to another instance needs. */
	private static final Rival MESSAGE = new Rival("message", Client.NONE, (key) -> () -> {
	});

	private static final String RATE = "per second";

	private static final String WAIT_P99 = "wait p99";

	private static final String OVERLAPS = "overlaps";

	private static final String HAND_OVER = "hand-over";

	private static final int THREADS = 16;

	private static final int THREADS_WITH_OWN_KEYS = 64;

	private static final int WARM_UP = 10;

	/**
	 * The pairs of each round before JIT warm-up. After five rounds, a method that runs
	 * once for each lock has been compiled only once.
	 */
	private static final int YOUNG_PAIRS = 400;

	/** Until the next holder waits for the lock. */
	private static final long WAIT_MILLIS = 20;

	private final int rounds = Settings.number("rounds", 5);

	private final int pairs = Settings.number("pairs", 2000);

	private final int handOvers = Settings.number("hand-overs", 50);

	private final Duration slice = Settings.duration("slice", "500ms");

	private final Report report;

	public SummaryBenchmark(Report report) {
		this.report = report;
	}

	public void run() throws InterruptedException {
		boolean exclusive;
		try (RedisUnderTest redis = RedisUnderTest.open();
				RedisMeter meter = new RedisMeter(redis);
				Rivals rivals = Rivals.open(redis.url(), RIVALS)) {
			this.report.circumstances(redis.describe());
			// Measured first, before JIT warm-up.
			Figures young = free(without(rivals, LOCAL), YOUNG_PAIRS, 1);
			Figures parallel = new ParallelBenchmark(this.report).measure(
					TITLES.keySet().stream().map((name) -> find(rivals, name)).toList(), THREADS_WITH_OWN_KEYS, WARM_UP,
					this.rounds, meter);
			Figures free = free(without(rivals, LOCAL), this.pairs, Settings.number("warmup", WARM_UP));
			Figures busy = busy(without(rivals, PINGS));
			Figures far = far(redis, rivals);
			compareFree(rivals, young, free, parallel);
			compareBusy(rivals, busy, far);
			this.report.title("Beside the least that each step can cost");
			this.report.header("", "this library", "the least", "ratio");
			limit("uncontended lock: acquire and release, µs", free, "p50", find(rivals, "ours"), find(rivals, PINGS),
					"two PINGs");
			limit(THREADS + " threads, one key: locks a second", busy, RATE, find(rivals, "ours"), find(rivals, LOCAL),
					"fair `ReentrantLock` of one JVM");
			limit("hand-over to another instance, µs", far, HAND_OVER, find(rivals, "ours"), MESSAGE,
					"one message, `RPUSH` to `BLPOP`");
			this.report.circumstances("at the end");
			exclusive = without(rivals, PINGS).stream().allMatch((rival) -> busy.sum(OVERLAPS, rival) == 0);
		}
		if (!exclusive) {
			throw new IllegalStateException("A lock had two holders");
		}
	}

	private Figures free(List<Rival> rivals, int pairs, int warmUp) throws InterruptedException {
		Pairs measured = new Pairs(pairs);
		measured.measure(rivals, warmUp);
		return measured.measure(rivals, this.rounds);
	}

	private Figures busy(List<Rival> rivals) throws InterruptedException {
		try (Contention contention = new Contention(THREADS, Duration.ZERO)) {
			Figures.Turn turn = (rival) -> {
				long start = System.nanoTime();
				Tally tally = contention.run(rival, "order", start, start + this.slice.toNanos());
				return Map.of(RATE, tally.acquisitions() * 1e9 / this.slice.toNanos(), WAIT_P99,
						Tally.percentileMicros(tally.waits(), 0.99), OVERLAPS, (double) tally.overlaps());
			};
			Figures.warmUp(rivals, WARM_UP, turn);
			return Figures.take(rivals, this.rounds, turn);
		}
	}

	/** Measures hand-overs between two instances, each with its own connections. */
	private Figures far(RedisUnderTest redis, Rivals here) throws InterruptedException {
		URI uri = URI.create(redis.url());
		try (Rivals there = Rivals.open(redis.url(), HANDED_OVER);
				RespClient one = new RespClient(uri.getHost(), uri.getPort());
				RespClient two = new RespClient(uri.getHost(), uri.getPort());
				Relay relay = new Relay()) {
			one.send("DEL", MESSAGE.name());
			one.send("RPUSH", MESSAGE.name(), "lock");
			Map<Rival, List<Lock>> instances = new LinkedHashMap<>();
			there.all().forEach((rival) -> {
				Rival first = find(here, rival.name());
				instances.put(first, List.of(first.lock(), rival.lock()));
			});
			instances.put(MESSAGE, List.of(element(one), element(two)));
			Figures.Turn turn = (rival) -> Map.of(HAND_OVER, Tally.percentileMicros(
					relay.run(instances.getOrDefault(rival, List.of()), HAND_OVER, this.handOvers, WAIT_MILLIS), 0.5));
			Figures.take(List.copyOf(instances.keySet()), 1, turn);
			return Figures.take(List.copyOf(instances.keySet()), this.rounds, turn);
		}
	}

	/** Returns a lock that is the only element of a list, without lease and owner. */
	private static Lock element(RespClient client) {
		return (key) -> {
			client.send("BLPOP", MESSAGE.name(), "0");
			return () -> client.send("RPUSH", MESSAGE.name(), "lock");
		};
	}

	private void compareFree(Rivals rivals, Figures young, Figures warm, Figures parallel) {
		Rival base = find(rivals, "RLock");
		this.report.title("Uncontended locks, relative to Redisson's `RLock` (smallest / **median** / largest of "
				+ this.rounds + " rounds)");
		this.report.header("", "time before JIT warm-up", "time after it",
				THREADS_WITH_OWN_KEYS + " threads, own keys: rate");
		TITLES.forEach((name, title) -> {
			Rival rival = find(rivals, name);
			this.report.row(title, young.ratio("p50", rival, base), warm.ratio("p50", rival, base),
					parallel.ratio(ParallelBenchmark.RATE, rival, base));
		});
	}

	private void compareBusy(Rivals rivals, Figures busy, Figures far) {
		Rival base = find(rivals, "RLock");
		this.report.title("One busy lock, to Redisson's `RLock`");
		this.report.header("", THREADS + " threads: rate", "p99 of their waits", "hand-over to another instance: time");
		TITLES.forEach((name, title) -> {
			Rival rival = find(rivals, name);
			this.report.row(title, busy.ratio(RATE, rival, base), busy.medianRatio(WAIT_P99, rival, base),
					HANDED_OVER.contains(name) ? far.ratio(HAND_OVER, rival, base) : "-");
		});
	}

	private void limit(String what, Figures figures, String name, Rival ours, Rival least, String title) {
		this.report.row(what, figures.median(name, ours), title + ": " + figures.median(name, least),
				figures.medianRatio(name, ours, least));
	}

	private static List<Rival> without(Rivals rivals, String name) {
		return rivals.all().stream().filter((rival) -> !rival.name().equals(name)).toList();
	}

	private static Rival find(Rivals rivals, String name) {
		return Objects.requireNonNull(rivals.find(name), () -> "'" + name + "' does not take part");
	}

}
