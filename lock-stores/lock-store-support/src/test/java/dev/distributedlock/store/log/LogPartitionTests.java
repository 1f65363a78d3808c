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
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.log.LogCommand.Attempts;
import dev.distributedlock.store.log.LogCommand.ListLocks;
import dev.distributedlock.store.log.LogCommand.Numbered;
import dev.distributedlock.store.log.LogCommand.Release;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;

/**
 * Tests for {@link LogPartition}.
 */
class LogPartitionTests {

	/** Otherwise, the others would write what it cannot read. */
	@Test
	void instanceWithoutLocksWritesPeriodically() {
		Written log = new Written();
		try (Messages messages = new Messages("test")) {
			LogPartition partition = partition(log, messages);
			partition.apply(0, 0, 0, LogCodec.header());
			for (int i = 0; i < 3 * LogPartition.MAX_IDLE; i++) {
				partition.writeIfNeeded();
			}
		}
		assertThat(log.records).hasSize(2);
	}

	@Test
	void headerIsSentUntilItIsReadAndAgainForANewLog() {
		Written log = new Written();
		try (Messages messages = new Messages("test")) {
			LogPartition partition = partition(log, messages);
			partition.send(ListLocks.NONE);
			partition.send(ListLocks.NONE);
			partition.apply(0, 0, 0, LogCodec.header());
			partition.send(ListLocks.NONE);
			partition.restore(null);
			partition.send(ListLocks.NONE);
		}
		assertThat(log.records).map(LogCodec::isHeader).containsExactly(true, false, true, false, false, true, false);
	}

	@Test
	void commandThatPrecedesTheReplayOfVersion1IsSentAgainUntilItHasAnEffect() {
		UUID old = new UUID(1, 1);
		Written log = new Written();
		log.records.add(Version1Tests.entry(1, new Numbered(old, 1, ListLocks.NONE)));
		LogPartition partition = partition(log, new Messages(Runnable::run));
		CompletionStage<?> response = partition.send(ListLocks.NONE);
		for (int position = 0; position < log.records.size(); position++) {
			partition.apply(position, 1, 1_000, log.records.get(position));
			if (position == 2) {
				// The old instance is still running, and writes after its header.
				log.records.add(4, Version1Tests.entry(1, new Numbered(old, 2, ListLocks.NONE)));
			}
		}
		assertThat(response).isCompleted();
		assertThat(log.records).map(Frame.RECORD::version).containsExactly(1, 1, 2, 1, 1, 2, 1, 2);
		partition.restore(null);
		for (int position = 0; position < log.records.size(); position++) {
			partition.apply(position, 1, 1_000, log.records.get(position));
		}
		assertThat(log.records).as("after the log was read again").hasSize(8);
	}

	/** The reader tries again, until an operator deletes the log. */
	@Test
	void snapshotsOfALaterVersionAreForgottenWithTheLog() {
		try (Messages messages = new Messages("test")) {
			LogPartition partition = partition(new Written(), messages);
			byte[] later = Frame.end(Frame.SNAPSHOT.begin(LogCodec.VERSION + 1));
			for (int i = 0; i < 2; i++) {
				assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> partition.restore(later));
			}
			partition.restore(null);
			assertThat(partition.snapshot()).isNotEmpty();
		}
	}

	/** The grant comes from another instance's release, after the owner's last entry. */
	@Test
	void grantFromTheQueueIsNotReportedAsLostWhileTheLogIsReadAgain() throws Exception {
		LockKey key = LockKey.of("orders", 1);
		Duration lease = Duration.ofSeconds(30);
		StoreListener listener = mock();
		Written log = new Written();
		try (Messages messages = new Messages("test")) {
			messages.subscribe(listener);
			LogPartition mine = partition(log, messages);
			LogPartition other = partition(log, messages);
			other.send(new Attempts(List.of(new AcquireCommand(key, "first", "other", lease, false))));
			mine.send(new Attempts(List.of(new AcquireCommand(key, "second", "mine", lease, true))));
			other.send(new Release(key, "first", LockStore.ANY_GRANT));
			List<byte[]> entries = List.copyOf(log.records);
			for (int round = 0; round < 2; round++) {
				mine.restore(null);
				for (int position = 0; position < entries.size(); position++) {
					mine.apply(position, 1, 1_000, entries.get(position));
				}
			}
			assertThat(mine.size()).isOne();
			CompletableFuture.runAsync(() -> then(listener).should(never()).lost(any(), any()), messages::run).get();
		}
	}

	private static LogPartition partition(ReplicatedLog log, Messages messages) {
		return new LogPartition(0, UUID.randomUUID(), log, messages,
				new PendingResponses(messages, new Never(), Duration.ofSeconds(5)), new PartitionCountCheck(List.of()));
	}

	/** A log that only takes entries. */
	private static final class Written implements ReplicatedLog {

		private final List<byte[]> records = new ArrayList<>();

		@Override
		public int partitions() {
			return 1;
		}

		@Override
		public CompletionStage<?> append(int partition, byte[] record) {
			this.records.add(record);
			return CompletableFuture.completedStage(partition);
		}

		@Override
		public void follow(int partition, Follower follower) {
		}

		@Override
		public CompletionStage<?> keep(int partition, long position, byte[] snapshot) {
			return CompletableFuture.completedStage(null);
		}

		@Override
		public void close() {
		}

	}

	/** Runs no timers. */
	private static final class Never implements Timeline {

		@Override
		public long nanos() {
			return 0;
		}

		@Override
		public Runnable after(long delayNanos, Runnable task) {
			return NO_TASK;
		}

	}

}
