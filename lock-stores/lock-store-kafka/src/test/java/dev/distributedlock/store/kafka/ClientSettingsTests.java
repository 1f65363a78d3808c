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
import java.util.HashMap;
import java.util.Map;

import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link ClientSettings}.
 */
class ClientSettingsTests {

	/**
	 * A consumer asks any broker for the leader, and the leader for the end of its
	 * predecessor's log and then for records. Each request may wait for a fetch.
	 */
	@Test
	void recordsOfANewLeaderAreReadWithinASecond() {
		Map<String, Object> settings = new ClientSettings(
				Map.of(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, "127.0.0.1:1"), Duration.ofSeconds(5))
			.consumerSettings();
		settings.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
		settings.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
		ConsumerConfig config = new ConsumerConfig(settings);
		double pause = (1 + CommonClientConfigs.RETRY_BACKOFF_JITTER)
				* config.getLong(CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG);
		assertThat(pause + 3 * config.getInt(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG)).isLessThan(1_000);
	}

	/**
	 * With the new group protocol and one record for each poll, a lock would take
	 * seconds.
	 */
	@Test
	void applicationProducerAndConsumerSettingsAreIgnored() {
		Map<String, Object> connection = Map.of(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, "127.0.0.1:1",
				SaslConfigs.SASL_MECHANISM, "PLAIN", "sasl.callback.secret", "of a plugin");
		Map<String, Object> clients = new HashMap<>(connection);
		clients.putAll(Map.of(ConsumerConfig.GROUP_PROTOCOL_CONFIG, "consumer", ConsumerConfig.GROUP_ID_CONFIG, "shop",
				ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, "shop-1", ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 1,
				ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG, 100, ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, true,
				ConsumerConfig.INTERCEPTOR_CLASSES_CONFIG, "com.example.Audit", ConsumerConfig.ISOLATION_LEVEL_CONFIG,
				"read_committed", ProducerConfig.TRANSACTIONAL_ID_CONFIG, "shop"));
		clients.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 10);
		ClientSettings settings = new ClientSettings(clients, Duration.ofSeconds(5));
		ClientSettings plain = new ClientSettings(connection, Duration.ofSeconds(5));
		assertThat(settings.consumerSettings()).isEqualTo(plain.consumerSettings()).containsAllEntriesOf(connection);
		assertThat(settings.producerSettings()).isEqualTo(plain.producerSettings()).containsAllEntriesOf(connection);
	}

	@Test
	void entryIsWrittenOnceToAllReplicasWhateverTheApplicationHasSet() {
		Map<String, Object> clients = Map.of(ProducerConfig.ACKS_CONFIG, "1", ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG,
				false);
		assertThat(new ClientSettings(clients, Duration.ofSeconds(5)).producerSettings())
			.containsEntry(ProducerConfig.ACKS_CONFIG, "all")
			.containsEntry(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
	}

	@Test
	void consumerNeitherSkipsEntriesNorCreatesATopicWhateverTheApplicationHasSet() {
		Map<String, Object> clients = Map.of(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "latest",
				ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, true);
		assertThat(new ClientSettings(clients, Duration.ofSeconds(5)).consumerSettings())
			.containsEntry(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none")
			.containsEntry(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
	}

	/** The settings are those of the application's admin client. */
	@Test
	void producerIsCreatedIfTheAdminClientMakesNoRetries() {
		Map<String, Object> clients = Map.of(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, "127.0.0.1:1",
				AdminClientConfig.RETRIES_CONFIG, 0);
		ClientSettings settings = new ClientSettings(clients, Duration.ofSeconds(5));
		assertThatNoException().isThrownBy(() -> settings.producer().close(Duration.ZERO));
	}

}
