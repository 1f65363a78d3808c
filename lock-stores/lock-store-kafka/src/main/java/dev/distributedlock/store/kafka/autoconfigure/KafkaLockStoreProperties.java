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
package dev.distributedlock.store.kafka.autoconfigure;

import java.util.List;
import java.util.Map;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the Kafka lock store. The broker addresses and credentials
 * are taken from {@code spring.kafka.*}, unless bootstrap servers are set here.
 *
 * @param bootstrapServers initial brokers, if locks are stored in a different Kafka
 * cluster than the one in 'spring.kafka'. If set, nothing is taken from 'spring.kafka'.
 * @param properties additional client properties, such as 'security.protocol'. Properties
 * that the locks depend on cannot be changed.
 * @param topic topic that contains the log of all locks. A second topic has the same name
 * with the suffix '-snapshots'.
 * @param partitions number of partitions in the topic. Must be the same in all instances
 * and must not change while the topic exists.
 * @param createTopics whether to create topics that do not exist
 * @param replicationFactor number of replicas for created topics. With more than one
 * replica, at least two must be in sync.
 * @param failFast whether the application fails to start if Kafka cannot be used. When
 * disabled, the application starts and reports the store as down, and locks work as soon
 * as Kafka is available.
 */
@ConfigurationProperties("distributed-lock.kafka")
record KafkaLockStoreProperties(@DefaultValue List<String> bootstrapServers,
		@DefaultValue Map<String, String> properties, @DefaultValue("distributed-locks") String topic,
		@DefaultValue("3") int partitions, boolean createTopics, @DefaultValue("3") short replicationFactor,
		@DefaultValue("true") boolean failFast) {

	/** Omits the values because one of them may contain a password. */
	@Override
	public String toString() {
		return "distributed-lock.kafka";
	}

}
