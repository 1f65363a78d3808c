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

import com.example.shop.recipes.RabbitRedelivery;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.testsupport.RabbitServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RabbitRedelivery}.
 */
@Tag("merge")
class RabbitRedeliveryIntegrationTests {

	private static final int DEFAULT_ATTEMPTS = 4;

	private static final String WITHOUT_KEY = "without key";

	@AutoClose
	private static RabbitServer.Cluster broker;

	private final String queue = UUID.randomUUID().toString();

	@BeforeAll
	static void startBroker() {
		broker = new RabbitServer.Cluster(1);
	}

	@Test
	void noMessageIsLostInAnOutageThatOutlastsTheRetries() {
		try (Shop shop = start()) {
			send(shop, "before");
			shop.awaitCall("before");
			shop.killRedis();
			List.of("1", "2", "3").forEach((order) -> send(shop, order));
			shop.restartRedisAfter(DEFAULT_ATTEMPTS + 1);
			send(shop, "after");
			shop.awaitCall("after");
			assertThat(shop.calls()).contains("1", "2", "3");
		}
	}

	@Test
	void badMessagesAreRejectedAfterTheRetries() {
		try (Shop shop = start()) {
			List.of(WITHOUT_KEY, Shop.FAULTY, "after").forEach((order) -> send(shop, order));
			shop.awaitCall("after");
			assertThat(Collections.frequency(shop.calls(), Shop.FAULTY)).isEqualTo(DEFAULT_ATTEMPTS);
		}
	}

	private Shop start() {
		// Without prefetching, a requeued message is delivered before any later one.
		return new Shop(RabbitRedelivery.class, Listener.class, "queue=" + this.queue, "spring.rabbitmq.host=127.0.0.1",
				"spring.rabbitmq.port=" + broker.amqpPort(0), "spring.rabbitmq.listener.simple.prefetch=1",
				"spring.rabbitmq.listener.simple.retry.enabled=true",
				"spring.rabbitmq.listener.simple.retry.initial-interval=100ms");
	}

	private void send(Shop shop, String order) {
		shop.bean(RabbitTemplate.class).convertAndSend(this.queue, order);
	}

	static class Listener {

		private final Shop shop;

		Listener(Shop shop) {
			this.shop = shop;
		}

		@RabbitListener(queuesToDeclare = @Queue("${queue}"))
		@DistributedLock(name = "orders", key = "#order == '" + WITHOUT_KEY + "' ? null : #order", waitTime = "2s")
		public void on(String order) {
			this.shop.process(order);
		}

	}

}
