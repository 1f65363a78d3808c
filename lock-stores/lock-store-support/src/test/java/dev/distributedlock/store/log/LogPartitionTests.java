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

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.log.LogCommand.ListLocks;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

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
