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
import java.util.HexFormat;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.Ticker;
import dev.distributedlock.store.log.EntrySender;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link KafkaSnapshots}, without a broker.
 */
class KafkaSnapshotsTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private static final Uuid LOG = Uuid.randomUuid();

	private final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();

	@Test
	void snapshotThatIsConfirmedLateDoesNotRemoveANewerOne() throws InterruptedException {
		try (EntrySender<ProducerRecord<byte[], byte[]>> sender = new EntrySender<>("Kafka", new Client(),
				Ticker.system(), PATIENCE)) {
			sender.open();
			KafkaSnapshots snapshots = new KafkaSnapshots("snapshots", sender);
			CompletionStage<Void> late = snapshots.save(LOG, 0, 100, new byte[1]);
			Sent first = next();
			CompletionStage<Void> newer = snapshots.save(LOG, 0, 200, new byte[1]);
			next().answer().complete(null);
			assertThat(newer.toCompletableFuture()).succeedsWithin(PATIENCE);
			first.answer().complete(null);
			assertThat(late.toCompletableFuture()).succeedsWithin(PATIENCE);
			snapshots.save(LOG, 0, 300, new byte[1]);
			Sent third = next();
			assertThat(third.message().value()).as("nothing was removed before").isNotNull();
			third.answer().complete(null);
			assertThat(next().message().value()).as("the previous ones are removed").isNull();
			assertThat(next().message().value()).isNull();
		}
	}

	/** An instance that does not recognize a snapshot cannot check its version. */
	@Test
	void sampleOfAPartIsWrittenInTheSameWay() throws InterruptedException {
		try (EntrySender<ProducerRecord<byte[], byte[]>> sender = new EntrySender<>("Kafka", new Client(),
				Ticker.system(), PATIENCE)) {
			sender.open();
			new KafkaSnapshots("snapshots", sender).save(new Uuid(1, 2), 3, 70, new byte[] { 9 });
			ProducerRecord<byte[], byte[]> part = next().message();
			assertThat(part.key()).asString().isEqualTo("3:70:0:1");
			assertThat(HexFormat.of().formatHex(part.value()))
				.isEqualTo("0000000000000001" + "0000000000000002" + "09");
		}
	}

	private Sent next() throws InterruptedException {
		Sent next = this.sent.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
		assertThat(next).isNotNull();
		return next;
	}

	private record Sent(ProducerRecord<byte[], byte[]> message, CompletableFuture<Object> answer) {
	}

	private final class Client implements EntrySender.Client<ProducerRecord<byte[], byte[]>> {

		@Override
		public CompletionStage<?> send(ProducerRecord<byte[], byte[]> message) {
			CompletableFuture<Object> answer = new CompletableFuture<>();
			KafkaSnapshotsTests.this.sent.add(new Sent(message, answer));
			return answer;
		}

		@Override
		public void close() {
		}

	}

}
