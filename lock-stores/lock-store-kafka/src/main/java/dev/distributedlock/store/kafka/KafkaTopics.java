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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import dev.distributedlock.LockStoreException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the two topics and their settings.
 */
final class KafkaTopics implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(KafkaTopics.class);

	private static final long SECONDS = 15;

	/** The smallest segment that Confluent Cloud accepts. */
	private static final int SNAPSHOT_SEGMENT = 50 << 20;

	private final Admin admin;

	private final KafkaLockStoreOptions options;

	private boolean warned;

	KafkaTopics(Admin admin, KafkaLockStoreOptions options) {
		this.admin = admin;
		this.options = options;
	}

	/**
	 * Checks whether the topics are suitable for locks; blocks.
	 * @return the id of the log topic
	 * @throws LockStoreException if they are not; the message lists the required changes
	 */
	Uuid check() throws InterruptedException {
		String log = this.options.topic();
		String snapshots = this.options.snapshotTopic();
		TopicDescription logTopic = existing(log, this.options.partitions(), logConfig());
		TopicDescription snapshotTopic = existing(snapshots, 1, newSnapshotConfig());
		List<String> mistakes = new ArrayList<>();
		partitions(logTopic, this.options.partitions(), mistakes);
		partitions(snapshotTopic, 1, mistakes);
		Map<ConfigResource, Config> configs = get("The topic configuration could not be read",
				this.admin.describeConfigs(Set.of(resource(log), resource(snapshots))).all());
		settings(logTopic, configs.get(resource(log)), logConfig(), mistakes);
		settings(snapshotTopic, configs.get(resource(snapshots)), snapshotConfig(), mistakes);
		warnOnce(logTopic);
		if (!mistakes.isEmpty()) {
			throw LockStoreException.nonRetryable("Locks cannot be stored in Kafka with its current settings: "
					+ String.join("; ", mistakes) + ". Change that with kafka-configs, or delete the topics and set "
					+ "distributed-lock.kafka.create-topics=true");
		}
		return logTopic.topicId();
	}

	private TopicDescription existing(String topic, int partitions, Map<String, String> config)
			throws InterruptedException {
		try {
			return describe(topic);
		}
		catch (LockStoreException ex) {
			if (!(ex.getCause() instanceof UnknownTopicOrPartitionException)) {
				throw ex;
			}
			if (!this.options.createTopics()) {
				throw LockStoreException.nonRetryable(
						"The topic '" + topic + "' does not exist. Create it with " + partitions + " partition(s) and "
								+ new TreeMap<>(config) + ", or set distributed-lock.kafka.create-topics=true",
						ex.getCause());
			}
		}
		NewTopic created = new NewTopic(topic, partitions, this.options.replicationFactor()).configs(config);
		try {
			get("The topic '" + topic + "' could not be created", this.admin.createTopics(List.of(created)).all());
			logger.info("Created the topic '{}' for locks: {} partitions, {} replicas", topic, partitions,
					this.options.replicationFactor());
		}
		catch (LockStoreException ex) {
			if (!(ex.getCause() instanceof TopicExistsException)) {
				throw ex;
			}
		}
		return describe(topic);
	}

	private TopicDescription describe(String topic) throws InterruptedException {
		Map<String, TopicDescription> found = get("The topic '" + topic + "' could not be read",
				this.admin.describeTopics(List.of(topic)).allTopicNames());
		return Objects.requireNonNull(found.get(topic), topic);
	}

	private Map<String, String> logConfig() {
		return Map.of(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG, "LogAppendTime", TopicConfig.CLEANUP_POLICY_CONFIG,
				TopicConfig.CLEANUP_POLICY_DELETE, TopicConfig.RETENTION_MS_CONFIG, "-1",
				TopicConfig.RETENTION_BYTES_CONFIG, "-1", TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, "false",
				TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, minInSync());
	}

	private Map<String, String> snapshotConfig() {
		return Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT,
				TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, "false", TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG,
				minInSync());
	}

	/**
	 * Kafka removes outdated snapshots only from completed segments, and each instance
	 * reads the whole topic when it starts.
	 */
	private Map<String, String> newSnapshotConfig() {
		Map<String, String> config = new HashMap<>(snapshotConfig());
		config.put(TopicConfig.SEGMENT_BYTES_CONFIG, Integer.toString(SNAPSHOT_SEGMENT));
		return config;
	}

	private String minInSync() {
		return (this.options.replicationFactor() > 1) ? "2" : "1";
	}

	private static void partitions(TopicDescription topic, int expected, List<String> mistakes) {
		if (topic.partitions().size() != expected) {
			mistakes.add("'" + topic.name() + "' has " + topic.partitions().size() + " partitions, not " + expected
					+ " as set by distributed-lock.kafka.partitions");
		}
	}

	private static void settings(TopicDescription topic, @Nullable Config config, Map<String, String> expected,
			List<String> mistakes) {
		int replicas = replicas(topic);
		expected.forEach((name, value) -> {
			ConfigEntry entry = (config != null) ? config.get(name) : null;
			String actual = (entry != null) ? entry.value() : null;
			boolean right = name.equals(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)
					? replicas < 2 || (actual != null && Integer.parseInt(actual) >= 2) : value.equals(actual);
			if (!right) {
				mistakes.add("'" + topic.name() + "' has " + name + '=' + actual + ", but needs "
						+ (name.equals(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG) ? "2" : value));
			}
		});
	}

	private static int replicas(TopicDescription topic) {
		return topic.partitions().stream().mapToInt((partition) -> partition.replicas().size()).min().orElse(1);
	}

	private void warnOnce(TopicDescription topic) {
		if (!this.warned && replicas(topic) < 2) {
			this.warned = true;
			logger.warn(
					"The lock topic '{}' has only one replica: no lock can be acquired while its broker is down, "
							+ "and all locks are lost if its disk fails. Next step: give the topic three replicas",
					topic.name());
		}
	}

	/**
	 * Reads the id of the log topic, which differs from that of another topic with the
	 * same name.
	 */
	CompletionStage<Uuid> currentId() {
		return this.admin.describeTopics(List.of(this.options.topic()))
			.allTopicNames()
			.toCompletionStage()
			.thenApply((topics) -> Objects.requireNonNull(topics.get(this.options.topic())).topicId());
	}

	/** Deletes log entries that are no longer needed. */
	CompletionStage<Void> deleteBefore(int partition, long position) {
		return this.admin
			.deleteRecords(
					Map.of(new TopicPartition(this.options.topic(), partition), RecordsToDelete.beforeOffset(position)))
			.all()
			.toCompletionStage();
	}

	/** Closes the admin client without waiting for it. */
	@Override
	public void close() {
		this.admin.close(Duration.ZERO);
	}

	private static ConfigResource resource(String topic) {
		return new ConfigResource(ConfigResource.Type.TOPIC, topic);
	}

	private static <T> T get(String what, KafkaFuture<T> future) throws InterruptedException {
		try {
			return future.get(SECONDS, TimeUnit.SECONDS);
		}
		catch (ExecutionException | TimeoutException ex) {
			throw KafkaFailure.of(what, ex);
		}
	}

}
