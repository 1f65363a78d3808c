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
import java.util.UUID;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.kafka.KafkaLockStore;
import dev.distributedlock.store.kafka.KafkaLockStoreOptions;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.testsupport.LibraryThreads;
import dev.distributedlock.testsupport.SameLocks;
import dev.distributedlock.testsupport.StartupFailure;
import dev.distributedlock.testsupport.StoreMatrix;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link KafkaLockStoreAutoConfiguration} with a real broker.
 */
class KafkaLockStoreAutoConfigurationIntegrationTests {

	private static final EmbeddedKafkaKraftBroker BROKER = new EmbeddedKafkaKraftBroker(1, 1);

	private final String topic = "ac-" + UUID.randomUUID();

	private final ApplicationContextRunner contexts = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(KafkaLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class))
		.withPropertyValues("distributed-lock.store=kafka", "distributed-lock.kafka.topic=" + this.topic,
				"distributed-lock.kafka.partitions=1", "distributed-lock.kafka.create-topics=true",
				"distributed-lock.kafka.replication-factor=1");

	private final ApplicationContextRunner own = this.contexts
		.withPropertyValues("distributed-lock.kafka.bootstrap-servers=" + BROKER.getBrokersAsString());

	@BeforeAll
	static void start() {
		BROKER.brokerProperty("offsets.topic.replication.factor", "1");
		BROKER.afterPropertiesSet();
	}

	@AfterAll
	static void stop() {
		BROKER.destroy();
	}

	@Test
	void locksAreHeldInKafka() {
		this.own.run((context) -> {
			assertThat(context).hasSingleBean(KafkaLockStore.class);
			StoreMatrix.assertDescribes(context.getBean(LockStore.class));
			assertThat(context.getBean(StoreAddress.class).describe()).contains(BROKER.getBrokersAsString())
				.contains("topic '" + this.topic + "'");
			try (LockLease lease = acquire(context)) {
				assertThat(lease.isValid()).isTrue();
				this.own.run((other) -> assertThat(other.getBean(LockRegistry.class)
					.tryAcquire(LockRequest.of("order", 1).waitTime(Duration.ZERO))).isEmpty());
			}
		});
	}

	@ParameterizedTest
	@CsvSource({ "lock, moved:42", "shop, :shop:moved:42" })
	void storeThatIsBuiltInCodeHasTheSameLocks(String keyPrefix, String storedKey) {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(KafkaLockStoreAutoConfiguration.class,
					DistributedLockAutoConfiguration.class))
			.withPropertyValues("distributed-lock.key-prefix=" + keyPrefix, "distributed-lock.store=kafka",
					"distributed-lock.kafka.bootstrap-servers=" + BROKER.getBrokersAsString(),
					"distributed-lock.kafka.create-topics=true", "distributed-lock.kafka.replication-factor=1")
			.run((context) -> {
				KafkaLockStore store = new KafkaLockStore(Map.of("bootstrap.servers", BROKER.getBrokersAsString()),
						KafkaLockStoreOptions.defaults());
				SameLocks.verify(context, SameLocks.prefixed(store, keyPrefix), storedKey);
			});
	}

	@Test
	void applicationKafkaSettingsAreUsed() {
		this.contexts.withConfiguration(AutoConfigurations.of(KafkaAutoConfiguration.class))
			.withPropertyValues("spring.kafka.bootstrap-servers=" + BROKER.getBrokersAsString())
			.run((context) -> acquire(context).close());
	}

	@Test
	void clientsForAnotherClusterThanTheAdminRequireAnAddressForLocks() {
		ApplicationContextRunner boot = this.contexts
			.withConfiguration(AutoConfigurations.of(KafkaAutoConfiguration.class))
			.withPropertyValues("spring.kafka.bootstrap-servers=" + BROKER.getBrokersAsString());
		ApplicationContextRunner ownFactory = boot.withBean(ProducerFactory.class,
				() -> new DefaultKafkaProducerFactory<>(Map.of("bootstrap.servers", "other:9092")));
		for (ApplicationContextRunner elsewhere : List.of(ownFactory,
				boot.withPropertyValues("spring.kafka.consumer.bootstrap-servers=other:9092"),
				boot.withPropertyValues("spring.cloud.stream.kafka.binder.brokers=other:9092"))) {
			elsewhere.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains(BROKER.getBrokersAsString(), "other:9092");
				assertThat(analysis.getAction()).contains("distributed-lock.kafka.properties.bootstrap.servers");
			});
		}
		ownFactory
			.withPropertyValues("distributed-lock.kafka.properties.bootstrap.servers=" + BROKER.getBrokersAsString())
			.run((context) -> acquire(context).close());
	}

	@Test
	void unconfiguredFactoriesAreIgnoredWithACustomAdmin() {
		this.contexts.withConfiguration(AutoConfigurations.of(KafkaAutoConfiguration.class))
			.withBean(KafkaAdmin.class, () -> admin())
			.run((context) -> acquire(context).close());
	}

	@Test
	void severalKafkasAreRejected() {
		this.contexts.withBean("one", KafkaAdmin.class, () -> admin())
			.withBean("two", KafkaAdmin.class, () -> admin())
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("[one, two]");
				assertThat(analysis.getAction()).contains("@Primary");
			});
	}

	@Test
	void missingAddressIsReportedWithThePropertyToSet() {
		this.contexts.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
			.contains("distributed-lock.kafka.bootstrap-servers")
			.contains("spring.kafka.bootstrap-servers"));
	}

	@Test
	void applicationWithoutSpringKafkaNamesItsServers() {
		this.own.withClassLoader(new FilteredClassLoader("org.springframework.kafka"))
			.run((context) -> acquire(context).close());
	}

	@Test
	void userDefinedStoreTakesPrecedence() {
		this.own.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasSingleBean(LockStore.class).doesNotHaveBean(KafkaLockStore.class));
	}

	@Test
	void kafkaIsNotUsedIfAnotherStoreIsConfigured() {
		this.own.withPropertyValues("distributed-lock.store=other")
			.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(KafkaLockStore.class));
	}

	@Test
	void disabledLocksNeedNoKafka() {
		this.own
			.withPropertyValues("distributed-lock.enabled=false",
					"distributed-lock.kafka.bootstrap-servers=127.0.0.1:1")
			.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(KafkaLockStore.class));
	}

	@Test
	void missingStoreIsReportedWithTheDependencyToAdd() {
		this.own.withClassLoader(new FilteredClassLoader(KafkaLockStore.class))
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("dev.distributedlock:lock-store-kafka"));
	}

	@Test
	void missingTopicFailsStartup() {
		this.own.withPropertyValues("distributed-lock.kafka.create-topics=false").run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains(this.topic)
				.contains("distributed-lock.kafka.create-topics=true");
			assertThat(analysis.getAction()).contains("distributed-lock.kafka.fail-fast");
		});
	}

	@Test
	void topicWithAnUnsafeSettingFailsStartup() {
		this.own.run((context) -> acquire(context).close());
		this.own.withPropertyValues("distributed-lock.kafka.partitions=2")
			.run((context) -> assertThat(StartupFailure.analysis(context).getDescription())
				.contains("has 1 partitions, not 2")
				.contains("distributed-lock.kafka.partitions"));
	}

	@Test
	void unavailableBrokerFailsStartup() {
		this.contexts
			.withPropertyValues("distributed-lock.kafka.bootstrap-servers=127.0.0.1:1",
					"distributed-lock.command-timeout=1s")
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("127.0.0.1:1");
				assertThat(analysis.getAction()).contains("brokers are running");
			});
	}

	@Test
	void unavailableBrokerDoesNotFailStartupIfFailFastIsDisabled() {
		this.contexts
			.withPropertyValues("distributed-lock.kafka.bootstrap-servers=127.0.0.1:1",
					"distributed-lock.kafka.fail-fast=false")
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(KafkaLockStore.class));
	}

	@Test
	void invalidValuesAreRejected() {
		this.own.withPropertyValues("distributed-lock.kafka.partitions=0")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("distributed-lock.kafka")
				.hasMessageContaining("'partitions' must be at least 1"));
	}

	@Test
	void secretsAreNotShown() {
		KafkaTarget target = new KafkaTarget(Map.of("bootstrap.servers", "a:1", "sasl.jaas.config", "password=secret"));
		assertThat(target.toString()).isEqualTo("a:1");
	}

	@Test
	void noThreadIsLeft() {
		this.own.run((context) -> acquire(context).close());
		LibraryThreads.assertNone("distributed-lock-kafka-");
	}

	private static KafkaAdmin admin() {
		return new KafkaAdmin(Map.of("bootstrap.servers", BROKER.getBrokersAsString()));
	}

	private static LockLease acquire(AssertableApplicationContext context) {
		return context.getBean(LockRegistry.class)
			.acquire(LockRequest.of("order", 1).waitTime(Duration.ofSeconds(20)).leaseTime(Duration.ofSeconds(30)));
	}

}
