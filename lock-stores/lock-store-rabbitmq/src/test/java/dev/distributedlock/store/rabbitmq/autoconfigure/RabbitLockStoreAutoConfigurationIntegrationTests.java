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

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

import com.rabbitmq.stream.Environment;
import com.rabbitmq.stream.EnvironmentBuilder;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.health.LockHealthContributorAutoConfiguration;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.store.rabbitmq.RabbitLockStore;
import dev.distributedlock.store.rabbitmq.RabbitLockStoreOptions;
import dev.distributedlock.testsupport.LibraryThreads;
import dev.distributedlock.testsupport.RabbitServer;
import dev.distributedlock.testsupport.SameLocks;
import dev.distributedlock.testsupport.StartupFailure;
import dev.distributedlock.testsupport.StoreMatrix;
import dev.distributedlock.testsupport.TcpProxy;
import dev.distributedlock.testsupport.TlsMaterial;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;
import org.springframework.amqp.rabbit.connection.SimpleRoutingConnectionFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link RabbitLockStoreAutoConfiguration} with a real server.
 */
class RabbitLockStoreAutoConfigurationIntegrationTests {

	private final String stream = "ac-" + UUID.randomUUID();

	private final ApplicationContextRunner contexts = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, RabbitLockStoreAutoConfiguration.class,
				DistributedLockAutoConfiguration.class))
		.withPropertyValues("distributed-lock.store=rabbitmq", "distributed-lock.rabbitmq.stream=" + this.stream);

	private final ApplicationContextRunner running = this.contexts
		.withPropertyValues("distributed-lock.rabbitmq.uris=" + RabbitServer.SHARED.url());

	@BeforeAll
	static void assumePresent() {
		RabbitServer.SHARED.assumePresent();
	}

	@Test
	void locksAreHeldInRabbit() {
		this.running.run((context) -> {
			assertThat(context).hasSingleBean(RabbitLockStore.class).doesNotHaveBean(EnvironmentBuilder.class);
			StoreMatrix.assertDescribes(context.getBean(LockStore.class));
			assertThat(context.getBean(StoreAddress.class).describe())
				.isEqualTo("127.0.0.1:" + port() + ", stream '" + this.stream + "'");
			try (LockLease lease = acquire(context)) {
				assertThat(lease.isValid()).isTrue();
				this.running.run((other) -> assertThat(other.getBean(LockRegistry.class)
					.tryAcquire(LockRequest.of("order", 1).waitTime(Duration.ZERO))).isEmpty());
			}
		});
	}

	@ParameterizedTest
	@CsvSource({ "lock, moved:42", "shop, :shop:moved:42" })
	void storeThatIsBuiltInCodeHasTheSameLocks(String keyPrefix, String storedKey) {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(RabbitLockStoreAutoConfiguration.class,
					DistributedLockAutoConfiguration.class))
			.withPropertyValues("distributed-lock.key-prefix=" + keyPrefix, "distributed-lock.store=rabbitmq",
					"distributed-lock.rabbitmq.uris=" + RabbitServer.SHARED.url())
			.run((context) -> {
				RabbitLockStore store = new RabbitLockStore(Environment.builder().uri(RabbitServer.SHARED.url()),
						RabbitLockStoreOptions.defaults());
				SameLocks.verify(context, SameLocks.prefixed(store, keyPrefix), storedKey);
			});
	}

	@Test
	void applicationRabbitSettingsAreUsed() {
		this.contexts
			.withPropertyValues("spring.rabbitmq.stream.host=127.0.0.1", "spring.rabbitmq.stream.port=" + port(),
					"spring.rabbitmq.username=guest", "spring.rabbitmq.password=wrong",
					"spring.rabbitmq.stream.password=guest")
			.run((context) -> acquire(context).close());
	}

	@Test
	void connectionFactoryOfTheApplicationSuppliesHostCredentialsAndVirtualHost() {
		ApplicationContextRunner streams = this.contexts.withPropertyValues("spring.rabbitmq.stream.port=" + port(),
				"spring.rabbitmq.password=wrong");
		streams.withBean(ConnectionFactory.class, () -> factory("%2f")).run((context) -> {
			acquire(context).close();
			assertThat(context.getBean(StoreAddress.class).describe()).startsWith("127.0.0.1:");
		});
		// The server has no such virtual host, so a successful start would have used
		// another.
		for (ApplicationContextRunner nodes : List.of(streams, this.running)) {
			nodes.withBean(ConnectionFactory.class, () -> factory("staging"))
				.withPropertyValues("distributed-lock.command-timeout=1s")
				.run((context) -> assertThat(StartupFailure.analysis(context).getDescription())
					.contains("virtual host 'staging'"));
		}
	}

	@Test
	void routingConnectionFactoryRequiresALocationForLocks() {
		ApplicationContextRunner routing = this.running.withBean(SimpleRoutingConnectionFactory.class, () -> {
			SimpleRoutingConnectionFactory factory = new SimpleRoutingConnectionFactory();
			factory.setDefaultTargetConnectionFactory(factory("tenant"));
			return factory;
		}).withPropertyValues("distributed-lock.rabbitmq.uris=rabbitmq-stream://127.0.0.1:" + port());
		routing.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
			.contains("spring.rabbitmq.stream.virtual-host"));
		routing.withPropertyValues("distributed-lock.rabbitmq.uris=rabbitmq-stream://127.0.0.1:" + port() + "/%2f")
			.run((context) -> acquire(context).close());
	}

	@Test
	void streamClientOfTheApplicationMustFindTheStream() {
		ApplicationContextRunner streams = this.contexts.withPropertyValues("spring.rabbitmq.host=127.0.0.1",
				"spring.rabbitmq.stream.port=" + port());
		streams.withClassLoader(new FilteredClassLoader("org.springframework.amqp"))
			.withBean("streams", Environment.class, () -> client().build())
			.run((context) -> acquire(context).close());
		streams.withBean("streams", Environment.class, () -> mock(Environment.class))
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("distributed-lock.rabbitmq.uris"));
	}

	@Test
	void oneOfSeveralStreamClientsMustFindTheStream() {
		ApplicationContextRunner streams = this.contexts
			.withPropertyValues("spring.rabbitmq.host=127.0.0.1", "spring.rabbitmq.stream.port=" + port())
			.withBean("audit", Environment.class, () -> mock(Environment.class));
		streams.withBean("orders", Environment.class, () -> client().build())
			.run((context) -> acquire(context).close());
		streams.withBean("orders", Environment.class, () -> mock(Environment.class))
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("distributed-lock.rabbitmq.uris"));
	}

	private static ConnectionFactory factory(String virtualHost) {
		CachingConnectionFactory factory = new CachingConnectionFactory(
				URI.create("amqp://guest:guest@unused.invalid/" + virtualHost));
		factory.setAddresses("127.0.0.1:1");
		return factory;
	}

	@Test
	void applicationSslBundleIsTrusted() throws Exception {
		TlsMaterial tls = TlsMaterial.shared();
		try (TcpProxy proxy = new TcpProxy(port(), tls.serverContext().getServerSocketFactory())) {
			ApplicationContextRunner encrypted = this.contexts.withPropertyValues(
					"spring.rabbitmq.stream.host=localhost", "spring.rabbitmq.stream.port=" + proxy.port(),
					"spring.ssl.bundle.pem.mq.truststore.certificate=" + tls.certificate().toUri());
			encrypted.withPropertyValues("spring.rabbitmq.stream.ssl.bundle=mq")
				.run((context) -> acquire(context).close());
			encrypted
				.withPropertyValues("spring.rabbitmq.stream.ssl.enabled=true", "distributed-lock.command-timeout=1s")
				.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
					.contains("spring.rabbitmq.stream.ssl.bundle"));
		}
	}

	@Test
	void applicationClientTakesPrecedence() {
		this.contexts.withPropertyValues("distributed-lock.rabbitmq.uris=rabbitmq-stream://127.0.0.1:1")
			.withBean("own", EnvironmentBuilder.class, RabbitLockStoreAutoConfigurationIntegrationTests::client)
			.run((context) -> acquire(context).close());
	}

	@Test
	void severalClientsAreRejected() {
		this.contexts
			.withBean("one", EnvironmentBuilder.class, RabbitLockStoreAutoConfigurationIntegrationTests::client)
			.withBean("two", EnvironmentBuilder.class, RabbitLockStoreAutoConfigurationIntegrationTests::client)
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("[one, two]");
				assertThat(analysis.getAction()).contains("@Primary");
			});
	}

	@Test
	void userDefinedStoreTakesPrecedence() {
		this.running.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasSingleBean(LockStore.class)
				.doesNotHaveBean(RabbitLockStore.class));
	}

	@Test
	void rabbitIsNotUsedIfAnotherStoreIsConfigured() {
		this.running.withPropertyValues("distributed-lock.store=other")
			.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(RabbitLockStore.class));
	}

	@Test
	void disabledLocksNeedNoRabbit() {
		this.contexts.withPropertyValues("distributed-lock.enabled=false")
			.withBean("own", LockStore.class, InMemoryLockStore::new)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(RabbitLockStore.class));
	}

	@Test
	void missingStoreIsReportedWithTheDependencyToAdd() {
		this.running.withClassLoader(new FilteredClassLoader(RabbitLockStore.class))
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("dev.distributedlock:lock-store-rabbitmq"));
	}

	@Test
	void missingStreamFailsStartup() {
		this.running.withPropertyValues("distributed-lock.rabbitmq.create-streams=false").run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains(this.stream)
				.contains("distributed-lock.rabbitmq.create-streams=true");
			assertThat(analysis.getAction()).contains("distributed-lock.rabbitmq.fail-fast");
		});
	}

	@Test
	void wrongPasswordFailsStartupAndIsNotShown() {
		this.contexts
			.withPropertyValues("distributed-lock.rabbitmq.uris=rabbitmq-stream://guest:secret@127.0.0.1:" + port())
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("127.0.0.1:" + port()).doesNotContain("secret");
				assertThat(analysis.getAction()).contains("spring.rabbitmq.stream.username");
			});
	}

	@Test
	void invalidAddressFailsStartupAndIsNotShown() {
		for (String uri : new String[] { "rabbitmq-stream://guest:se cret@a:1", "amqp://guest:secret@a:5672",
				"rabbitmq-stream://guest:secret@rabbit_1:5552" }) {
			this.contexts.withPropertyValues("distributed-lock.rabbitmq.uris=" + uri).run((context) -> {
				assertThat(StartupFailure.analysis(context).getDescription())
					.contains("distributed-lock.rabbitmq.uris");
				assertThat(Throwables.getStackTrace(context.getStartupFailure())).contains("RabbitTarget")
					.doesNotContain("cret@");
			});
		}
	}

	@Test
	void unavailableServerFailsStartup() {
		this.contexts
			.withPropertyValues("distributed-lock.rabbitmq.uris=rabbitmq-stream://127.0.0.1:1",
					"distributed-lock.command-timeout=1s")
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("127.0.0.1:1");
				assertThat(analysis.getAction()).contains("rabbitmq-plugins enable rabbitmq_stream");
			});
	}

	@Test
	void unavailableServerDoesNotFailStartupIfFailFastIsDisabled() {
		this.contexts.withConfiguration(AutoConfigurations.of(LockHealthContributorAutoConfiguration.class))
			.withPropertyValues("distributed-lock.rabbitmq.uris=rabbitmq-stream://127.0.0.1:1",
					"distributed-lock.rabbitmq.fail-fast=false", "distributed-lock.command-timeout=1s")
			.run((context) -> {
				assertThat(context).hasNotFailed().hasSingleBean(RabbitLockStore.class);
				assertThat(context.getBean(HealthIndicator.class).health().getStatus()).isEqualTo(Status.DOWN);
			});
	}

	@Test
	void streamWithoutANameIsRejected() {
		this.running.withPropertyValues("distributed-lock.rabbitmq.stream=")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("distributed-lock.rabbitmq.stream"));
	}

	@Test
	void noThreadIsLeft() {
		this.running.run((context) -> acquire(context).close());
		LibraryThreads.assertNone("distributed-lock-rabbitmq-", "rabbitmq-stream-");
	}

	private static int port() {
		return URI.create(RabbitServer.SHARED.url()).getPort();
	}

	private static EnvironmentBuilder client() {
		return Environment.builder().uri(RabbitServer.SHARED.url());
	}

	private static LockLease acquire(AssertableApplicationContext context) {
		return context.getBean(LockRegistry.class)
			.acquire(LockRequest.of("order", 1).waitTime(Duration.ofSeconds(20)).leaseTime(Duration.ofSeconds(30)));
	}

}
