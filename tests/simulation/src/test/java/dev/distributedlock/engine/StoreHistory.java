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
package dev.distributedlock.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import dev.distributedlock.LockKey;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A random history of instances with the real engine and a real store, on
 * {@link SimulatedServers}. It depends only on its seed.
 */
public final class StoreHistory {

	/*-
	 * Each instance has its own distance to the servers. Three histories in four have faults:
	 * those of the network and the servers, and instances that are paused, killed or replaced.
	 * Every second history has an outage of the servers, of all instances, or of both, which
	 * may outlast every lease. Then the load continues without faults, and finally ends.
	 */

	private static final long MS = VirtualTime.MS;

	private static final List<Long> LEASE_MILLIS = List.of(3_000L, 6_000L, 6_000L, 15_000L);

	private static final long MAX_DISTANCE = 100 * MS;

	/** A fault can end a lease for as long as the longest one lasts. */
	private static final long SETTLING = 16_000 * MS;

	private final VirtualTime time;

	private final Random random;

	private final SimulatedServers servers;

	private final HistoryChecks checks;

	private final List<SimulatedNode> nodes = new ArrayList<>();

	private final Workload workload;

	private final SimulatedJob job;

	private final boolean faults;

	private int started;

	private long steps;

	private StoreHistory(long seed, Function<VirtualTime, SimulatedServers> servers, Function<Random, Traffic> kind) {
		// Consecutive seeds would begin with nearly the same numbers.
		this.time = new VirtualTime(new SplittableRandom(seed).nextLong());
		this.random = this.time.random;
		this.servers = servers.apply(this.time);
		this.checks = new HistoryChecks(this.time, this.servers, /* errors= */ false);
		this.faults = !oneIn(4);
		Traffic traffic = kind.apply(this.random);
		List<LockKey> keys = IntStream.range(0, (traffic == Traffic.MIXED) ? 1 + this.random.nextInt(3) : 1)
			.mapToObj((i) -> LockKey.of("k", i))
			.toList();
		int sectionsPerPause = !this.faults ? Integer.MAX_VALUE : (traffic == Traffic.MIXED) ? 100 : 2_000;
		this.workload = new Workload(keys, LEASE_MILLIS, oneIn(3) ? 150 : 40, sectionsPerPause, traffic);
		this.job = new SimulatedJob(this.time, this.servers, this.checks, this.nodes);
	}

	public static Verdict run(long seed, Function<VirtualTime, SimulatedServers> servers) {
		return new StoreHistory(seed, servers, Traffic::any).run();
	}

	public static Verdict run(long seed, Function<VirtualTime, SimulatedServers> servers, Traffic traffic) {
		return new StoreHistory(seed, servers, (random) -> traffic).run();
	}

	/**
	 * Runs histories, or only that of {@code -Dsimulation.seed}, and asserts that they
	 * violate no rule. Reports all failing seeds, because a long run takes minutes.
	 */
	public static List<Verdict> simulate(LongStream seeds, Function<VirtualTime, SimulatedServers> servers) {
		return simulateEach(seeds, (seed) -> run(seed, servers));
	}

	/** Does the same with one kind of traffic. */
	public static List<Verdict> simulate(LongStream seeds, Function<VirtualTime, SimulatedServers> servers,
			Traffic traffic) {
		return simulateEach(seeds, (seed) -> run(seed, servers, traffic));
	}

	private static List<Verdict> simulateEach(LongStream seeds, LongFunction<Verdict> history) {
		Long only = Long.getLong("simulation.seed");
		Map<Long, List<String>> violations = new ConcurrentSkipListMap<>();
		List<Verdict> verdicts = ((only != null) ? LongStream.of(only) : seeds).parallel().mapToObj((seed) -> {
			Verdict verdict = history.apply(seed);
			violations.put(seed, verdict.violations());
			return verdict;
		}).toList();
		violations.values().removeIf(List::isEmpty);
		assertThat(violations).as("violations by seed").isEmpty();
		return verdicts;
	}

	private Verdict run() {
		int size = 2 + this.random.nextInt(4);
		IntStream.range(0, size).forEach((i) -> start());
		this.job.schedule();
		inspect();
		if (this.faults) {
			disturb();
		}
		pass((2_000 + this.random.nextInt(10_000)) * MS);
		if (this.faults && !oneIn(3)) {
			outage(size, this.random.nextInt(40_000) * MS);
		}
		pass(8_000 * MS);
		this.nodes.forEach((node) -> node.lossy(0));
		this.checks.calm(this.faults ? SETTLING : 0);
		pass(SETTLING + 6_000 * MS);
		this.checks.endLoad();
		for (int second = 0; second < 180 && !isAtRest(); second++) {
			pass(1_000 * MS);
		}
		if (this.checks.violations().isEmpty()) {
			this.checks.end(this.nodes);
		}
		return new Verdict(this.checks.violations(), this.checks.sections(), this.checks.excused(), this.job.runs(),
				this.servers.digest());
	}

	private boolean isAtRest() {
		return this.nodes.stream().allMatch(SimulatedNode::isIdle) && this.servers.size() == 0;
	}

	private void start() {
		long distance = oneIn(2) ? 0 : oneIn(3) ? MAX_DISTANCE : this.random.nextLong(MAX_DISTANCE);
		List<Long> leases = LEASE_MILLIS.stream()
			.filter((lease) -> lease * MS >= this.servers.shortestLease(distance))
			.toList();
		SimulatedNode node = new SimulatedNode(this.time, this.servers, this.checks, this.started++,
				this.workload.withLeases(leases));
		node.distance(distance);
		this.nodes.add(node);
		this.time.after(node, this.random.nextInt(20) * MS, node::work);
	}

	private void end(SimulatedNode node) {
		this.nodes.remove(node);
		node.disturb(node.timeout());
		if (oneIn(2)) {
			node.kill();
		}
		else {
			node.shutDown();
		}
	}

	private void outage(int size, long nanos) {
		boolean ofInstances = !oneIn(3);
		if (ofInstances) {
			List.copyOf(this.nodes).forEach(this::end);
		}
		if (!ofInstances || !oneIn(3)) {
			this.servers.stop(nanos);
		}
		pass(nanos);
		while (this.nodes.size() < size) {
			start();
		}
	}

	private void disturb() {
		if (!this.checks.allowsFaults()) {
			return;
		}
		this.time.after((100 + this.random.nextInt(3_000)) * MS, this::disturb);
		if (this.nodes.isEmpty()) {
			return;
		}
		SimulatedNode node = this.nodes.get(this.random.nextInt(this.nodes.size()));
		switch (this.random.nextInt(10)) {
			case 0, 1 -> node.pause((10 + this.random.nextInt(3_000)) * MS);
			case 2 -> {
				end(node);
				start();
			}
			case 3, 4, 5 -> this.servers.disturb();
			default -> node.lossy((node.lossy() > 0) ? 0 : this.random.nextDouble() * 0.3);
		}
	}

	private void inspect() {
		this.time.after(250 * MS, this::inspect);
		this.workload.keys().forEach(this.checks::changed);
		this.checks.inspect(this.nodes);
	}

	/** Lets time pass, but only until the first violation. */
	private void pass(long nanos) {
		long end = this.time.now() + nanos;
		while (this.checks.violations().isEmpty() && this.time.step(end)) {
			this.checks.step(this.steps++);
		}
	}

	private boolean oneIn(int cases) {
		return this.random.nextInt(cases) == 0;
	}

	/**
	 * The result of a history.
	 *
	 * @param violations the violated rules
	 * @param sections the number of sections
	 * @param excused how many of them the store was allowed to lose
	 * @param runs how often the job has run
	 * @param digest a hash of the commands that the servers have executed
	 */
	public record Verdict(List<String> violations, int sections, int excused, int runs, long digest) {

	}

}
