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

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;

import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

/**
 * One broker in this JVM, started when it is first needed and shared by all tests.
 */
final class KafkaBroker {

	private static final long SECONDS = 60;

	private static final KafkaBroker SHARED = new KafkaBroker();

	private final String servers;

	private final Admin admin;

	private KafkaBroker() {
		EmbeddedKafkaKraftBroker broker = new EmbeddedKafkaKraftBroker(1, 1);
		broker.brokerProperty("offsets.topic.replication.factor", "1");
		broker.brokerProperty("log.retention.check.interval.ms", "1000");
		broker.afterPropertiesSet();
		this.servers = broker.getBrokersAsString();
		this.admin = Admin.create(clients());
		Runtime.getRuntime().addShutdownHook(new Thread(broker::destroy));
	}

	static KafkaBroker shared() {
		return SHARED;
	}

	Map<String, Object> clients() {
		return Map.of("bootstrap.servers", this.servers);
	}

	void create(String topic, int partitions, Map<String, String> config) {
		get(this.admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(config))).all());
		// The controller answers before the broker knows of it.
		Awaitility.await(topic)
			.atMost(SECONDS, TimeUnit.SECONDS)
			.ignoreExceptions()
			.until(() -> get(this.admin.describeTopics(List.of(topic)).allTopicNames()).containsKey(topic));
	}

	void set(String topic, String name, String value) {
		AlterConfigOp set = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
		ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
		get(this.admin.incrementalAlterConfigs(Map.of(resource, List.of(set))).all());
		Awaitility.await(name + " of " + topic)
			.atMost(SECONDS, TimeUnit.SECONDS)
			.until(() -> setting(topic, name), value::equals);
	}

	String setting(String topic, String name) {
		ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
		return get(this.admin.describeConfigs(List.of(resource)).all()).get(resource).get(name).value();
	}

	void delete(String topic) {
		get(this.admin.deleteTopics(List.of(topic)).all());
	}

	void deleteBefore(String topic, long offset) {
		get(this.admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset))).all());
	}

	private static <T> T get(KafkaFuture<T> future) {
		try {
			return future.get(SECONDS, TimeUnit.SECONDS);
		}
		catch (ExecutionException | TimeoutException ex) {
			throw new IllegalStateException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

}
