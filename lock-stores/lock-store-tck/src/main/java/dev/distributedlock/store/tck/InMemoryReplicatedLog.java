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
package dev.distributedlock.store.tck;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

import dev.distributedlock.internal.Internal;
import dev.distributedlock.store.log.ReplicatedLog;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory {@link ReplicatedLog}. One thread is the leader, and passes each record to
 * all {@linkplain #instance() instances}. The log also keeps snapshots, and can restart
 * instances from them.
 *
 * @hidden
 */
@Internal
public final class InMemoryReplicatedLog implements AutoCloseable {

	private final int partitions;

	private final InstantSource clock;

	private final ExecutorService leader = Executors.newSingleThreadExecutor((task) -> {
		Thread thread = new Thread(task, "log-in-memory");
		thread.setDaemon(true);
		return thread;
	});

	// Only used by the leader's thread.
	private final List<Entry> entries = new ArrayList<>();

	private final Map<Integer, Kept> snapshots = new ConcurrentHashMap<>();

	private final List<Instance> instances = new ArrayList<>();

	private volatile long epoch;

	private volatile boolean silent;

	/**
	 * Creates an empty log.
	 * @param partitions the number of partitions
	 * @param clock the leader's clock
	 */
	public InMemoryReplicatedLog(int partitions, InstantSource clock) {
		this.partitions = partitions;
		this.clock = clock;
	}

	/**
	 * Returns the log as seen by a new instance.
	 * @return the log
	 */
	public ReplicatedLog instance() {
		return new Instance(this.partitions);
	}

	/**
	 * Returns the log as seen by an instance that is configured for a different number of
	 * partitions.
	 * @param partitions the number
	 * @return the log
	 */
	public ReplicatedLog instanceFor(int partitions) {
		return new Instance(partitions);
	}

	/** Changes the leader that stamps the records. */
	public void changeLeader() {
		this.epoch++;
	}

	/**
	 * Sets whether the log accepts records without delivering them.
	 * @param silent {@code true} to withhold records
	 */
	public void setSilent(boolean silent) {
		this.silent = silent;
	}

	/** Deletes everything, as if a topic were deleted and created again. */
	public void recreate() {
		run(() -> {
			this.entries.clear();
			this.snapshots.clear();
			this.instances.forEach(Instance::restore);
		});
	}

	/** Restarts all instances from the snapshots, followed by all records. */
	public void restoreAll() {
		run(() -> this.instances.forEach((instance) -> {
			instance.restore();
			this.entries.forEach(instance::show);
		}));
	}

	/**
	 * Returns the number of records that the log has delivered to all instances.
	 * @return the number
	 */
	public int size() {
		return CompletableFuture.supplyAsync(this.entries::size, this.leader).join();
	}

	/**
	 * Returns the position of the newest snapshot.
	 * @param partition the partition
	 * @return the position, -1 if there is no snapshot
	 */
	public long snapshotPosition(int partition) {
		Kept kept = this.snapshots.get(partition);
		return (kept != null) ? kept.position() : -1;
	}

	/**
	 * Appends a record from another sender.
	 * @param partition the partition
	 * @param record the record
	 */
	public void append(int partition, byte[] record) {
		run(() -> take(partition, record));
	}

	private void take(int partition, byte[] record) {
		if (!this.silent) {
			Entry entry = new Entry(partition, this.entries.size(), this.epoch, this.clock.millis(), record);
			this.entries.add(entry);
			this.instances.forEach((instance) -> instance.show(entry));
		}
	}

	private void run(Runnable task) {
		CompletableFuture.runAsync(task, this.leader).join();
	}

	@Override
	public void close() {
		this.leader.shutdownNow();
	}

	private record Entry(int partition, long position, long epoch, long millis, byte[] record) {
	}

	private record Kept(long position, byte[] snapshot) {
	}

	/** One instance. */
	private final class Instance implements ReplicatedLog {

		private final int expected;

		private final Map<Integer, Follower> followers = new ConcurrentHashMap<>();

		private Instance(int expected) {
			this.expected = expected;
		}

		@Override
		public int partitions() {
			return this.expected;
		}

		@Override
		public CompletionStage<?> append(int partition, byte[] record) {
			try {
				return CompletableFuture.runAsync(() -> take(partition, record), InMemoryReplicatedLog.this.leader);
			}
			catch (RejectedExecutionException ex) {
				return CompletableFuture.failedStage(ex);
			}
		}

		@Override
		public void follow(int partition, Follower follower) {
			InMemoryReplicatedLog.this.leader.execute(() -> {
				this.followers.put(partition, follower);
				if (this.followers.size() == 1) {
					InMemoryReplicatedLog.this.instances.add(this);
				}
				restore(partition, follower);
				InMemoryReplicatedLog.this.entries.stream()
					.filter((entry) -> entry.partition() == partition)
					.forEach(this::show);
			});
		}

		private void restore() {
			this.followers.forEach(this::restore);
		}

		private void restore(int partition, Follower follower) {
			follower.restore(snapshot(partition));
		}

		private byte @Nullable [] snapshot(int partition) {
			Kept kept = InMemoryReplicatedLog.this.snapshots.get(partition);
			return (kept != null) ? kept.snapshot() : null;
		}

		private void show(Entry entry) {
			Follower follower = this.followers.get(entry.partition());
			if (follower != null) {
				follower.apply(entry.position(), entry.epoch(), entry.millis(), entry.record());
			}
		}

		@Override
		public CompletionStage<?> keep(int partition, long position, byte[] snapshot) {
			InMemoryReplicatedLog.this.snapshots.put(partition, new Kept(position, snapshot));
			return CompletableFuture.completedStage(null);
		}

		@Override
		public void close() {
			try {
				run(() -> InMemoryReplicatedLog.this.instances.remove(this));
			}
			catch (RejectedExecutionException ex) {
				// The log has already been closed.
			}
		}

	}

}
