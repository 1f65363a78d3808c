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

import java.util.Collections;
import java.util.List;
import java.util.UUID;

import com.example.shop.recipes.KafkaRedelivery;
import dev.distributedlock.annotation.DistributedLock;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link KafkaRedelivery}.
 */
@Tag("merge")
class KafkaRedeliveryIntegrationTests {

	private static final int DEFAULT_ATTEMPTS = 10;

	private static final EmbeddedKafkaKraftBroker broker = new EmbeddedKafkaKraftBroker(1, 1);

	private final String topic = UUID.randomUUID().toString();

	@BeforeAll
	static void startBroker() {
		broker.brokerProperty("offsets.topic.num.partitions", "1");
		broker.brokerProperty("group.initial.rebalance.delay.ms", "0");
		broker.afterPropertiesSet();
	}

	@BeforeEach
	void createTopic() {
		broker.addTopics(this.topic);
	}

	@AfterAll
	static void stopBroker() {
		broker.destroy();
	}

	@Test
	void noRecordIsLostInAnOutageThatOutlastsTheDefaultAttempts() {
		// Both listeners at the same time, because their outages take half a minute.
		try (Shop single = start(RecordListener.class); Shop batch = start(BatchListener.class)) {
			List<Shop> shops = List.of(single, batch);
			send(single, "before");
			shops.forEach((shop) -> shop.awaitCall("before"));
			shops.forEach(Shop::killRedis);
			List.of("1", "2", "3").forEach((order) -> send(single, order));
			shops.forEach((shop) -> shop.restartRedisAfter(DEFAULT_ATTEMPTS + 1));
			send(single, "after");
			shops.forEach((shop) -> shop.awaitCall("after"));
			assertThat(shops).extracting(Shop::calls)
				.allSatisfy((calls) -> assertThat(calls).containsSubsequence("before", "1", "2", "3", "after"));
		}
	}

	@Test
	void badRecordsAreDiscardedAfterTheDefaultAttempts() {
		try (Shop shop = start(RecordListener.class)) {
			send(shop, null);
			send(shop, Shop.FAULTY);
			send(shop, "after");
			shop.awaitCall("after");
			assertThat(Collections.frequency(shop.calls(), Shop.FAULTY)).isEqualTo(DEFAULT_ATTEMPTS);
		}
	}

	@Test
	void batchThatTheApplicationRejectsAfterAnOutageIsNotRetriedIndefinitely() {
		try (Shop shop = start(BatchListener.class)) {
			shop.killRedis();
			send(shop, Shop.FAULTY);
			shop.restartRedisAfter(1);
			shop.awaitCall(Shop.FAULTY);
			send(shop, "after");
			shop.awaitCall("after");
			assertThat(Collections.frequency(shop.calls(), Shop.FAULTY)).isEqualTo(DEFAULT_ATTEMPTS);
		}
	}

	private Shop start(Class<?> listener) {
		return new Shop(KafkaRedelivery.class, listener, "topic=" + this.topic,
				"spring.kafka.bootstrap-servers=" + broker.getBrokersAsString(),
				"spring.kafka.consumer.group-id=" + UUID.randomUUID(),
				"spring.kafka.consumer.auto-offset-reset=earliest", "spring.kafka.consumer.fetch-max-wait=50ms");
	}

	@SuppressWarnings("unchecked")
	private void send(Shop shop, @Nullable String order) {
		shop.bean(KafkaTemplate.class).send(this.topic, order, "").join();
	}

	static class RecordListener {

		private final Shop shop;

		RecordListener(Shop shop) {
			this.shop = shop;
		}

		@KafkaListener(topics = "${topic}")
		@DistributedLock(name = "orders", key = "#record.key()", waitTime = "2s")
		public void on(ConsumerRecord<String, String> record) {
			this.shop.process(record.key());
		}

	}

	static class BatchListener {

		private final Shop shop;

		BatchListener(Shop shop) {
			this.shop = shop;
		}

		@KafkaListener(topics = "${topic}", batch = "true")
		@DistributedLock(name = "orders", key = "#records.![key()]", waitTime = "2s")
		public void on(List<ConsumerRecord<String, String>> records) {
			records.forEach((record) -> this.shop.process(record.key()));
		}

	}

}
