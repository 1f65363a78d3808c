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

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.distributedlock.autoconfigure.store.LockClient;
import dev.distributedlock.store.kafka.autoconfigure.KafkaLockStoreAutoConfiguration.KafkaTargetSource;
import org.apache.kafka.clients.CommonClientConfigs;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.ProducerFactory;

/**
 * The connection settings of an application that uses Spring for Apache Kafka.
 */
final class SpringKafkaTargets implements KafkaTargetSource {

	private final ObjectProvider<KafkaAdmin> admins;

	private final ObjectProvider<ProducerFactory<?, ?>> producers;

	private final ObjectProvider<ConsumerFactory<?, ?>> consumers;

	private final Environment environment;

	SpringKafkaTargets(ObjectProvider<KafkaAdmin> admins, ObjectProvider<ProducerFactory<?, ?>> producers,
			ObjectProvider<ConsumerFactory<?, ?>> consumers, Environment environment) {
		this.admins = admins;
		this.producers = producers;
		this.consumers = consumers;
		this.environment = environment;
	}

	@Override
	public KafkaTarget get() {
		LockClient<KafkaAdmin> admin = LockClient.ofTheApplication(this.admins, "the application's Kafka");
		if (admin == null) {
			throw KafkaDiagnosis.unconfigured();
		}
		return new KafkaTarget(admin.client().getConfigurationProperties());
	}

	@Override
	public List<KafkaTarget> clients() {
		// Other factory types do not necessarily expose their settings.
		List<Map<String, Object>> settings = new ArrayList<>();
		this.producers.stream()
			.filter(DefaultKafkaProducerFactory.class::isInstance)
			.forEach((factory) -> settings.add(factory.getConfigurationProperties()));
		this.consumers.stream()
			.filter(DefaultKafkaConsumerFactory.class::isInstance)
			.forEach((factory) -> settings.add(factory.getConfigurationProperties()));
		// The factories of Spring Cloud Stream are not beans.
		Binder.get(this.environment)
			.bind("spring.cloud.stream.kafka.binder.brokers", Bindable.listOf(String.class))
			.ifBound((brokers) -> settings.add(Map.of(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, brokers)));
		return settings.stream().map(KafkaTarget::new).toList();
	}

}
