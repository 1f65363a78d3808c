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
import java.util.Objects;

import dev.distributedlock.internal.Padding;

/**
 * Options for a {@link KafkaLockStore}.
 *
 * @param topic the log topic, which all instances share; snapshots are stored under the
 * same name with the suffix {@code -snapshots}
 * @param partitions the number of partitions, which must be the same in all instances
 * @param createTopics whether to create topics that do not exist
 * @param replicationFactor the replication factor for created topics
 * @param responseTimeout how long to wait for a response
 */
public record KafkaLockStoreOptions(String topic, int partitions, boolean createTopics, short replicationFactor,
		Duration responseTimeout) {

	public KafkaLockStoreOptions {
		Objects.requireNonNull(topic, "'topic' must not be null");
		if (topic.isBlank()) {
			throw new IllegalArgumentException("'topic' must not be blank");
		}
		Padding.reject("topic", topic);
		if (partitions < 1) {
			throw new IllegalArgumentException("'partitions' must be at least 1 but was " + partitions);
		}
		if (replicationFactor < 1) {
			throw new IllegalArgumentException("'replicationFactor' must be at least 1 but was " + replicationFactor);
		}
		if (responseTimeout.isNegative() || responseTimeout.isZero()) {
			throw new IllegalArgumentException("'responseTimeout' must be positive but was " + responseTimeout);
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
				this.responseTimeout);
	}

	/**
	 * Returns a copy that creates missing topics.
	 * @param replicationFactor the number of replicas
	 * @return the copy
	 */
	public KafkaLockStoreOptions creatingTopics(int replicationFactor) {
		return new KafkaLockStoreOptions(this.topic, this.partitions, true, (short) replicationFactor,
				this.responseTimeout);
	}

	/**
	 * Returns a copy with the given response timeout.
	 * @param responseTimeout how long to wait for a response
	 * @return the copy
	 */
	public KafkaLockStoreOptions withResponseTimeout(Duration responseTimeout) {
		return new KafkaLockStoreOptions(this.topic, this.partitions, this.createTopics, this.replicationFactor,
				responseTimeout);
	}

	String snapshotTopic() {
		return this.topic + "-snapshots";
	}

}
