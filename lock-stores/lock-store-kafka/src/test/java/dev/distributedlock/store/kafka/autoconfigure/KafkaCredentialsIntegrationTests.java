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

import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.testsupport.StartupFailure;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.test.JaasUtils;
import org.apache.kafka.common.test.KafkaClusterTestKit;
import org.apache.kafka.common.test.TestKitNodes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link KafkaLockStoreAutoConfiguration} with a broker that asks for a
 * password.
 */
class KafkaCredentialsIntegrationTests {

	private static KafkaClusterTestKit cluster;

	private final ApplicationContextRunner contexts = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(KafkaAutoConfiguration.class, KafkaLockStoreAutoConfiguration.class,
				DistributedLockAutoConfiguration.class))
		.withPropertyValues("distributed-lock.store=kafka", "distributed-lock.kafka.create-topics=true",
				"distributed-lock.kafka.replication-factor=1", "distributed-lock.command-timeout=15s",
				"spring.kafka.bootstrap-servers=" + cluster.bootstrapServers(),
				"spring.kafka.security.protocol=SASL_PLAINTEXT", "spring.kafka.properties.sasl.mechanism=PLAIN");

	@BeforeAll
	static void start() throws Exception {
		cluster = new KafkaClusterTestKit.Builder(new TestKitNodes.Builder().setCombined(false)
			.setNumBrokerNodes(1)
			.setNumControllerNodes(1)
			.setBrokerSecurityProtocol(SecurityProtocol.SASL_PLAINTEXT)
			.build()).build();
		cluster.format();
		cluster.startup();
		cluster.waitForReadyBrokers();
	}

	@AfterAll
	static void stop() throws Exception {
		if (cluster != null) {
			cluster.close();
		}
	}

	@Test
	void wrongPasswordFailsStartup() {
		assertRefused(as(JaasUtils.KAFKA_PLAIN_ADMIN, "wrong-secret"));
	}

	@Test
	void userWithoutPermissionsFailsStartup() {
		assertRefused(as(JaasUtils.KAFKA_PLAIN_USER1, JaasUtils.KAFKA_PLAIN_USER1_PASSWORD));
	}

	@Test
	void userWithPermissionsCanLock() {
		as(JaasUtils.KAFKA_PLAIN_ADMIN, JaasUtils.KAFKA_PLAIN_ADMIN_PASSWORD)
			.run((context) -> context.getBean(LockRegistry.class)
				.acquire(LockRequest.of("order", 1).waitTime(Duration.ofSeconds(20)))
				.close());
	}

	private ApplicationContextRunner as(String user, String password) {
		return this.contexts.withPropertyValues("spring.kafka.properties.sasl.jaas.config="
				+ "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"" + user
				+ "\" password=\"" + password + "\";");
	}

	private static void assertRefused(ApplicationContextRunner contexts) {
		contexts.run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("rejected the credentials").doesNotContain("secret");
			assertThat(analysis.getAction()).contains("spring.kafka.security");
		});
	}

}
