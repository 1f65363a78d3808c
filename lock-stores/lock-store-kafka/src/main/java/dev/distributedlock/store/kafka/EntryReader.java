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

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.Ticker;
import dev.distributedlock.store.kafka.KafkaSnapshots.Snapshot;
import dev.distributedlock.store.log.EntrySender;
import dev.distributedlock.store.log.LogReader;
import dev.distributedlock.store.log.ReplicatedLog.Follower;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/**
 * Passes the entries of all partitions to their followers, on one thread. It checks the
 * topics, restores the latest snapshots, and continues reading from there. After any
 * failure, it starts over.
 */
final class EntryReader implements AutoCloseable {

	private static final Duration POLL = Duration.ofSeconds(1);

	private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(5);

	private final KafkaLog log;

	private final ClientSettings clients;

	private final KafkaLockStoreOptions options;

	private final KafkaSnapshots snapshots;

	private final Map<Integer, Follower> followers;

	private final Ticker ticker;

	private final LogReader reader;

	private volatile @Nullable Consumer<byte[], byte[]> consumer;

	/** Used only by the reader thread. */
	private @Nullable Uuid known;

	EntryReader(KafkaLog log, ClientSettings clients, KafkaLockStoreOptions options, EntrySender<?> sender,
			KafkaSnapshots snapshots, Map<Integer, Follower> followers, Ticker ticker) {
		this.log = log;
		this.clients = clients;
		this.options = options;
		this.snapshots = snapshots;
		this.followers = followers;
		this.ticker = ticker;
		this.reader = new LogReader("Kafka", sender, this::read);
	}

	void start() {
		this.reader.start();
	}

	private void read() throws InterruptedException {
		// Creates new clients each time, because an Error, such as an OutOfMemoryError,
		// terminates a client's thread.
		try (Consumer<byte[], byte[]> reading = this.clients.consumer();
				KafkaTopics topics = new KafkaTopics(this.clients.admin(), this.options)) {
			this.consumer = reading;
			Uuid topic = topics.check();
			if (this.known != null && !this.known.equals(topic)) {
				this.reader.replaced();
			}
			this.known = topic;
			start(topic, reading);
			this.log.opened(topic, topics);
			this.reader.followed();
			read(topic, topics, reading);
		}
		catch (KafkaException ex) {
			throw KafkaFailure.of("Kafka could not be read", ex);
		}
		finally {
			this.consumer = null;
		}
	}

	private void start(Uuid topic, Consumer<byte[], byte[]> reading) {
		Map<Integer, Snapshot> newest = this.snapshots.load(topic, reading);
		List<TopicPartition> partitions = this.followers.keySet()
			.stream()
			.map((number) -> new TopicPartition(this.options.topic(), number))
			.toList();
		reading.assign(partitions);
		Map<TopicPartition, Long> beginnings = reading.beginningOffsets(partitions);
		Map<TopicPartition, Long> ends = reading.endOffsets(partitions);
		for (TopicPartition partition : partitions) {
			Snapshot snapshot = newest.get(partition.partition());
			long next = (snapshot != null) ? snapshot.position() + 1 : 0;
			long beginning = beginnings.getOrDefault(partition, 0L);
			if (beginning > next) {
				throw LockStoreException.nonRetryable("The lock log begins at offset " + beginning + " of " + partition
						+ ", but the newest snapshot ends before " + next + ": records in between were deleted. Stop "
						+ "all instances, delete the log topic and the snapshot topic, and check that "
						+ "retention.ms=-1");
			}
			long end = ends.getOrDefault(partition, next);
			if (end < next) {
				throw LockStoreException.nonRetryable("The lock log ends at offset " + end + " of " + partition
						+ ", but its newest snapshot is later: Kafka has lost records. Stop all instances, and delete "
						+ "the log topic and the snapshot topic");
			}
			follower(partition.partition()).restore((snapshot != null) ? snapshot.state() : null);
			reading.seek(partition, next);
		}
	}

	private void read(Uuid topic, KafkaTopics topics, Consumer<byte[], byte[]> reading) {
		long checkedAt = this.ticker.nanos();
		CompletableFuture<Uuid> current = CompletableFuture.completedFuture(topic);
		while (!this.reader.isClosed()) {
			for (ConsumerRecord<byte[], byte[]> message : reading.poll(POLL)) {
				show(message);
			}
			if (current.isDone()) {
				checkSame(topic, current);
				if (this.ticker.nanos() - checkedAt >= POLL_NANOS) {
					checkedAt = this.ticker.nanos();
					current = topics.currentId().toCompletableFuture();
				}
			}
		}
	}

	private void show(ConsumerRecord<byte[], byte[]> message) {
		if (message.timestampType() != TimestampType.LOG_APPEND_TIME) {
			throw LockStoreException.nonRetryable("A record of '" + message.topic() + "' has a producer timestamp: set "
					+ "message.timestamp.type=LogAppendTime again, stop all instances, and delete the topic");
		}
		byte[] value = (message.value() != null) ? message.value() : new byte[0];
		follower(message.partition()).apply(message.offset(), message.leaderEpoch().orElse(0), message.timestamp(),
				value);
	}

	private static void checkSame(Uuid topic, CompletableFuture<Uuid> current) {
		// A failed check is no evidence of a change.
		if (!current.isCompletedExceptionally() && !topic.equals(current.join())) {
			throw LockStoreException.retryable("The topic of the lock log was deleted and recreated");
		}
	}

	private Follower follower(int partition) {
		return Objects.requireNonNull(this.followers.get(partition));
	}

	@Override
	public void close() {
		Consumer<byte[], byte[]> reading = this.consumer;
		if (reading != null) {
			reading.wakeup();
		}
		this.reader.close();
	}

}
