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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import dev.distributedlock.store.log.EntrySender;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The producer, created lazily when the first record is sent. Sending may block the
 * caller while the producer loads the metadata of a topic.
 */
final class EntryProducer implements EntrySender.Client<ProducerRecord<byte[], byte[]>> {

	private static final Logger logger = LoggerFactory.getLogger(EntryProducer.class);

	private static final Duration CLOSE = Duration.ofMillis(500);

	private final Supplier<Producer<byte[], byte[]>> producers;

	private final Duration timeout;

	private @Nullable Producer<byte[], byte[]> producer;

	/** The last producer that has delivered a record. */
	private volatile @Nullable Producer<byte[], byte[]> proven;

	/**
	 * A producer that must be replaced, for one of three reasons. It failed before it
	 * delivered anything: if a broker rejects its first login, it never gets a producer
	 * id. It no longer reports results: an Error, such as an OutOfMemoryError, terminates
	 * its thread. Or it throws exceptions: after some responses, such as an authorization
	 * failure, it accepts no more records.
	 */
	private volatile @Nullable Producer<byte[], byte[]> useless;

	private final AtomicBoolean outdated = new AtomicBoolean();

	/**
	 * Creates a client.
	 * @param producers creates producers
	 * @param timeout the delivery timeout of the producers
	 */
	EntryProducer(Supplier<Producer<byte[], byte[]>> producers, Duration timeout) {
		this.producers = producers;
		this.timeout = timeout;
	}

	@Override
	public CompletionStage<?> send(ProducerRecord<byte[], byte[]> message) {
		CompletableFuture<RecordMetadata> sent = new CompletableFuture<>();
		try {
			boolean replaced = this.outdated.getAndSet(false);
			if (this.producer != null && (replaced || this.producer == this.useless)) {
				close();
				this.producer = null;
			}
			Producer<byte[], byte[]> used = (this.producer != null) ? this.producer : this.producers.get();
			this.producer = used;
			Future<RecordMetadata> ignored = used.send(message, (metadata, failure) -> {
				if (failure == null) {
					this.proven = used;
					sent.complete(metadata);
				}
				else {
					if (this.proven != used) {
						this.useless = used;
					}
					sent.completeExceptionally(KafkaFailure.of("Kafka did not accept a record", failure));
				}
			});
			return sent.orTimeout(2 * this.timeout.toMillis(), TimeUnit.MILLISECONDS)
				.whenComplete((metadata, failure) -> {
					if (failure instanceof TimeoutException) {
						this.useless = used;
					}
				});
		}
		catch (RuntimeException ex) {
			this.useless = this.producer;
			sent.completeExceptionally(KafkaFailure.of("A record could not be sent to Kafka", ex));
		}
		return sent;
	}

	/** Sends later records with a new producer, which reads its certificates again. */
	void replace() {
		this.outdated.set(true);
	}

	@Override
	public void close() {
		try {
			if (this.producer != null) {
				this.producer.close(CLOSE);
			}
		}
		catch (KafkaException ex) {
			logger.debug("The producer for the lock log was not closed in time", ex);
		}
	}

}
