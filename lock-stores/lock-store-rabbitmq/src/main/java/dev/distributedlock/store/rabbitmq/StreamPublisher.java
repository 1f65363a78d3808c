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
package dev.distributedlock.store.rabbitmq;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

import com.rabbitmq.stream.Environment;
import com.rabbitmq.stream.Producer;
import com.rabbitmq.stream.Resource.State;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.log.EntrySender;
import dev.distributedlock.store.rabbitmq.StreamPublisher.Outgoing;

/**
 * The producers, one for each stream, created lazily when the first entry is sent.
 */
final class StreamPublisher implements EntrySender.Client<Outgoing> {

	private static final Duration MIN_CONFIRM = Duration.ofSeconds(1);

	private static final int MAX_UNCONFIRMED = 20_000;

	/**
	 * How many entries may time out waiting for a leader before the producer is replaced.
	 */
	static final int MAX_WAITS = 6;

	private final Environment environment;

	private final Duration timeout;

	private final Duration confirm;

	private final Map<String, Publishing> publishing = new ConcurrentHashMap<>();

	StreamPublisher(Environment environment, Duration timeout) {
		this.environment = environment;
		this.timeout = timeout;
		this.confirm = (timeout.compareTo(MIN_CONFIRM) > 0) ? timeout : MIN_CONFIRM;
	}

	@Override
	public CompletionStage<?> send(Outgoing message) {
		CompletableFuture<Object> sent = new CompletableFuture<>();
		try {
			Publishing used = this.publishing.compute(message.stream(), (stream, current) -> {
				if (current != null && current.useless) {
					current.producer.close();
				}
				else if (current != null && !current.closed) {
					return current;
				}
				return new Publishing(stream);
			});
			used.awaitConnection();
			used.producer.send(used.producer.messageBuilder().addData(message.body()).build(), (status) -> {
				if (status.isConfirmed()) {
					sent.complete(status);
				}
				else {
					sent.completeExceptionally(StreamFailure.of(status.getCode()));
				}
			});
			// The client reports a missing confirmation after twice its timeout at the
			// latest.
			return sent.orTimeout(3 * this.confirm.toMillis(), TimeUnit.MILLISECONDS).whenComplete((taken, failure) -> {
				if (failure instanceof TimeoutException && used.isConnected()) {
					used.useless = true;
				}
			});
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			sent.completeExceptionally(LockStoreException.retryable("The store was closed", ex));
		}
		// Also catches undeclared checked exceptions, for example from an AddressResolver
		// written in Kotlin.
		catch (Exception ex) {
			sent.completeExceptionally(StreamFailure.of("An entry could not be sent to RabbitMQ", ex));
		}
		return sent;
	}

	@Override
	public void close() {
		// The environment closes the producers, without waiting.
	}

	/**
	 * An entry to be sent.
	 */
	@SuppressWarnings("ArrayRecordComponent")
	record Outgoing(String stream, byte[] body) {
	}

	/** A producer, and whether it has a connection. */
	private final class Publishing {

		private final Producer producer;

		private volatile CountDownLatch connected = new CountDownLatch(1);

		private volatile boolean closed;

		/**
		 * How many entries have timed out waiting for a leader since the connection was
		 * lost.
		 */
		private final AtomicInteger waits = new AtomicInteger();

		/**
		 * Whether the producer must be replaced, for one of two reasons. It is connected
		 * but no longer reports results: an Error, such as an OutOfMemoryError,
		 * terminates its thread. Or it finds no leader: the client silently abandons its
		 * search after an unexpected response.
		 */
		private volatile boolean useless;

		private Publishing(String stream) {
			this.producer = StreamPublisher.this.environment.producerBuilder()
				.stream(stream)
				.maxUnconfirmedMessages(MAX_UNCONFIRMED)
				.confirmTimeout(StreamPublisher.this.confirm)
				.enqueueTimeout(MIN_CONFIRM)
				.listeners((context) -> changed(context.currentState()))
				.build();
		}

		private void changed(State state) {
			if (state == State.RECOVERING) {
				this.waits.set(0);
				this.connected = new CountDownLatch(1);
			}
			else if (state != State.OPENING) {
				this.closed = state != State.OPEN;
				this.connected.countDown();
			}
		}

		private boolean isConnected() {
			return this.connected.getCount() == 0;
		}

		/**
		 * Waits while the client looks for another leader, because entries that it
		 * receives meanwhile would fail.
		 */
		private void awaitConnection() throws InterruptedException {
			if (!this.connected.await(StreamPublisher.this.timeout.toMillis(), TimeUnit.MILLISECONDS)) {
				if (this.waits.incrementAndGet() >= MAX_WAITS) {
					this.useless = true;
				}
				throw LockStoreException.retryable("No leader was found for the stream");
			}
		}

	}

}
