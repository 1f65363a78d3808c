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
package dev.distributedlock.store.rabbitmq.autoconfigure;

import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the RabbitMQ lock store. Connection settings that are not
 * set here are taken from {@code spring.rabbitmq.stream.*}, or else from the
 * application's AMQP connection factory.
 *
 * @param uris initial nodes, such as 'rabbitmq-stream://a:5552', if they differ from the
 * one in 'spring.rabbitmq.stream'. For a cluster, list all nodes. The user, password and
 * virtual host in the first address are used for locks.
 * @param stream stream that contains the log of all locks. A second stream has the same
 * name with the suffix '-snapshots'.
 * @param createStreams whether to create streams that do not exist
 * @param failFast whether the application fails to start if RabbitMQ cannot be used. When
 * disabled, the application starts and reports the store as down, and locks work as soon
 * as RabbitMQ is available.
 */
@ConfigurationProperties("distributed-lock.rabbitmq")
record RabbitLockStoreProperties(@DefaultValue List<String> uris, @DefaultValue("distributed-locks") String stream,
		@DefaultValue("true") boolean createStreams, @DefaultValue("true") boolean failFast) {

	/** Omits the values because one of them may contain a password. */
	@Override
	public String toString() {
		return "distributed-lock.rabbitmq";
	}

}
