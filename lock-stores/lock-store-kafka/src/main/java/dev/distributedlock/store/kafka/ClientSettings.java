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
	 * The longest pause between two questions for the leader of a partition. By default,
	 * a client asks only once a second when it has had the same answer several times.
	 */
	private static final long RETRY_MILLIS = 200;

	/**
	 * How long a broker waits for new records before it answers. A broker answers the
	 * requests of a connection in order, so a question for a new leader waits as well.
	 */
	private static final int FETCH_MILLIS = 200;

	private final Map<String, Object> common;

	private final Duration timeout;

	/**
	 * Creates the settings.
	 * @param clients the application's settings for all clients; only those for
	 * connections are used
	 * @param timeout how long to wait for a response
	 */
	ClientSettings(Map<String, Object> clients, Duration timeout) {
		this.common = new HashMap<>(clients);
		this.common.keySet().removeIf(ClientSettings::isForRecords);
		this.common.put(CommonClientConfigs.METADATA_MAX_AGE_CONFIG, METADATA_MILLIS);
		this.common.put(CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG, RECONNECT_MILLIS);
		this.common.put(CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG, RETRY_MILLIS);
		// By default, a client spends 10 to 30 seconds on a broker that does not answer,
		// and asks no other one meanwhile.
		this.common.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, (long) REQUEST_MILLIS);
		this.common.put(CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG, (long) REQUEST_MILLIS);
		this.timeout = timeout;
	}

	/**
	 * Returns whether a setting is for the consumers or producers of the application. Its
	 * groups, transactions, interceptors and limits have no place here. What an admin
	 * client knows as well tells how to reach the brokers.
	 */
	private static boolean isForRecords(String setting) {
		return !AdminClientConfig.configNames().contains(setting)
				&& (ConsumerConfig.configNames().contains(setting) || ProducerConfig.configNames().contains(setting));
	}

	/**
	 * Creates a producer that keeps the order of its records, and removes duplicates.
	 */
	Producer<byte[], byte[]> producer() {
		return new KafkaProducer<>(producerSettings(), new ByteArraySerializer(), new ByteArraySerializer());
	}

	Map<String, Object> producerSettings() {
		int delivery = (int) Math.min(this.timeout.toMillis(), Integer.MAX_VALUE);
		Map<String, Object> settings = new HashMap<>(this.common);
		settings.put(ProducerConfig.ACKS_CONFIG, "all");
		settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
		// The application may have another value for its admin client, with which this
		// one cannot be created. Only the time limit ends the attempts.
		settings.put(ProducerConfig.RETRIES_CONFIG, Integer.MAX_VALUE);
		settings.put(ProducerConfig.LINGER_MS_CONFIG, 0);
		settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, delivery);
		settings.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, Math.min(REQUEST_MILLIS, delivery));
		// The first record waits until a broker names the leaders, and the first one that
		// is asked may not answer. The records behind it must still have time.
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
