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

import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.store.ConditionalOnLockStore;
import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.autoconfigure.store.StoreProbe;
import dev.distributedlock.store.kafka.KafkaLockStore;
import dev.distributedlock.store.kafka.KafkaLockStoreOptions;
import dev.distributedlock.store.log.LogLockStore;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.producer.Producer;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.ProducerFactory;

/**
 * Auto-configuration for the Kafka lock store, enabled by
 * {@code distributed-lock.store=kafka}. The store has its own clients. They are created
 * from the properties of the application's {@link KafkaAdmin}, that is
 * {@code spring.kafka.*}, or from {@code distributed-lock.kafka.*} alone.
 * <p>
 * The store is created when the registry requests it at startup.
 */
@AutoConfiguration(afterName = "org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration",
		beforeName = "dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration")
@ConditionalOnClass({ DistributedLockProperties.class, KafkaLockStore.class, Producer.class })
@ConditionalOnLockStore("kafka")
@EnableConfigurationProperties({ DistributedLockProperties.class, KafkaLockStoreProperties.class })
public final class KafkaLockStoreAutoConfiguration {

	@Bean("dev.distributedlock.kafkaTarget")
	@Lazy
	KafkaTarget distributedLockKafkaTarget(KafkaLockStoreProperties properties,
			ObjectProvider<KafkaTargetSource> sources) {
		List<String> servers = properties.bootstrapServers();
		if (!servers.isEmpty()) {
			return new KafkaTarget(Map.of(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, String.join(",", servers)))
				.with(properties.properties());
		}
		KafkaTargetSource source = sources.getIfAvailable();
		if (source == null) {
			throw KafkaDiagnosis.unconfigured();
		}
		KafkaTarget target = source.get().with(properties.properties());
		if (!properties.properties().containsKey(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG)) {
			source.clients().forEach(target::requireSameCluster);
		}
		return target;
	}

	@Bean("dev.distributedlock.store")
	@Lazy
	KafkaLockStore distributedLockStore(KafkaTarget target, DistributedLockProperties properties,
			KafkaLockStoreProperties kafkaProperties) {
		KafkaLockStoreOptions options = options(properties, kafkaProperties);
		KafkaLockStore store = new KafkaLockStore(target.clients(), options);
		StoreProbe.check(store, target.description(), kafkaProperties.failFast(),
				options.responseTimeout().multipliedBy(2), StoreProbe.REPLAY_ATTEMPTS, KafkaDiagnosis::unavailable);
		return store;
	}

	@Bean("dev.distributedlock.storeAddress")
	@Lazy
	StoreAddress distributedLockStoreAddress(KafkaTarget target, KafkaLockStoreProperties properties) {
		return () -> target.description() + ", topic '" + properties.topic() + "'";
	}

	private static KafkaLockStoreOptions options(DistributedLockProperties properties,
			KafkaLockStoreProperties kafkaProperties) {
		Duration configured = properties.commandTimeout();
		Duration timeout = (configured != null) ? configured : LogLockStore.RESPONSE_TIMEOUT;
		return ConfiguredValues.use("distributed-lock.kafka",
				"topic=" + kafkaProperties.topic() + ", partitions=" + kafkaProperties.partitions(),
				() -> new KafkaLockStoreOptions(kafkaProperties.topic(), kafkaProperties.partitions(),
						kafkaProperties.createTopics(), kafkaProperties.replicationFactor(), timeout));
	}

	/**
	 * Provides the connection target if the application knows it. Not a
	 * {@link java.util.function.Supplier}: Spring Cloud Stream looks for such beans, and
	 * may publish what they return.
	 */
	interface KafkaTargetSource {

		KafkaTarget get();

		/** Returns the targets of the application's producers and consumers. */
		List<KafkaTarget> clients();

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(KafkaAdmin.class)
	static final class KafkaAdminConfiguration {

		@Bean("dev.distributedlock.kafkaTargetSource")
		KafkaTargetSource distributedLockKafkaTargetSource(ObjectProvider<KafkaAdmin> admins,
				ObjectProvider<ProducerFactory<?, ?>> producers, ObjectProvider<ConsumerFactory<?, ?>> consumers,
				Environment environment) {
			return new SpringKafkaTargets(admins, producers, consumers, environment);
		}

	}

}
