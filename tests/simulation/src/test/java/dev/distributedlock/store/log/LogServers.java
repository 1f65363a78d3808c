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
package dev.distributedlock.store.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.engine.HistoryChecks;
import dev.distributedlock.engine.SimulatedNode;
import dev.distributedlock.engine.SimulatedServers;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.state.LockRecord;

/**
 * The servers of a {@link LogLockStore}, with one or two partitions. Leaders change and
 * have different clocks, and each instance reads the log in its own time.
 */
final class LogServers implements SimulatedServers {

	private static final long MS = VirtualTime.MS;

	final VirtualTime time;

	final List<PartitionModel> partitions;

	private final List<LogClient> clients = new ArrayList<>();

	/** The largest difference between the clocks of two leaders, in milliseconds. */
	private final int maxSkew;

	private long stoppedUntil;

	private long digest;

	LogServers(VirtualTime time) {
		this.time = time;
		this.partitions = Stream.generate(() -> new PartitionModel(time)).limit(1 + time.random.nextLong(2)).toList();
		this.maxSkew = List.of(0, 0, 3_000, 120_000).get(time.random.nextInt(4));
	}

	@Override
	public LockStore connect(SimulatedNode node, HistoryChecks checks) {
		LogClient client = new LogClient(this, node, checks);
		if (this.stoppedUntil > this.time.now()) {
			client.interrupt(this.stoppedUntil - this.time.now());
		}
		this.clients.add(client);
		return new LogLockStore("simulated", client, Duration.ofNanos(timeout()), node,
				new Messages((task) -> this.time.after(node, 0, task)),
				new UUID(this.time.random.nextLong(), this.time.random.nextLong()));
	}

	@Override
	public long timeout() {
		return 2_000 * MS;
	}

	@Override
	public long holdTolerance(long since) {
		return this.partitions.stream().mapToLong((partition) -> partition.errorSince(since)).max().orElseThrow();
	}

	@Override
	public void disturb() {
		Random random = this.time.random;
		PartitionModel partition = this.partitions.get(random.nextInt(this.partitions.size()));
		switch (random.nextInt(12)) {
			case 0 -> partition.setClockForward(random.nextInt(5_000));
			case 1, 2, 3 -> elect(partition);
			case 4, 5, 6 -> stop(random.nextInt(1_500) * MS);
			default -> this.clients.get(random.nextInt(this.clients.size())).startOver();
		}
	}

	private void elect(PartitionModel partition) {
		partition.elect(this.time.random.nextInt(-this.maxSkew, this.maxSkew + 1));
	}

	@Override
	public void stop(long nanos) {
		this.stoppedUntil = Math.max(this.stoppedUntil, this.time.now() + nanos);
		this.clients.forEach((client) -> client.interrupt(nanos));
		this.time.after(nanos, () -> this.partitions.forEach(this::elect));
	}

	void append(int partition, byte[] record) {
		this.digest = 31 * this.digest + Objects.hash(this.time.now(), Arrays.hashCode(record));
		this.partitions.get(partition).append(record);
		this.clients.forEach((client) -> client.appended(partition));
	}

	@Override
	public long digest() {
		return this.digest;
	}

	/** Returns when the clock of a leader was last set forward. */
	@Override
	public long lastFault(LockKey key) {
		return this.partitions.stream().mapToLong(PartitionModel::lastFault).max().orElseThrow();
	}

	@Override
	public boolean holds(LockKey key, String owner) {
		for (PartitionModel partition : this.partitions) {
			LockRecord lock = partition.locks.get(key);
			if (lock != null) {
				return lock.isHeldBy(owner);
			}
		}
		return false;
	}

	@Override
	public long remaining(LockKey key) {
		for (PartitionModel partition : this.partitions) {
			LockRecord lock = partition.locks.get(key);
			if (lock != null) {
				return lock.holders().stream().mapToLong(partition::remaining).max().orElse(0);
			}
		}
		return 0;
	}

	@Override
	public boolean isFree(LockKey key) {
		return remaining(key) <= 0;
	}

	@Override
	public void forEachHeld(BiConsumer<LockKey, String> action) {
		this.partitions.forEach((partition) -> partition.locks.forEach((key, lock) -> lock.holders()
			.stream()
			.filter((holder) -> partition.remaining(holder) > 0)
			.forEach((holder) -> action.accept(key, holder.owner()))));
	}

	@Override
	public int size() {
		return this.partitions.stream().mapToInt((partition) -> partition.locks.size()).sum();
	}

}
