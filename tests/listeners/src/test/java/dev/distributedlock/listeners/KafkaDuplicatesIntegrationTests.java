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

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import com.example.shop.recipes.KafkaDeadLetters;
import com.example.shop.recipes.PayoutBatches;
import com.example.shop.recipes.Payouts;
import com.example.shop.recipes.Payouts.Payout;
import dev.distributedlock.idempotency.Idempotent;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.adapter.ConsumerRecordMetadata;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.kafka.support.converter.RecordMessageConverter;
import org.springframework.kafka.support.converter.StringJacksonJsonMessageConverter;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.springframework.messaging.Message;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Headers;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.backoff.FixedBackOff;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for {@link Idempotent} on the listeners of a real Kafka, beside a unique key.
 */
@Tag("merge")
@ExtendWith(OutputCaptureExtension.class)
class KafkaDuplicatesIntegrationTests {

	private static final int DEFAULT_ATTEMPTS = 10;

	private static final String PAYOUT = "{\"id\":\"%s\",\"cents\":%d}";

	private static final List<String> LISTENERS = List.of("payload", "consumerRecord", "message", "headers",
			"recordList", "consumerRecords", "messages", "messageOfList");

	private static final EmbeddedKafkaKraftBroker broker = new EmbeddedKafkaKraftBroker(1, 1);

	@BeforeAll
	static void startBroker() {
		broker.brokerProperty("offsets.topic.num.partitions", "1");
		broker.brokerProperty("group.initial.rebalance.delay.ms", "0");
		broker.afterPropertiesSet();
		broker.addTopics(
				Stream.concat(LISTENERS.stream(), Stream.of("uniqueKey", "payout-batches", "unlimited", "manual"))
					.flatMap((topic) -> Stream.of(topic, topic + "-dlt"))
					.toArray(String[]::new));
	}

	@AfterAll
	static void stopBroker() {
		broker.destroy();
	}

	@Test
	void recordIsPaidOnceWithAnyParameterAndOnlyOtherContentIsDeadLettered(CapturedOutput output) {
		try (Ledger ledger = start(List.of(Listeners.class, KafkaDeadLetters.class, DeadLetters.class))) {
			List<String> deadLetters = ledger.bean(DeadLetters.class).values;
			ledger.assertPaysOnce("uniqueKey", (text) -> send(ledger, "uniqueKey", text));
			for (String listener : LISTENERS) {
				String key = ledger.assertPaysOnce(listener, (text) -> send(ledger, listener, text));
				send(ledger, listener, key + " 600");
				Ledger.await(listener + " has a dead letter", () -> deadLetters.contains(key + " 600"));
				assertThat(ledger.deliveries(listener)).as(listener).isEqualTo(4);
				assertThat(ledger.payouts(key)).isOne();
				assertThat(output).containsPattern("WARN.*'" + listener + "' refused a message");
			}
			assertThat(output).contains("another value for 'record.value'", "another value for 'batch.value'");

			String busy = UUID.randomUUID().toString();
			ledger.whileBusy(DEFAULT_ATTEMPTS + 1, () -> ledger.bean(Listeners.class).payload(busy),
					() -> send(ledger, "payload", busy));
			ledger.awaitPayout(busy);
			String late = UUID.randomUUID().toString();
			ledger.duringOutage(DEFAULT_ATTEMPTS + 1, () -> send(ledger, "payload", late));
			ledger.awaitPayout(late);
			assertThat(deadLetters).doesNotContain(busy, late);
		}
	}

	@Test
	void refusedRecordIsNotRetriedByAHandlerWithUnlimitedAttempts() {
		try (Ledger ledger = start(List.of(Unlimited.class, UnlimitedAttempts.class))) {
			String key = UUID.randomUUID().toString();
			List.of(key + " 500", key + " 600", key + " 500").forEach((text) -> send(ledger, "unlimited", text));
			Ledger.await("the third record is replayed", () -> ledger.acknowledgments("unlimited") == 2);
			assertThat(ledger.deliveries("unlimited")).isEqualTo(3);
		}
	}

	/** The last handler would retry a refusal until the first result has expired. */
	@ParameterizedTest
	@ValueSource(classes = { KafkaDeadLetters.class, UnlimitedAttempts.class })
	void recipeForBatchesDeadLettersOnlyTheRefusedRecordAlsoAfterAnOutage(Class<?> handler) {
		try (Ledger ledger = startWithBatches(PayoutBatches.class, handler, DeadLetters.class)) {
			String key = UUID.randomUUID().toString();
			String next = sendBatchWithRefusedRecord(ledger, key);
			ledger.duringOutage(1, () -> startListeners(ledger));
			assertOnlyRefusedRecordIsDeadLettered(ledger, key, next);
		}
	}

	/** The container then retries the batch as a whole, whichever record fails next. */
	@Test
	void recipeForBatchesDeadLettersOnlyTheRefusedRecordAfterAFailureOfTheWholeBatch() {
		try (Ledger ledger = startWithBatches(FailingOnce.class, KafkaDeadLetters.class, DeadLetters.class)) {
			String key = UUID.randomUUID().toString();
			String next = sendBatchWithRefusedRecord(ledger, key);
			startListeners(ledger);
			assertOnlyRefusedRecordIsDeadLettered(ledger, key, next);
		}
	}

	@Test
	void batchIsRetriedIfItsListenerDoesNotCatchTheRefusal() {
		try (Ledger ledger = startWithBatches(CarelessBatches.class, UnlimitedAttempts.class)) {
			sendBatchWithRefusedRecord(ledger, UUID.randomUUID().toString());
			startListeners(ledger);
			Ledger.await("the batch is retried", () -> ledger.failures().size() >= 3);
			assertThat(ledger.failures()).allSatisfy((refusal) -> assertThat(refusal).hasNoCause());
		}
	}

	private static Ledger startWithBatches(Class<?>... sources) {
		broker.doWithAdmin((admin) -> admin
			.deleteRecords(Map.of(new TopicPartition("payout-batches", 0), RecordsToDelete.beforeOffset(-1)))
			.all()
			.toCompletionStage()
			.toCompletableFuture()
			.join());
		return start(Stream.concat(Stream.of(Json.class, Payouts.class), Stream.of(sources)).toList(),
				"spring.kafka.listener.type=batch", "spring.kafka.listener.auto-startup=false",
				"spring.rabbitmq.listener.simple.auto-startup=false");
	}

	private static void startListeners(Ledger ledger) {
		ledger.bean(KafkaListenerEndpointRegistry.class).getListenerContainers().forEach(Lifecycle::start);
	}

	private static String sendBatchWithRefusedRecord(Ledger ledger, String key) {
		String next = UUID.randomUUID().toString();
		ledger.bean(Payouts.class).pay(new Payout(key, 500));
		List.of(PAYOUT.formatted(key, 600), PAYOUT.formatted(key, 500), PAYOUT.formatted(next, 500))
			.forEach((text) -> send(ledger, "payout-batches", text));
		return next;
	}

	private static void assertOnlyRefusedRecordIsDeadLettered(Ledger ledger, String key, String next) {
		ledger.awaitPayout(next);
		List<String> deadLetters = ledger.bean(DeadLetters.class).values;
		Ledger.await("there is a dead letter", () -> deadLetters.contains(PAYOUT.formatted(key, 600)));
		assertThat(deadLetters).filteredOn((text) -> text.contains(key) || text.contains(next)).hasSize(1);
		assertThat(ledger.payouts(key)).isOne();
	}

	@ParameterizedTest
	@ValueSource(classes = { WithAcknowledgment.class, WithAcknowledgmentHeader.class })
	void manualAcknowledgmentFailsAtStartup(Class<?> listener) {
		assertThatException().isThrownBy(() -> start(List.of(listener), "spring.kafka.listener.ack-mode=manual"))
			.withStackTraceContaining("the parameter 'manual'")
			.withStackTraceContaining("move @Idempotent to a service method");
	}

	@Test
	void fieldOfAStringCannotBeIgnored() {
		assertThatException().isThrownBy(() -> start(List.of(WithImpossiblePath.class)))
			.withStackTraceContaining("'record.value' has no field 'sent'");
	}

	/** What the error at startup advises. */
	@Test
	void serviceOfAListenerWithManualAcknowledgmentsMayTakeTheMessage() {
		try (Ledger ledger = start(List.of(Acknowledging.class, Service.class),
				"spring.kafka.listener.ack-mode=manual")) {
			ledger.assertPaysOnce("service", (text) -> send(ledger, "manual", text));
		}
	}

	private static Ledger start(List<Class<?>> sources, String... properties) {
		return new Ledger(sources, Stream.concat(Stream.of(properties),
				Stream.of("run=" + UUID.randomUUID(), "spring.profiles.active=dead-letters,batches",
						"spring.kafka.bootstrap-servers=" + broker.getBrokersAsString(),
						"spring.kafka.consumer.group-id=${run}", "spring.kafka.consumer.auto-offset-reset=earliest",
						"spring.kafka.consumer.fetch-max-wait=50ms"))
			.toArray(String[]::new));
	}

	@SuppressWarnings("unchecked")
	private static void send(Ledger ledger, String topic, String text) {
		ProducerRecord<String, String> record = new ProducerRecord<>(topic, text.substring(0, 36), text);
		record.headers().add("traceparent", UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
		record.headers()
			.add(KafkaHeaders.ORIGINAL_OFFSET, UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
		ledger.bean(KafkaTemplate.class).send(record).join();
	}

	@Transactional
	static class Listeners {

		private final Ledger ledger;

		Listeners(Ledger ledger) {
			this.ledger = ledger;
		}

		@KafkaListener(topics = "uniqueKey", groupId = "${run}-uniqueKey")
		public void uniqueKey(ConsumerRecord<String, String> record) {
			this.ledger.payWithUniqueKey(record.value());
		}

		@KafkaListener(topics = "payload", groupId = "${run}-payload")
		@Idempotent(name = "payload", key = "#text" + Ledger.KEY, waitTime = "0")
		public void payload(String text) {
			this.ledger.pay(text);
		}

		@KafkaListener(topics = "consumerRecord", groupId = "${run}-consumerRecord")
		@Idempotent(name = "consumerRecord", key = "#record.key()")
		public void consumerRecord(ConsumerRecord<String, String> record) {
			this.ledger.pay(record.value());
		}

		@KafkaListener(topics = "message", groupId = "${run}-message")
		@Idempotent(name = "message", key = "#message.payload" + Ledger.KEY)
		public void message(Message<String> message) {
			this.ledger.pay(message.getPayload());
		}

		@KafkaListener(topics = "headers", groupId = "${run}-headers")
		@Idempotent(name = "headers", key = "#text" + Ledger.KEY)
		public void headers(@Payload String text, @Headers Map<String, Object> all, ConsumerRecordMetadata metadata,
				@Header(KafkaHeaders.OFFSET) long offset, @Header(KafkaHeaders.RECEIVED_TIMESTAMP) long time,
				@Header(KafkaHeaders.ORIGINAL_OFFSET) byte[] original) {
			this.ledger.pay(text);
		}

		@KafkaListener(topics = "recordList", groupId = "${run}-recordList", batch = "true")
		@Idempotent(name = "recordList", key = "#batch.![key()]")
		public void recordList(List<ConsumerRecord<String, String>> batch) {
			batch.forEach((record) -> this.ledger.pay(record.value()));
		}

		@KafkaListener(topics = "consumerRecords", groupId = "${run}-consumerRecords", batch = "true")
		@Idempotent(name = "consumerRecords", key = "#batch.iterator().next().key()")
		public void consumerRecords(ConsumerRecords<String, String> batch) {
			batch.forEach((record) -> this.ledger.pay(record.value()));
		}

		@KafkaListener(topics = "messages", groupId = "${run}-messages", batch = "true")
		@Idempotent(name = "messages", key = "#batch.![payload" + Ledger.KEY + "]")
		public void messages(List<Message<String>> batch) {
			batch.forEach((message) -> this.ledger.pay(message.getPayload()));
		}

		@KafkaListener(topics = "messageOfList", groupId = "${run}-messageOfList", batch = "true")
		@Idempotent(name = "messageOfList", key = "#batch.payload.![#this" + Ledger.KEY + "]")
		public void messageOfList(Message<List<String>> batch) {
			batch.getPayload().forEach(this.ledger::pay);
		}

	}

	static class DeadLetters {

		final List<String> values = new CopyOnWriteArrayList<>();

		@KafkaListener(topicPattern = ".*-dlt", groupId = "${run}-dlt", batch = "true")
		void on(ConsumerRecords<String, String> records) {
			records.forEach((record) -> this.values.add(record.value()));
		}

	}

	static class Json {

		@Bean
		RecordMessageConverter converter() {
			return new StringJacksonJsonMessageConverter();
		}

		/** For the other listener of the recipe, which is not started. */
		@Bean
		SimpleRabbitListenerContainerFactory batches(ConnectionFactory connections) {
			SimpleRabbitListenerContainerFactory factory = new SimpleRabbitListenerContainerFactory();
			factory.setConnectionFactory(connections);
			factory.setAutoStartup(false);
			return factory;
		}

	}

	record CarelessBatches(Payouts payouts) {

		@KafkaListener(topics = "payout-batches", batch = "true")
		void on(List<Payout> batch) {
			batch.forEach(this.payouts::pay);
		}

	}

	static class FailingOnce {

		private final AtomicBoolean failed = new AtomicBoolean();

		private final PayoutBatches recipe;

		FailingOnce(Payouts payouts, RabbitTemplate rabbit, KafkaTemplate<?, ?> kafka) {
			this.recipe = new PayoutBatches(payouts, rabbit, kafka);
		}

		@KafkaListener(topics = "payout-batches", batch = "true")
		void on(List<Payout> batch) {
			if (!this.failed.getAndSet(true)) {
				throw new IllegalStateException("A step before the loop has failed");
			}
			this.recipe.fromKafka(batch);
		}

	}

	static class UnlimitedAttempts {

		@Bean
		static DefaultErrorHandler handler() {
			return new DefaultErrorHandler(new FixedBackOff(10, FixedBackOff.UNLIMITED_ATTEMPTS));
		}

	}

	static class Unlimited {

		@KafkaListener(topics = "unlimited")
		@Transactional
		@Idempotent(name = "unlimited", key = "#text" + Ledger.KEY)
		public void unlimited(String text) {
		}

	}

	static class WithAcknowledgment {

		@KafkaListener(topics = "manual")
		@Transactional
		@Idempotent(name = "manual", key = "#text")
		public void on(String text, Acknowledgment manual) {
		}

	}

	static class WithAcknowledgmentHeader {

		@KafkaListener(topics = "manual")
		@Transactional
		@Idempotent(name = "manual", key = "#manual.payload")
		public void on(Message<String> manual) {
		}

	}

	static class WithImpossiblePath {

		@Transactional
		@Idempotent(name = "path", key = "#record.key()", ignore = { "record.key", "record.value.sent" })
		public void on(ConsumerRecord<String, String> record) {
		}

	}

	record Acknowledging(Service service) {

		@KafkaListener(topics = "manual")
		void on(Message<String> message, Acknowledgment acknowledgment) {
			this.service.service(message);
			acknowledgment.acknowledge();
		}

	}

	static class Service {

		private final Ledger ledger;

		Service(Ledger ledger) {
			this.ledger = ledger;
		}

		@Transactional
		@Idempotent(name = "service", key = "#message.payload" + Ledger.KEY)
		public void service(Message<String> message) {
			this.ledger.pay(message.getPayload());
		}

	}

}
