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
import java.util.ArrayList;
import java.util.List;

import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link EntryProducer}.
 */
class EntryProducerTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private final List<MockProducer<byte[], byte[]>> producers = new ArrayList<>();

	private final EntryProducer client = new EntryProducer(this::create, Duration.ofMillis(50));

	/** An Error terminates the thread of a producer. */
	@Test
	void producerThatReportsNothingIsReplaced() {
		ProducerRecord<byte[], byte[]> message = new ProducerRecord<>("locks", new byte[1]);
		assertThat(this.client.send(message).toCompletableFuture()).failsWithin(PATIENCE);
		assertThat(this.client.send(message).toCompletableFuture()).succeedsWithin(PATIENCE);
		assertThat(this.producers).hasSize(2);
		assertThat(this.producers.get(0).closed()).isTrue();
	}

	/** After some broker responses, a producer accepts no more records. */
	@Test
	void producerThatThrowsAnExceptionIsReplaced() {
		ProducerRecord<byte[], byte[]> message = new ProducerRecord<>("locks", new byte[1]);
		assertThat(this.client.send(message).toCompletableFuture()).failsWithin(PATIENCE);
		assertThat(this.client.send(message).toCompletableFuture()).succeedsWithin(PATIENCE);
		this.producers.get(1).sendException = new KafkaException("planned by test");
		assertThat(this.client.send(message).toCompletableFuture()).failsWithin(PATIENCE);
		assertThat(this.client.send(message).toCompletableFuture()).succeedsWithin(PATIENCE);
	}

	private Producer<byte[], byte[]> create() {
		boolean reports = !this.producers.isEmpty();
		MockProducer<byte[], byte[]> created = new MockProducer<>(reports,
				/* partitioner= */ null, new ByteArraySerializer(), new ByteArraySerializer());
		this.producers.add(created);
		return created;
	}

}
