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
package dev.distributedlock.store.kafka;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.Ticker;
import dev.distributedlock.store.log.EntrySender;
import dev.distributedlock.store.log.LogReader;
import dev.distributedlock.store.log.ReplicatedLog.Follower;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;
import org.mockito.MockedConstruction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.entry;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockConstruction;

/**
 * Tests for {@link EntryReader}, without a broker.
 */
class EntryReaderTests {

	private final CountDownLatch closed = new CountDownLatch(2);

	/** An Error terminates the thread of an admin client. */
	@Test
	void adminClientIsReplacedWhenReadingStartsOver() throws InterruptedException {
		ClientSettings clients = mock(ClientSettings.class);
		given(clients.consumer()).willAnswer((call) -> new MockConsumer<byte[], byte[]>("none"));
		given(clients.admin()).willAnswer((call) -> uselessAdmin());
		EntryReader reader = new EntryReader(mock(KafkaLog.class), clients, KafkaLockStoreOptions.defaults(),
				mock(EntrySender.class), mock(KafkaSnapshots.class), Map.of(), Ticker.system());
		reader.start();
		assertThat(this.closed.await(60, TimeUnit.SECONDS)).isTrue();
		reader.close();
	}

	/** Otherwise, a new leader whose clock is ahead would end leases. */
	@Test
	void entriesHaveTheEpochAndTheTimeOfTheirLeader() {
		KafkaLockStoreOptions options = KafkaLockStoreOptions.defaults();
		TopicPartition partition = new TopicPartition(options.topic(), 0);
		MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
		consumer.updateBeginningOffsets(Map.of(partition, 0L));
		consumer.updateEndOffsets(Map.of(partition, 2L));
		consumer.schedulePollTask(() -> {
			consumer.addRecord(entry(partition, 0, 4, 1_000));
			consumer.addRecord(entry(partition, 1, 5, 90_000));
		});
		Follower follower = mock();
		pollOnce(consumer, follower);
		then(follower).should().apply(0, 4, 1_000, new byte[0]);
		then(follower).should().apply(1, 5, 90_000, new byte[0]);
	}

	@Test
	void singleDeletedRecordIsReportedWithTheRemedy() {
		TopicPartition partition = new TopicPartition(KafkaLockStoreOptions.defaults().topic(), 0);
		MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("none");
		consumer.updateBeginningOffsets(Map.of(partition, 1L));
		consumer.updateEndOffsets(Map.of(partition, 2L));
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> pollOnce(consumer, mock()))
			.withMessageContainingAll("offset 1", "retention.ms=-1")
			.matches((ex) -> !ex.isRetryable());
	}

	private static void pollOnce(MockConsumer<byte[], byte[]> consumer, Follower follower) {
		ClientSettings clients = mock();
		given(clients.consumer()).willReturn(consumer);
		// Mocked constructors only apply to this thread.
		try (MockedConstruction<LogReader> readers = mockConstruction(LogReader.class, (reader, context) -> {
			given(reader.isClosed()).willReturn(false, true);
			willAnswer((call) -> {
				((LogReader.Source) context.arguments().get(2)).read();
				return null;
			}).given(reader).start();
		});
				MockedConstruction<KafkaTopics> topics = mockConstruction(KafkaTopics.class,
						(checks, context) -> given(checks.check()).willReturn(Uuid.randomUuid()))) {
			new EntryReader(mock(), clients, KafkaLockStoreOptions.defaults(), mock(), mock(), Map.of(0, follower),
					() -> 0)
				.start();
		}
	}

	private static ConsumerRecord<byte[], byte[]> entry(TopicPartition partition, long offset, int epoch, long millis) {
		return new ConsumerRecord<>(partition.topic(), partition.partition(), offset, millis,
				TimestampType.LOG_APPEND_TIME, 0, 0, new byte[0], new byte[0], new RecordHeaders(), Optional.of(epoch));
	}

	private Admin uselessAdmin() {
		return mock(Admin.class, (call) -> {
			if (call.getMethod().getName().equals("close")) {
				this.closed.countDown();
				return null;
			}
			throw new KafkaException("planned by test");
		});
	}

}
