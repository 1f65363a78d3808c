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
package dev.distributedlock.listeners;

import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import com.example.shop.recipes.PayoutBatches;
import com.example.shop.recipes.Payouts;
import com.example.shop.recipes.Payouts.Payout;
import com.example.shop.recipes.RabbitDeadLetters;
import com.example.shop.recipes.RabbitRedelivery;
import com.rabbitmq.client.Channel;
import dev.distributedlock.idempotency.Idempotent;
import dev.distributedlock.idempotency.ResultNotReplayableException;
import dev.distributedlock.testsupport.RabbitServer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.MessageProperties;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.amqp.support.AmqpHeaders;
import org.springframework.amqp.support.converter.JacksonJsonMessageConverter;
import org.springframework.amqp.support.converter.MessageConverter;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Headers;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for {@link Idempotent} on the listeners of a real RabbitMQ, beside a unique key.
 */
@Tag("merge")
@ExtendWith(OutputCaptureExtension.class)
class RabbitDuplicatesIntegrationTests {

	private static final String DEAD_LETTERS = "payouts.dlq";

	@AutoClose
	private static RabbitServer.Cluster broker;

	private final String key = UUID.randomUUID().toString();

	@BeforeAll
	static void startBroker() {
		broker = new RabbitServer.Cluster(1);
	}

	@Test
	void messageIsPaidOnceWithAnyParameterAndOtherContentIsDeadLettered(CapturedOutput output) {
		try (Ledger ledger = start(List.of(Listeners.class))) {
			String first = ledger.assertPaysOnce("uniqueKey", (text) -> send(ledger, "uniqueKey", text));
			send(ledger, "uniqueKey", first + " 600");
			Ledger.await("the unique key has dropped it", () -> ledger.acknowledgments("uniqueKey") == 3);
			for (String listener : List.of("payload", "message", "amqpMessage", "headers", "tenant", "messages",
					"amqpMessages")) {
				String key = ledger.assertPaysOnce(listener, (text) -> send(ledger, listener, text));
				send(ledger, listener, key + " 600");
				assertThat(deadLetter(ledger)).as(listener).isEqualTo(key + " 600");
				assertThat(ledger.deliveries(listener)).as(listener).isEqualTo(4);
				assertThat(ledger.payouts(key)).isOne();
				assertThat(output).containsPattern("WARN.*'" + listener + "' refused a message");
			}
			assertThat(output).contains("another value for 'message.payload'", "another value for 'message.body'")
				.containsPattern("WARN.*batch listener Listeners.messages");
		}
	}

	@Test
	void onlyRefusedMessagesAreNotRequeued() {
		try (Ledger ledger = start(List.of(Listeners.class))) {
			Listeners listeners = ledger.bean(Listeners.class);
			listeners.tenant(this.key, "another");
			send(ledger, "tenant", this.key);
			assertThat(deadLetter(ledger)).isEqualTo(this.key);

			listeners.payload(this.key);
			ledger.sql("update distributed_lock_result set result = '{' where name = 'payload'").update();
			send(ledger, "payload", this.key);
			assertThat(deadLetter(ledger)).isEqualTo(this.key);
			assertThat(ledger.failures()).last().isInstanceOf(ResultNotReplayableException.class);
			// An exception handler for broker failures would match such a cause in a web
			// request.
			assertThatException().isThrownBy(() -> listeners.payload(this.key + " 600")).withNoCause();

			String busy = UUID.randomUUID().toString();
			ledger.whileBusy(5, () -> listeners.payload(busy), () -> send(ledger, "payload", busy));
			ledger.awaitPayout(busy);
			for (String listener : List.of("uniqueKey", "payload")) {
				String late = UUID.randomUUID().toString();
				ledger.duringOutage(2, () -> send(ledger, listener, late));
				ledger.awaitPayout(late);
			}
			assertThat(ledger.bean(RabbitTemplate.class).receive(DEAD_LETTERS)).isNull();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void recipeOutlastsAnOutageAndDeadLettersARefusedMessage(boolean retries) {
		try (Ledger ledger = start(List.of(Json.class, Payouts.class, RabbitRedelivery.class),
				"spring.rabbitmq.listener.simple.retry.enabled=" + retries,
				"spring.rabbitmq.listener.simple.retry.max-retries=1", "spring.rabbitmq.listener.simple.prefetch=1",
				"spring.rabbitmq.listener.simple.retry.initial-interval=10ms")) {
			RabbitTemplate rabbit = ledger.bean(RabbitTemplate.class);
			ledger.duringOutage(3, () -> Stream.of(500, 500, 600)
				.forEach((cents) -> rabbit.convertAndSend("payouts", new Payout(this.key, cents))));
			assertThat(deadLetter(ledger)).isEqualTo(new Payout(this.key, 600));
			assertThat(ledger.payouts(this.key)).isOne();
			assertThat(ledger.acknowledgments("pay")).isEqualTo(2);
		}
	}

	@Test
	void recipeForBatchesDeadLettersOnlyTheRefusedMessage() {
		try (Ledger ledger = startWithBatches(PayoutBatches.class)) {
			String next = sendBatchWithRefusedMessage(ledger);
			ledger.awaitPayout(next);
			assertThat(deadLetter(ledger)).isEqualTo(new Payout(this.key, 600));
			assertThat(ledger.payouts(this.key)).isOne();
		}
	}

	/** Rejecting the batch would discard the messages after the refused one. */
	@Test
	void batchIsRequeuedIfItsListenerDoesNotCatchTheRefusal(CapturedOutput output) {
		try (Ledger ledger = startWithBatches(CarelessBatches.class)) {
			sendBatchWithRefusedMessage(ledger);
			Ledger.await("the batch is redelivered", () -> ledger.failures().size() >= 3);
			assertThat(output).containsPattern("WARN.*refused a message of a batch.*listeners.md#batches");
			assertThat(ledger.bean(RabbitTemplate.class).receive(DEAD_LETTERS)).isNull();
			ledger.bean(RabbitListenerEndpointRegistry.class).stop();
			// Purging would miss the batch while the broker is still requeuing it.
			ledger.bean(AmqpAdmin.class).deleteQueue("payout-batches");
		}
	}

	@Test
	void channelFailsAtStartupEvenIfItIsIgnored() {
		assertThatException().isThrownBy(() -> start(List.of(WithChannel.class)))
			.withStackTraceContaining("the parameter 'channel'")
			.withStackTraceContaining("move @Idempotent to a service method");
	}

	@Test
	void fieldOfABinaryBodyCannotBeIgnored() {
		assertThatException().isThrownBy(() -> start(List.of(WithImpossiblePath.class)))
			.withStackTraceContaining("'message.body' has no field 'sent'");
	}

	private Ledger startWithBatches(Class<?> listener) {
		return start(List.of(Json.class, Payouts.class, listener), "spring.profiles.active=batches", "batch-size=2",
				"spring.kafka.listener.auto-startup=false", "spring.kafka.consumer.group-id=none");
	}

	private String sendBatchWithRefusedMessage(Ledger ledger) {
		String next = UUID.randomUUID().toString();
		ledger.bean(Payouts.class).pay(new Payout(this.key, 500));
		Stream.of(this.key, next)
			.forEach((id) -> ledger.bean(RabbitTemplate.class).convertAndSend("payout-batches", new Payout(id, 600)));
		return next;
	}

	private static Ledger start(List<Class<?>> listeners, String... properties) {
		List<Class<?>> sources = new ArrayList<>(List.of(Queues.class, RabbitDeadLetters.class));
		sources.addAll(listeners);
		Ledger ledger = new Ledger(sources,
				Stream
					.concat(Stream.of(properties),
							Stream.of("spring.rabbitmq.host=127.0.0.1", "spring.rabbitmq.port=" + broker.amqpPort(0)))
					.toArray(String[]::new));
		ledger.bean(AmqpAdmin.class).purgeQueue(DEAD_LETTERS);
		return ledger;
	}

	private static void send(Ledger ledger, String queue, String text) {
		ledger.bean(RabbitTemplate.class).convertAndSend(queue, (Object) text, (message) -> {
			message.getMessageProperties().setCorrelationId(text.substring(0, 36));
			message.getMessageProperties().setHeader("tenant", "one");
			message.getMessageProperties().setHeader("traceparent", UUID.randomUUID().toString());
			return message;
		});
	}

	private static @Nullable Object deadLetter(Ledger ledger) {
		return ledger.bean(RabbitTemplate.class).receiveAndConvert(DEAD_LETTERS, 60_000);
	}

	static class Queues {

		@Bean
		Declarables listenerQueues() {
			return new Declarables(Stream
				.concat(Stream.of("payout-batches"),
						Stream.of(Listeners.class.getDeclaredMethods())
							.filter((method) -> method.isAnnotationPresent(RabbitListener.class))
							.map(Method::getName))
				.map((name) -> QueueBuilder.durable(name)
					.deadLetterExchange("")
					.deadLetterRoutingKey(DEAD_LETTERS)
					.build())
				.toArray(Queue[]::new));
		}

		@Bean
		SimpleRabbitListenerContainerFactory batches(ConnectionFactory connections,
				ObjectProvider<MessageConverter> converter, @Value("${batch-size:1}") int size) {
			SimpleRabbitListenerContainerFactory factory = new SimpleRabbitListenerContainerFactory();
			factory.setConnectionFactory(connections);
			factory.setConsumerBatchEnabled(true);
			factory.setBatchListener(true);
			factory.setBatchSize(size);
			converter.ifAvailable(factory::setMessageConverter);
			return factory;
		}

	}

	static class Json {

		@Bean
		MessageConverter converter() {
			return new JacksonJsonMessageConverter(Payout.class.getPackageName());
		}

	}

	@Transactional
	static class Listeners {

		private final Ledger ledger;

		Listeners(Ledger ledger) {
			this.ledger = ledger;
		}

		@RabbitListener(queues = "uniqueKey")
		public void uniqueKey(Message<String> message) {
			this.ledger.payWithUniqueKey(message.getPayload());
		}

		@RabbitListener(queues = "payload")
		@Idempotent(name = "payload", key = "#text" + Ledger.KEY, waitTime = "0")
		public void payload(String text) {
			this.ledger.pay(text);
		}

		@RabbitListener(queues = "message")
		@Idempotent(name = "message", key = "#message.payload" + Ledger.KEY)
		public void message(Message<String> message) {
			this.ledger.pay(message.getPayload());
		}

		@RabbitListener(queues = "amqpMessage")
		@Idempotent(name = "amqpMessage", key = "#message.messageProperties.correlationId")
		public void amqpMessage(org.springframework.amqp.core.Message message) {
			this.ledger.pay(new String(message.getBody(), StandardCharsets.UTF_8));
		}

		@RabbitListener(queues = "headers")
		@Idempotent(name = "headers", key = "#text" + Ledger.KEY)
		public void headers(@Payload String text, @Headers Map<String, Object> all, MessageHeaders same,
				MessageProperties properties, @Header(AmqpHeaders.DELIVERY_TAG) long tag,
				@Header(name = AmqpHeaders.REDELIVERED) boolean again) {
			this.ledger.pay(text);
		}

		@RabbitListener(queues = "tenant")
		@Idempotent(name = "tenant", key = "#text" + Ledger.KEY)
		public void tenant(String text, @Header String tenant) {
			this.ledger.pay(text);
		}

		@RabbitListener(queues = "messages", containerFactory = "batches")
		@Idempotent(name = "messages", key = "#batch.![payload" + Ledger.KEY + "]")
		public void messages(List<Message<String>> batch) {
			batch.forEach((message) -> this.ledger.pay(message.getPayload()));
		}

		@RabbitListener(queues = "amqpMessages", containerFactory = "batches")
		@Idempotent(name = "amqpMessages", key = "#batch.![messageProperties.correlationId]")
		public void amqpMessages(List<org.springframework.amqp.core.Message> batch) {
			batch.forEach((message) -> this.ledger.pay(new String(message.getBody(), StandardCharsets.UTF_8)));
		}

	}

	record CarelessBatches(Payouts payouts) {

		@RabbitListener(queues = "payout-batches", containerFactory = "batches")
		void on(List<Payout> batch) {
			batch.forEach(this.payouts::pay);
		}

	}

	static class WithImpossiblePath {

		@Transactional
		@Idempotent(name = "path", key = "#message.messageProperties.messageId", ignore = "message.body.sent")
		public void on(org.springframework.amqp.core.Message message) {
		}

	}

	static class WithChannel {

		@RabbitListener(queues = "payouts", ackMode = "MANUAL")
		@Transactional
		@Idempotent(name = "manual", key = "#text", ignore = "channel")
		public void on(String text, Channel channel) {
		}

	}

}
