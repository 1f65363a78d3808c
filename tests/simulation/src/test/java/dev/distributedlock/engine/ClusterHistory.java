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
import java.util.Random;

import dev.distributedlock.LockKey;

/**
 * A history of a whole cluster in virtual time, on one thread. It depends only on its
 * seed.
 */
final class ClusterHistory {

	/*-
	 * Nine seconds of chaos and twelve of calm, both under load, then time to settle.
	 * Faults during the chaos: commands, responses and messages that are lost, late or
	 * duplicated; processes that are paused, or die and restart; a store that loses its
	 * data, ends the grants of an instance, or has a clock that jumps; and, if requested,
	 * Errors wherever the engine allocates memory.
	 */

	private static final long MS = VirtualTime.MS;

	private static final long CHAOS = 9_000 * MS;

	private static final long LOAD = 21_000 * MS;

	private static final long REST = 90_000 * MS;

	private final VirtualTime time;

	private final SimulatedStore store;

	private final HistoryChecks checks;

	private final List<SimulatedNode> nodes = new ArrayList<>();

	private final List<LockKey> keys = new ArrayList<>();

	private boolean chaos = true;

	private long steps;

	private ClusterHistory(long seed, boolean errors) {
		this.time = new VirtualTime(seed);
		this.store = new SimulatedStore(this.time, /* log= */ seed % 2 != 0);
		this.checks = new HistoryChecks(this.time, this.store, errors);
		Random random = this.time.random;
		for (int i = 0; i <= random.nextInt(2); i++) {
			this.keys.add(LockKey.of("k", i));
		}
		for (int i = 0; i < 2 + random.nextInt(2); i++) {
			this.nodes.add(new SimulatedNode(this.time, this.store, this.checks, i, Workload.busy(this.keys, errors)));
		}
	}

	/**
	 * Runs a history.
	 * @param errors whether Errors are planted
	 * @return the violations and statistics
	 */
	static Verdict run(long seed, boolean errors) {
		ClusterHistory history = new ClusterHistory(seed, errors);
		if (errors) {
			Faults.begin(~seed);
		}
		try {
			history.run();
		}
		finally {
			Faults.end();
		}
		return new Verdict(history.checks.violations(), history.checks.sections(), history.planted);
	}

	private int planted;

	private void run() {
		Random random = this.time.random;
		long start = this.time.now();
		this.nodes.forEach((node) -> this.time.after(node, random.nextInt(20) * MS, node::work));
		this.time.after(500 * MS, this::disturb);
		this.time.after(250 * MS, this::inspect);
		runUntil(start + CHAOS);
		this.chaos = false;
		this.nodes.forEach((node) -> node.lossy(0));
		this.checks.calm();
		runUntil(start + LOAD);
		this.checks.endLoad();
		this.planted = Faults.end();
		runUntil(start + REST);
		if (this.checks.violations().isEmpty()) {
			this.checks.end(this.nodes);
		}
	}

	private void runUntil(long end) {
		boolean goesOn = true;
		while (goesOn && this.checks.violations().isEmpty()) {
			try {
				goesOn = this.time.step(end);
			}
			catch (Faults.Planted ex) {
				// A single call has died.
			}
			this.checks.step(this.steps++);
		}
	}

	private void inspect() {
		this.time.after(250 * MS, this::inspect);
		this.keys.forEach(this.checks::changed);
		this.checks.inspect(this.nodes);
	}

	private void disturb() {
		if (!this.chaos) {
			return;
		}
		Random random = this.time.random;
		this.time.after((100 + random.nextInt(1500)) * MS, this::disturb);
		SimulatedNode node = this.nodes.get(random.nextInt(this.nodes.size()));
		switch (random.nextInt(9)) {
			case 0, 1 -> node.pause((10 + random.nextInt(3000)) * MS);
			case 2 -> {
				this.checks.died(node);
				node.crash();
			}
			case 3 -> this.store.clear();
			case 4 -> this.store.endSession(node.instance());
			case 5 -> this.store.jump(random.nextInt(3000) * MS);
			default -> node.lossy((node.lossy() > 0) ? 0 : random.nextDouble() * 0.3);
		}
	}

	/**
	 * The result of a history.
	 *
	 * @param violations the violated rules
	 * @param sections the number of sections
	 * @param planted the number of planted Errors
	 */
	record Verdict(List<String> violations, int sections, int planted) {
	}

}
