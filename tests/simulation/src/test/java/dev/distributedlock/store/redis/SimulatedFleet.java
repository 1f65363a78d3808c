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
package dev.distributedlock.store.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.engine.HistoryChecks;
import dev.distributedlock.engine.SimulatedNode;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.engine.Workload;

/**
 * Instances with the real engine, Redis store and scripts, on one thread and in virtual
 * time. What happens depends only on the seed.
 */
final class SimulatedFleet {

	private static final long MS = VirtualTime.MS;

	final List<LockKey> keys = new ArrayList<>();

	final VirtualTime time;

	final SimulatedRedis redis;

	final HistoryChecks checks;

	private int started;

	private long steps;

	SimulatedFleet(long seed, Topology topology) {
		// Consecutive seeds would begin with nearly the same numbers.
		this.time = new VirtualTime(new SplittableRandom(seed).nextLong());
		this.redis = new SimulatedRedis(this.time, topology);
		this.checks = this.redis.checks;
	}

	List<SimulatedClient> instances() {
		return List.copyOf(this.redis.clients.values());
	}

	List<SimulatedNode> nodes() {
		return instances().stream().map((instance) -> instance.node).toList();
	}

	/** Starts an instance, which has no callers until its node is put to work. */
	SimulatedClient start() {
		Workload workload = new Workload(this.keys, List.of(2_000L, 6_000L, 6_000L, 30_000L), 300, 400);
		SimulatedNode node = new SimulatedNode(this.time, this.redis, this.checks, this.started++, workload);
		SimulatedClient instance = Objects.requireNonNull(this.redis.clients.get(node.prefix()));
		instance.store.recovery().start();
		CompletionStage<?> ignored = instance.store.probe();
		return instance;
	}

	/** Shuts an instance down once its callers have finished. */
	void stop(SimulatedClient instance) {
		instance.node.drain();
		this.time.after(instance.node, 50 * MS, () -> {
			if (instance.node.isIdle()) {
				CompletionStage<?> ignored = instance.store.recovery().close().thenRun(() -> kill(instance));
			}
			else {
				stop(instance);
			}
		});
	}

	void kill(SimulatedClient instance) {
		instance.node.kill();
		this.redis.disconnect(instance);
	}

	/** Lets time pass, but only until the first violation. */
	void run(long millis) {
		long end = this.time.now() + millis * MS;
		while (this.checks.violations().isEmpty() && this.time.step(end)) {
			this.checks.step(this.steps++);
		}
	}

	/** Lets time pass until a condition holds, and returns whether it does. */
	boolean runUntil(BooleanSupplier condition, long maxMillis) {
		for (long passed = 0; passed < maxMillis && !condition.getAsBoolean(); passed += 100) {
			run(100);
		}
		return condition.getAsBoolean();
	}

	boolean hasRecovered() {
		return this.redis.isSettled() && instances().stream()
			.allMatch((instance) -> !instance.node.isPaused() && instance.store.recovery().describe().equals("on"));
	}

}
