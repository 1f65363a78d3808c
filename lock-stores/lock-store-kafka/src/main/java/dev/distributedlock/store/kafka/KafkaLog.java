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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import dev.distributedlock.Ticker;
import dev.distributedlock.store.log.EntrySender;
import dev.distributedlock.store.log.ReplicatedLog;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The topic as a {@link ReplicatedLog}, with one producer, one consumer of all
 * partitions, and one admin client.
 */
final class KafkaLog implements ReplicatedLog {

	private static final CompletionStage<?> NOTHING = CompletableFuture.completedStage(null);

	/**
	 * The number of entries kept before a snapshot, for instances that start from the
	 * previous one.
	 */
	private static final long SPARE_RECORDS = 20_000;

	private final KafkaLockStoreOptions options;

	private final EntryProducer producer;

	private final EntrySender<ProducerRecord<byte[], byte[]>> sender;

	private final KafkaSnapshots snapshots;

	private final EntryReader reader;

	private final Map<Integer, Follower> followers = new ConcurrentHashMap<>();

	/** The last snapshot of each partition. */
	private final Map<Integer, CompletionStage<?>> saving = new ConcurrentHashMap<>();

	private volatile @Nullable Opened opened;

	KafkaLog(Map<String, Object> clients, KafkaLockStoreOptions options, Ticker ticker) {
		this.options = options;
		ClientSettings settings = new ClientSettings(clients, options.responseTimeout());
		this.producer = new EntryProducer(settings::producer, options.responseTimeout());
		this.sender = new EntrySender<>("Kafka", this.producer, ticker, options.responseTimeout());
		this.snapshots = new KafkaSnapshots(options.snapshotTopic(), this.sender);
		this.reader = new EntryReader(this, settings, options, this.sender, this.snapshots, this.followers, ticker);
	}

	@Override
	public int partitions() {
		return this.options.partitions();
	}

	@Override
	public CompletionStage<?> append(int partition, byte[] record) {
		return this.sender.send(new ProducerRecord<>(this.options.topic(), partition, null, record));
	}

	@Override
	public void follow(int partition, Follower follower) {
		this.followers.put(partition, follower);
		if (this.followers.size() == partitions()) {
			this.reader.start();
		}
	}

	@Override
	public CompletionStage<?> keep(int partition, long position, byte[] snapshot) {
		CompletionStage<?> earlier = this.saving.getOrDefault(partition, NOTHING);
		Opened current = this.opened;
		if (current == null || !earlier.toCompletableFuture().isDone()) {
			return earlier;
		}
		long needed = Math.max(0, position - SPARE_RECORDS);
		CompletionStage<?> saved = this.snapshots.save(current.topic(), partition, position, snapshot)
			.thenCompose((done) -> current.topics().deleteBefore(partition, needed));
		this.saving.put(partition, saved);
		return saved;
	}

	@Override
	public Map<String, Object> details() {
		return Map.of("topic", this.options.topic());
	}

	/**
	 * Records that the topics have passed the checks and the log is being read, with new
	 * clients. The producer is replaced, too: it may still have an expired certificate.
	 */
	void opened(Uuid topic, KafkaTopics topics) {
		this.producer.replace();
		this.opened = new Opened(topic, topics);
	}

	@Override
	public void close() {
		this.sender.close();
		this.reader.close();
	}

	private record Opened(Uuid topic, KafkaTopics topics) {
	}

}
