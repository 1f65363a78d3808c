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
package dev.distributedlock.testsupport;

import java.util.Base64;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.log.ReplicatedLog;
import org.jspecify.annotations.Nullable;

/**
 * Copies a log of one partition into a {@link StoredSample}, or a sample into an empty
 * log.
 */
final class RecordedLog implements ReplicatedLog {

	private final ReplicatedLog log;

	private final Map<String, String> entries = new ConcurrentSkipListMap<>();

	private final Map<String, String> snapshot = new ConcurrentSkipListMap<>();

	private volatile boolean snapshotDue;

	RecordedLog(ReplicatedLog log) {
		this.log = log;
	}

	void takeSnapshotAfterNextEntry() {
		this.snapshotDue = true;
	}

	void saveAs(StoredSample sample) {
		sample.write("entries", this.entries);
		sample.write("snapshot", this.snapshot);
	}

	void writeEntries(StoredSample sample) throws Exception {
		this.log.follow(0, (Reader) (position) -> {
		});
		write(sample.read("entries").values());
	}

	/** The entries before the snapshot are replaced with empty ones. */
	void writeSnapshotAndLaterEntries(StoredSample sample) throws Exception {
		Map.Entry<String, String> state = sample.read("snapshot").entrySet().iterator().next();
		long last = Long.parseLong(state.getKey());
		CompletableFuture<CompletionStage<?>> kept = new CompletableFuture<>();
		this.log.follow(0, (Reader) (position) -> {
			if (position >= last && !kept.isDone()) {
				kept.complete(this.log.keep(0, position, Base64.getDecoder().decode(state.getValue())));
			}
		});
		for (long position = 0; position <= last; position++) {
			write("");
		}
		kept.get(1, TimeUnit.MINUTES).toCompletableFuture().get(1, TimeUnit.MINUTES);
		Map<String, String> later = sample.read("entries");
		later.keySet().removeIf((position) -> Long.parseLong(position) <= last);
		write(later.values());
	}

	private void write(Collection<String> entries) throws Exception {
		for (String entry : entries) {
			write(entry);
		}
	}

	private void write(String entry) throws Exception {
		append(0, Base64.getDecoder().decode(entry)).toCompletableFuture().get(1, TimeUnit.MINUTES);
	}

	@Override
	public int partitions() {
		return 1;
	}

	@Override
	public CompletionStage<?> append(int partition, byte[] record) {
		return this.log.append(partition, record);
	}

	@Override
	public void follow(int partition, Follower follower) {
		this.log.follow(partition, new Follower() {

			@Override
			public void restore(byte @Nullable [] snapshot) {
				follower.restore(snapshot);
			}

			@Override
			public void apply(long position, long epoch, long millis, byte[] record) {
				String name = String.format(Locale.ROOT, "%04d", position);
				RecordedLog.this.entries.put(name, Base64.getEncoder().encodeToString(record));
				boolean due = RecordedLog.this.snapshotDue && RecordedLog.this.snapshot.isEmpty();
				follower.apply(position, epoch, millis, record);
				if (due) {
					RecordedLog.this.snapshot.put(name, Base64.getEncoder().encodeToString(follower.snapshot()));
				}
			}

			@Override
			public byte[] snapshot() {
				return follower.snapshot();
			}

			@Override
			public void stop(LockStoreException failure) {
				follower.stop(failure);
			}

		});
	}

	/** Stores nothing, so that the next instance reads, and records, all entries. */
	@Override
	public CompletionStage<?> keep(int partition, long position, byte[] snapshot) {
		return CompletableFuture.completedStage(position);
	}

	@Override
	public void close() {
		this.log.close();
	}

	/** Only observes the positions. */
	private interface Reader extends Follower {

		void passed(long position);

		@Override
		default void restore(byte @Nullable [] snapshot) {
		}

		@Override
		default void apply(long position, long epoch, long millis, byte[] record) {
			passed(position);
		}

		@Override
		default byte[] snapshot() {
			throw new UnsupportedOperationException();
		}

		@Override
		default void stop(LockStoreException failure) {
		}

	}

}
