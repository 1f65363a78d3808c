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
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import dev.distributedlock.benchmarks.harness.Contention;
import dev.distributedlock.benchmarks.harness.DelayProxy.Traffic;
import dev.distributedlock.benchmarks.harness.Failures;
import dev.distributedlock.benchmarks.harness.Figures;
import dev.distributedlock.benchmarks.harness.ProxyProcess;
import dev.distributedlock.benchmarks.harness.Rival;
import dev.distributedlock.benchmarks.harness.Rival.Client;
import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.benchmarks.harness.Statistics;
import dev.distributedlock.benchmarks.harness.Tally;
import dev.distributedlock.benchmarks.scenario.Row.Column;
import dev.distributedlock.benchmarks.store.StoreUnderTest;
import org.jspecify.annotations.Nullable;

/**
 * Instances that compete for one key, with this library and with the peers of a store.
 * Each instance has its own client and a single thread, so every hand-over goes through
 * the store. For comparison, the same instances can also have many threads, and lock a
 * key each, one of many keys, or a new key in each call.
 */
final class HotKey {

	/** How long the lock is held. */
	private static final Duration WORK = Duration.ofMillis(1);

	/** The same for {@link Row#UNDER_LOAD}. */
	private static final Duration REQUEST_WORK = Duration.ofMillis(5);

	private static final int POPULAR_KEYS = 1_000;

	/** The default of this library. */
	private static final Duration WAIT_TIME = Duration.ofSeconds(5);

	/** Lets all threads start together. */
	private static final Duration HEAD_START = Duration.ofMillis(20);

	private static final String RATE = "rate";

	private static final String BYTES = "bytes";

	private static final String ROUND_TRIP = "round trip";

	private static final String FAILED = "failed";

	private static final String MAX_WAIT = "longest wait";

	private static final String SERVED = "served ";

	private final StoreUnderTest store;

	private final AtomicLong keys = new AtomicLong();

	private final Failures failures = new Failures(WAIT_TIME);

	private final Map<Rival, Application> applications = new LinkedHashMap<>();

	/**
	 * Prepares the rivals, without any instance.
	 * @param store the store, which closes the instances
	 * @param roundTrip the time to add to each round trip; zero for no proxy
	 */
	HotKey(StoreUnderTest store, Duration roundTrip) {
		this.store = store;
		List<String> names = new ArrayList<>(List.of(StoreUnderTest.OURS));
		names.addAll(store.peers());
		for (String name : names) {
			// One proxy per rival, so that the background traffic of other rivals is not
			// counted.
			ProxyProcess proxy = roundTrip.isZero() ? null : store.closing(new ProxyProcess(store.url(), roundTrip));
			List<Lock> instances = new ArrayList<>();
			this.applications.put(new Rival(name, Client.NONE, (key) -> instances.get(0).acquire(key)),
					new Application("order-" + names.indexOf(name), instances, proxy));
		}
	}

	/**
	 * Adds instances until each rival has the given number. Instances are not opened in
	 * advance, because an idle one may still receive notifications.
	 */
	void growTo(int instances) throws Exception {
		for (Rival rival : rivals()) {
			Application application = application(rival);
			String url = (application.proxy() != null) ? application.proxy().url() : this.store.url();
			while (application.instances().size() < instances) {
				Lock lock = this.failures.of(this.store.instance(rival.name(), url, WAIT_TIME));
				// Opens the connections.
				lock.acquire("first").release();
				application.instances().add(lock);
			}
		}
	}

	/**
	 * Lets the rivals take turns.
	 * @param scenario {@link Row#HOT_KEY}, {@link Row#DISTINCT_KEYS} or one of
	 * {@link Row#UNDER_LOAD}
	 * @param rounds how many turns each has
	 * @param slice the length of a turn
	 * @return the result of each rival, this library first
	 * @throws InterruptedException if interrupted
	 * @throws IllegalStateException if two instances held the lock at the same time
	 */
	List<Row> measure(String scenario, int rounds, Duration slice) throws InterruptedException {
		Rival ours = rivals().get(0);
		int instances = application(ours).instances().size();
		int threads = instances * switch (scenario) {
			case Row.MANY_CALLERS -> 200;
			case Row.ONE_KEY -> 16;
			case Row.POPULAR_KEYS -> 32;
			default -> 1;
		};
		try (Contention contention = new Contention(threads, Row.UNDER_LOAD.contains(scenario) ? REQUEST_WORK : WORK)) {
			Figures figures = Figures.take(rivals(), rounds, (rival) -> turn(scenario, rival, contention, slice));
			return rivals().stream()
				.map((rival) -> row(scenario, figures, rival, ours, instances).with(Column.TURN_MS,
						(double) slice.toMillis()))
				.toList();
		}
	}

	private Map<String, Double> turn(String scenario, Rival rival, Contention contention, Duration slice)
			throws InterruptedException {
		Application application = application(rival);
		this.failures.reset();
		Traffic before = application.traffic();
		long start = System.nanoTime() + HEAD_START.toNanos();
		long end = start + slice.toNanos();
		Lock newKeys = (key) -> rival.lock().acquire("new-" + this.keys.incrementAndGet());
		Tally tally = switch (scenario) {
			case Row.POPULAR_KEYS -> contention.runOnPopularKeys(rival, application.instances(), application.key(),
					POPULAR_KEYS, start, end);
			case Row.HOT_KEY, Row.ONE_KEY, Row.CONTENDED ->
				contention.run(rival, application.instances(), application.key(), start, end);
			case Row.DISTINCT_KEYS ->
				contention.runOnDistinctKeys(rival, application.instances(), application.key(), start, end);
			default -> contention.runOnDistinctKeys(rival, List.of(newKeys), application.key(), start, end);
		};
		Traffic traffic = application.traffic().since(before);
		if (tally.overlaps() > 0) {
			throw new IllegalStateException("'" + rival + "' had two holders " + tally.overlaps() + " times");
		}
		Map<String, Double> figures = new HashMap<>();
		figures.put(RATE, tally.acquisitions() * 1e9 / slice.toNanos());
		figures.put(BYTES, (application.proxy() != null) ? (double) traffic.bytes() / tally.finished() : Double.NaN);
		figures.put(ROUND_TRIP, traffic.roundTripMicros());
		figures.put(FAILED, (double) this.failures.reset());
		figures.put(MAX_WAIT, Tally.percentileMicros(tally.waits(), 1) / 1000);
		for (int i = 0; i < tally.served().length; i++) {
			figures.merge(SERVED + (i % application.instances().size()), (double) tally.served()[i], Double::sum);
		}
		TimeUnit.NANOSECONDS.sleep(this.store.pauseAfter(rival.name()).toNanos());
		return figures;
	}

	private static Row row(String scenario, Figures figures, Rival rival, Rival ours, int instances) {
		double[] served = new double[instances];
		Arrays.setAll(served, (instance) -> figures.sum(SERVED + instance, rival));
		DoubleSummaryStatistics sections = Arrays.stream(served).summaryStatistics();
		return Row.of(scenario, rival.name(), figures.ratios(RATE, ours, rival))
			.with(Column.INSTANCES, instances)
			.with(Column.SECTIONS_PER_S, Statistics.median(figures.of(RATE, rival)))
			.with(Column.BYTES_PER_SECTION, Statistics.median(figures.of(BYTES, rival)))
			.with(Column.FAILED_CALLS, figures.sum(FAILED, rival))
			.with(Column.LEAST_SERVED, sections.getMin() / sections.getAverage())
			.with(Column.MAX_WAIT_MS, Arrays.stream(figures.of(MAX_WAIT, rival)).max().orElseThrow())
			.with(Column.ACTUAL_RTT_US, Statistics.median(figures.of(ROUND_TRIP, rival)));
	}

	private List<Rival> rivals() {
		return List.copyOf(this.applications.keySet());
	}

	private Application application(Rival rival) {
		return Objects.requireNonNull(this.applications.get(rival));
	}

	private record Application(String key, List<Lock> instances, @Nullable ProxyProcess proxy) {

		Traffic traffic() {
			return (this.proxy != null) ? this.proxy.traffic() : new Traffic(0, 0, 0);
		}

	}

}
