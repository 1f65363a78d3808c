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

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.engine.HistoryChecks;
import dev.distributedlock.engine.SimulatedNode;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.store.redis.RedisModel.Origin;

/**
 * A random history of a {@link SimulatedFleet}, which {@link HistoryChecks} judges.
 */
final class RedisHistory {

	/*-
	 * Masters are replaced three times, sometimes during the previous recovery: by an empty
	 * server, a snapshot or a replica, of any age. A promotion may leave the old master
	 * running, and each instance follows in its own time. Meanwhile, commands, responses and
	 * messages are lost, late or repeated, and instances start, stop, die and are paused.
	 *
	 * Only one history in three has faults that are long enough to miss the grace period.
	 * Otherwise the limits of the recovery would excuse too much.
	 *
	 * In a history with evictions, the servers are full at times. Half of these begin in a
	 * rolling deployment, whose outdated instances are replaced after the first failover.
	 */

	private static final long MS = VirtualTime.MS;

	/** Long enough for the last pause, and a grace period after it. */
	private static final int RECOVERY_MILLIS = 40_000;

	final SimulatedFleet fleet;

	private final VirtualTime time;

	private final SimulatedRedis redis;

	private final Random random;

	private final int longestFault;

	private boolean chaos = true;

	private boolean evicts;

	RedisHistory(long seed) {
		this.fleet = new SimulatedFleet(seed, Topology.values()[(int) (seed % 3)]);
		this.time = this.fleet.time;
		this.redis = this.fleet.redis;
		this.random = this.time.random;
		this.longestFault = oneIn(3) ? 15_000 : 3_000;
	}

	static Verdict run(long seed) {
		return new RedisHistory(seed).run();
	}

	RedisHistory withEvictions() {
		this.evicts = true;
		this.redis.evictions.sparesRecovery = oneIn(2);
		IntStream.range(0, this.redis.topology.shards())
			.forEach((shard) -> this.redis.master(shard).policy = "volatile-lru");
		return this;
	}

	Verdict run() {
		HistoryChecks checks = this.fleet.checks;
		deploy();
		fillMemory();
		inspect();
		disturb();
		for (int i = 0; i < 3; i++) {
			replaceMaster(this.random.nextInt(this.redis.topology.shards()));
			this.fleet.run(this.random.nextInt(oneIn(3) ? 1_000 : 14_000));
			if (i == 0 && this.redis.evictions.sparesRecovery) {
				completeDeployment();
			}
		}
		this.chaos = false;
		this.fleet.nodes().forEach((node) -> node.lossy(0));
		if (!recovers()) {
			checks.violation("a recovery does not end");
		}
		checks.calm();
		this.fleet.run(10_000);
		checks.endLoad();
		this.fleet.runUntil(() -> this.fleet.nodes().stream().allMatch(SimulatedNode::isIdle) && this.redis.size() == 0,
				45_000);
		if (checks.violations().isEmpty()) {
			checks.end(this.fleet.nodes());
		}
		return new Verdict(checks.violations(), checks.sections(), checks.excused(), this.redis.reached,
				this.redis.digest());
	}

	private boolean recovers() {
		if (this.fleet.runUntil(this.fleet::hasRecovered, RECOVERY_MILLIS)) {
			return true;
		}
		// Sections have gone on pausing their instances, and such pauses can overlap.
		this.fleet.checks.endFaults();
		return this.fleet.instances().stream().anyMatch((instance) -> instance.node.isPaused())
				&& this.fleet.runUntil(this.fleet::hasRecovered, RECOVERY_MILLIS);
	}

	private void deploy() {
		boolean allowsInfo = !oneIn(5) || this.redis.evictions.sparesRecovery;
		IntStream.range(0, this.redis.topology.shards())
			.forEach((shard) -> this.redis.master(shard).allowsInfo = allowsInfo);
		// Some locks share a bucket, and with it a token counter.
		IntStream.range(0, 1_000)
			.mapToObj((i) -> LockKey.of("k", i))
			.filter((key) -> RedisKeys.bucket(key) < 4)
			.limit(2 + this.random.nextLong(5))
			.forEach(this.fleet.keys::add);
		for (int i = 2 + this.random.nextInt(3); i > 0; i--) {
			this.fleet.start().outdated = this.redis.evictions.sparesRecovery && i % 2 == 0;
			this.fleet.run(this.random.nextInt(1_000));
		}
		this.fleet.run(this.redis.topology.period() / MS);
		this.fleet.nodes().forEach(SimulatedNode::work);
		this.fleet.run(1_000);
	}

	private void fillMemory() {
		if (this.evicts) {
			this.time.after(this.random.nextInt(8_000) * MS, this::fillMemory);
			this.redis.evictions.pressure = oneIn(3) ? 1 : oneIn(3) ? 0 : this.random.nextDouble() * 0.3;
		}
	}

	private void completeDeployment() {
		this.fleet.instances()
			.stream()
			.filter((instance) -> instance.outdated)
			.forEach((instance) -> replace(instance, this.fleet::stop));
	}

	private void replaceMaster(int shard) {
		RedisModel old = this.redis.master(shard);
		Origin origin = oneIn(3) ? Origin.REPLICA : Origin.values()[this.random.nextInt(Origin.values().length)];
		RedisModel next = old.successor(origin);
		this.fleet.run(faultMillis() + ((origin == Origin.SNAPSHOT && oneIn(2)) ? 6_000 : 0));
		if (!origin.isPromotion() || oneIn(2)) {
			old.stop();
			this.fleet.run(faultMillis());
		}
		this.redis.promote(shard, next);
		for (SimulatedClient instance : this.fleet.instances()) {
			this.time.after(instance.node, faultMillis() * MS, () -> instance.follow(shard, this.redis.master(shard)));
		}
	}

	private void disturb() {
		if (!this.chaos) {
			return;
		}
		this.time.after((100 + this.random.nextInt(3_000)) * MS, this::disturb);
		List<SimulatedClient> instances = this.fleet.instances();
		SimulatedClient instance = instances.get(this.random.nextInt(instances.size()));
		SimulatedNode node = instance.node;
		switch (this.random.nextInt(20)) {
			case 0 -> replace(instance, this.fleet::kill);
			case 1, 2 -> replace(instance, this.fleet::stop);
			case 3, 4, 5, 6 -> node.pause(faultMillis() * MS);
			default -> node.lossy((node.lossy() > 0) ? 0 : this.random.nextDouble() * 0.2);
		}
	}

	private void replace(SimulatedClient instance, Consumer<SimulatedClient> end) {
		this.fleet.start().node.work();
		end.accept(instance);
	}

	private void inspect() {
		this.time.after(250 * MS, this::inspect);
		this.fleet.keys.forEach(this.fleet.checks::changed);
		this.fleet.checks.inspect(this.fleet.nodes());
	}

	private long faultMillis() {
		return this.random.nextInt(oneIn(2) ? 100 : oneIn(2) ? 1_500 : this.longestFault);
	}

	private boolean oneIn(int cases) {
		return this.random.nextInt(cases) == 0;
	}

	/**
	 * The result of a history.
	 *
	 * @param violations the violated rules
	 * @param sections the number of sections
	 * @param excused how many of them a limit of the recovery has applied to
	 * @param limits those limits
	 * @param digest a hash of all script calls
	 */
	record Verdict(List<String> violations, int sections, int excused, Set<RecoveryLimits.Limit> limits, long digest) {

	}

}
