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

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import dev.distributedlock.store.log.EntrySender;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Stores the snapshots in their compacted topic. Thread-safe.
 */
final class KafkaSnapshots {

	/*-
	 * A snapshot is split into parts that a broker accepts with its default limits. Each
	 * part has its own key, so that an instance that crashes halfway through loses no
	 * data: the previous parts are removed only when all new ones are confirmed. A value
	 * begins with the id of the log topic, so that a snapshot of a deleted topic is not
	 * mistaken for a snapshot of the recreated topic.
	 */

	private static final int PART_BYTES = 512 * 1024;

	private static final int ID_BYTES = 2 * Long.BYTES;

	private static final Duration POLL = Duration.ofSeconds(1);

	private final TopicPartition topic;

	private final EntrySender<ProducerRecord<byte[], byte[]>> sender;

	/** The keys of each partition that are known to be in the topic. */
	private final Map<Integer, Set<PartKey>> known = new ConcurrentHashMap<>();

	KafkaSnapshots(String topic, EntrySender<ProducerRecord<byte[], byte[]>> sender) {
		this.topic = new TopicPartition(topic, 0);
		this.sender = sender;
	}

	/** Reads the latest snapshot of each partition; blocks. */
	Map<Integer, Snapshot> load(Uuid log, Consumer<byte[], byte[]> consumer) {
		Map<PartKey, byte[]> parts = new HashMap<>();
		consumer.assign(List.of(this.topic));
		consumer.seekToBeginning(List.of(this.topic));
		long end = consumer.endOffsets(List.of(this.topic)).getOrDefault(this.topic, 0L);
		while (consumer.position(this.topic) < end) {
			for (ConsumerRecord<byte[], byte[]> message : consumer.poll(POLL)) {
				PartKey key = PartKey.parse(message.key());
				if (key != null) {
					parts.compute(key, (same, before) -> message.value());
				}
			}
		}
		this.known.clear();
		parts.keySet().forEach((key) -> known(key.partition()).add(key));
		return newest(log, parts);
	}

	private Map<Integer, Snapshot> newest(Uuid log, Map<PartKey, byte[]> parts) {
		Map<Integer, Snapshot> newest = new TreeMap<>();
		for (PartKey first : parts.keySet()) {
			Snapshot other = newest.get(first.partition());
			if (first.index() == 0 && (other == null || other.position() < first.position())) {
				byte[] state = join(log, first, parts);
				if (state != null) {
					newest.put(first.partition(), new Snapshot(first.position(), state));
				}
			}
		}
		return newest;
	}

	private static byte @Nullable [] join(Uuid log, PartKey first, Map<PartKey, byte[]> parts) {
		ByteArrayOutputStream state = new ByteArrayOutputStream();
		for (int index = 0; index < first.count(); index++) {
			byte[] part = parts.get(first.at(index));
			if (part == null || part.length < ID_BYTES || !log.equals(id(part))) {
				return null;
			}
			state.write(part, ID_BYTES, part.length - ID_BYTES);
		}
		return state.toByteArray();
	}

	private static Uuid id(byte[] part) {
		ByteBuffer bytes = ByteBuffer.wrap(part);
		return new Uuid(bytes.getLong(), bytes.getLong());
	}

	/**
	 * Writes a snapshot, and removes the previous ones.
	 * @return completes when all parts of the snapshot are confirmed
	 */
	CompletionStage<Void> save(Uuid log, int partition, long position, byte[] state) {
		int count = Math.max(1, (state.length + PART_BYTES - 1) / PART_BYTES);
		Set<PartKey> keys = new HashSet<>();
		List<CompletableFuture<?>> sent = new ArrayList<>();
		for (int index = 0; index < count; index++) {
			PartKey key = new PartKey(partition, position, index, count);
			byte[] part = Arrays.copyOfRange(state, index * PART_BYTES,
					Math.min(state.length, (index + 1) * PART_BYTES));
			byte[] value = ByteBuffer.allocate(ID_BYTES + part.length)
				.putLong(log.getMostSignificantBits())
				.putLong(log.getLeastSignificantBits())
				.put(part)
				.array();
			keys.add(key);
			sent.add(send(key, value).toCompletableFuture());
		}
		// Excludes parts that are found while this snapshot is being written, because
		// they may be newer.
		List<PartKey> before = known(partition).stream().filter((key) -> key.position() != position).toList();
		return CompletableFuture.allOf(sent.toArray(CompletableFuture<?>[]::new))
			.thenRun(() -> replace(before, known(partition), keys));
	}

	private void replace(List<PartKey> before, Set<PartKey> known, Set<PartKey> keys) {
		before.forEach((key) -> {
			known.remove(key);
			send(key, null);
		});
		known.addAll(keys);
	}

	private Set<PartKey> known(int partition) {
		return this.known.computeIfAbsent(partition, (number) -> ConcurrentHashMap.newKeySet());
	}

	private CompletionStage<?> send(PartKey key, byte @Nullable [] value) {
		return this.sender.send(new ProducerRecord<>(this.topic.topic(), this.topic.partition(), key.toBytes(), value));
	}

	/** The state after an entry. */
	@SuppressWarnings("ArrayRecordComponent")
	record Snapshot(long position, byte[] state) {
	}

	/** The key of a part. */
	private record PartKey(int partition, long position, int index, int count) {

		private PartKey at(int other) {
			return new PartKey(this.partition, this.position, other, this.count);
		}

		private byte[] toBytes() {
			return (this.partition + ":" + this.position + ":" + this.index + ":" + this.count)
				.getBytes(StandardCharsets.UTF_8);
		}

		private static @Nullable PartKey parse(byte @Nullable [] key) {
			String[] parts = (key != null) ? new String(key, StandardCharsets.UTF_8).split(":", -1) : new String[0];
			try {
				return (parts.length == 4) ? new PartKey(Integer.parseInt(parts[0]), Long.parseLong(parts[1]),
						Integer.parseInt(parts[2]), Integer.parseInt(parts[3])) : null;
			}
			catch (NumberFormatException ex) {
				return null;
			}
		}

	}

}
