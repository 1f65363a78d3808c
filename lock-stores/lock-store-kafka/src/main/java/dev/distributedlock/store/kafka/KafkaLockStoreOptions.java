package dev.distributedlock.store.kafka;

import java.time.Duration;
import java.util.Objects;

/**
 * Options for a {@link KafkaLockStore}.
 *
 * @param topic the log topic, which all instances share; snapshots are stored under the
 * same name with the suffix {@code -snapshots}
 * @param partitions the number of partitions, which must be the same in all instances
 * @param createTopics whether to create topics that do not exist
 * @param replicationFactor the replication factor for created topics
 * @param answerTimeout how long to wait for a response
 */
public record KafkaLockStoreOptions(String topic, int partitions, boolean createTopics, short replicationFactor,
		Duration answerTimeout) {

	public KafkaLockStoreOptions {
		Objects.requireNonNull(topic, "'topic' must not be null");
		if (topic.isBlank()) {
			throw new IllegalArgumentException("'topic' must not be blank");
		}
		if (partitions < 1) {
			throw new IllegalArgumentException("'partitions' must be at least 1 but was " + partitions);
		}
		if (replicationFactor < 1) {
			throw new IllegalArgumentException("'replicationFactor' must be at least 1 but was " + replicationFactor);
		}
		if (answerTimeout.isNegative() || answerTimeout.isZero()) {
			throw new IllegalArgumentException("'answerTimeout' must be positive but was " + answerTimeout);
		}
	}

	/**
	 * Returns the default options: the topic {@code distributed-locks} with three
	 * partitions. The topics must already exist.
	 * @return the options
	 */
	public static KafkaLockStoreOptions defaults() {
		return new KafkaLockStoreOptions("distributed-locks", 3, false, (short) 3, Duration.ofSeconds(5));
	}

	/**
	 * Returns a copy with the given topic.
	 * @param topic the topic
	 * @param partitions the number of partitions
	 * @return the copy
	 */
	public KafkaLockStoreOptions withTopic(String topic, int partitions) {
		return new KafkaLockStoreOptions(topic, partitions, this.createTopics, this.replicationFactor,
				this.answerTimeout);
	}

	/**
	 * Returns a copy that creates missing topics.
	 * @param replicationFactor the number of replicas
	 * @return the copy
	 */
	public KafkaLockStoreOptions creatingTopics(int replicationFactor) {
		return new KafkaLockStoreOptions(this.topic, this.partitions, true, (short) replicationFactor,
				this.answerTimeout);
	}

	/**
	 * Returns a copy with the given response timeout.
	 * @param answerTimeout how long to wait for a response
	 * @return the copy
	 */
	public KafkaLockStoreOptions withAnswerTimeout(Duration answerTimeout) {
		return new KafkaLockStoreOptions(this.topic, this.partitions, this.createTopics, this.replicationFactor,
				answerTimeout);
	}

	String snapshotTopic() {
		return this.topic + "-snapshots";
	}

}
