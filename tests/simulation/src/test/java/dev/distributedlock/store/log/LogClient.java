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

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.engine.HistoryChecks;
import dev.distributedlock.engine.SimulatedNetwork;
import dev.distributedlock.engine.SimulatedNode;
import dev.distributedlock.engine.VirtualTime;
import dev.distributedlock.store.log.PartitionModel.Entry;

/**
 * The connection of one process to the {@link LogServers}.
 */
final class LogClient implements ReplicatedLog {

	private final LogServers servers;

	private final VirtualTime time;

	private final SimulatedNode node;

	private final HistoryChecks checks;

	private final SimulatedNetwork network;

	private final List<Reader> readers = new ArrayList<>();

	LogClient(LogServers servers, SimulatedNode node, HistoryChecks checks) {
		this.servers = servers;
		this.time = servers.time;
		this.node = node;
		this.checks = checks;
		this.network = new SimulatedNetwork(this.time, node, /* ordered= */ true);
	}

	void interrupt(long nanos) {
		this.network.interrupt(nanos);
		this.time.after(this.node, nanos, () -> this.readers.forEach(Reader::fetch));
	}

	/** Lets the readers start over from a snapshot, as they do after a failure. */
	void startOver() {
		this.readers.forEach(Reader::startOver);
	}

	void appended(int partition) {
		this.readers.get(partition).fetch();
	}

	@Override
	public int partitions() {
		return this.servers.partitions.size();
	}

	@Override
	public CompletionStage<?> append(int partition, byte[] record) {
		return this.network.mayFail(this.network.send(() -> {
			accept(partition, record);
			if (this.time.random.nextDouble() < this.node.lossy()) {
				// A client that resends an entry.
				this.time.after(this.time.random.nextInt(900) * VirtualTime.MS, () -> accept(partition, record));
			}
			return true;
		}, () -> true, (delivered) -> {
		}));
	}

	private void accept(int partition, byte[] record) {
		this.servers.append(partition, record);
		this.servers.partitions.get(partition).locks.keySet().forEach(this.checks::changed);
	}

	@Override
	public void follow(int partition, Follower follower) {
		Reader reader = new Reader(this.servers.partitions.get(partition), follower);
		this.readers.add(reader);
		reader.startOver();
	}

	/** Does nothing, because the partition takes snapshots more often than a store. */
	@Override
	public CompletionStage<?> keep(int partition, long position, byte[] snapshot) {
		return CompletableFuture.completedStage(true);
	}

	@Override
	public void close() {
	}

	private final class Reader {

		private final PartitionModel partition;

		private final Follower follower;

		/** The position of the next entry to apply. */
		private int next;

		/** The number of entries that are applied or in transit. */
		private int fetched;

		private long lastArrival;

		private Reader(PartitionModel partition, Follower follower) {
			this.partition = partition;
			this.follower = follower;
		}

		private void startOver() {
			SimulatedNode node = LogClient.this.node;
			LogClient.this.time.after(node, 0, () -> {
				Map.Entry<Integer, byte[]> snapshot = this.partition.snapshots
					.floorEntry(this.partition.entries.size() - LogClient.this.time.random.nextInt(200));
				this.follower.restore((snapshot != null) ? snapshot.getValue() : null);
				this.next = (snapshot != null) ? snapshot.getKey() : 0;
				this.fetched = this.next;
				fetch();
			});
		}

		private void fetch() {
			int end = this.partition.entries.size();
			if (this.fetched >= end || LogClient.this.network.isDown()) {
				return;
			}
			this.fetched = end;
			SimulatedNode node = LogClient.this.node;
			long now = LogClient.this.time.now();
			this.lastArrival = Math.max(this.lastArrival, now + node.delay());
			if (this.lastArrival - now > node.roundTrip() / 2) {
				node.disturb(this.lastArrival - now + node.roundTrip());
			}
			LogClient.this.time.after(node, this.lastArrival - now, () -> {
				for (; this.next < end; this.next++) {
					Entry entry = this.partition.entries.get(this.next);
					this.follower.apply(this.next, entry.epoch(), entry.millis(), entry.record());
				}
			});
		}

	}

}
