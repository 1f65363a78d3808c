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
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Creates the Kafka clients, with the settings that locks depend on.
 */
final class ClientSettings {

	private static final int REQUEST_MILLIS = 2_000;

	private static final int METADATA_MILLIS = 10_000;

	private static final int RECONNECT_MILLIS = 500;

	/**
	 * The maximum backoff between two lookups of a partition leader. By default, a client
	 * retries only once a second after it has received the same response several times.
	 */
	private static final long RETRY_MILLIS = 200;

	/**
	 * How long a broker waits for new records before it responds to a fetch. A broker
	 * processes the requests of a connection in order, so a leader lookup is delayed as
	 * well.
	 */
	private static final int FETCH_MILLIS = 200;

	private final Map<String, Object> common;

	private final Duration timeout;

	/**
	 * Creates the settings.
	 * @param clients the application's settings for all clients; only the connection
	 * settings are used
	 * @param timeout how long to wait for a response
	 */
	ClientSettings(Map<String, Object> clients, Duration timeout) {
		this.common = new HashMap<>(clients);
		this.common.keySet().removeIf(ClientSettings::isForRecords);
		this.common.put(CommonClientConfigs.METADATA_MAX_AGE_CONFIG, METADATA_MILLIS);
		this.common.put(CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG, RECONNECT_MILLIS);
		this.common.put(CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG, RETRY_MILLIS);
		// By default, a client spends 10 to 30 seconds on a broker that does not respond,
		// and tries no other broker in the meantime.
		this.common.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, (long) REQUEST_MILLIS);
		this.common.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG, (long) REQUEST_MILLIS);
		this.timeout = timeout;
	}

	/**
	 * Returns whether a setting is specific to the application's consumers or producers.
	 * Their groups, transactions, interceptors and limits must not apply to locks. A
	 * setting that the admin client also supports is treated as a connection setting.
	 */
	private static boolean isForRecords(String setting) {
		return !AdminClientConfig.configNames().contains(setting)
				&& (ConsumerConfig.configNames().contains(setting) || ProducerConfig.configNames().contains(setting));
	}

	/**
	 * Creates a producer that preserves the order of its records and is idempotent.
	 */
	Producer<byte[], byte[]> producer() {
		return new KafkaProducer<>(producerSettings(), new ByteArraySerializer(), new ByteArraySerializer());
	}

	Map<String, Object> producerSettings() {
		int delivery = (int) Math.min(this.timeout.toMillis(), Integer.MAX_VALUE);
		Map<String, Object> settings = new HashMap<>(this.common);
		settings.put(ProducerConfig.ACKS_CONFIG, "all");
		settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
		// The application's admin client may have a value with which the producer cannot
		// be created. Only the timeout limits the retries.
		settings.put(ProducerConfig.RETRIES_CONFIG, Integer.MAX_VALUE);
		settings.put(ProducerConfig.LINGER_MS_CONFIG, 0);
		settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, delivery);
		settings.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, Math.min(REQUEST_MILLIS, delivery));
		// The first record blocks until a broker returns the partition leaders, and the
		// first broker that is tried may not respond. The records queued behind it must
		// still have time left.
		settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, delivery / 2);
		return settings;
	}

	/** Creates a consumer without a group, which never skips records silently. */
	Consumer<byte[], byte[]> consumer() {
		return new KafkaConsumer<>(consumerSettings(), new ByteArrayDeserializer(), new ByteArrayDeserializer());
	}

	Map<String, Object> consumerSettings() {
		Map<String, Object> settings = new HashMap<>(this.common);
		settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
		settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
		settings.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, FETCH_MILLIS);
		settings.put(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_MILLIS);
		return settings;
	}

	Admin admin() {
		return Admin.create(this.common);
	}

}
