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
package dev.distributedlock.store.redis.autoconfigure;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.store.redis.LettuceLockStore;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.SameLocks;
import dev.distributedlock.testsupport.StartupFailure;
import dev.distributedlock.testsupport.StoreMatrix;
import dev.distributedlock.testsupport.TlsMaterial;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.internal.HostAndPort;
import io.lettuce.core.resource.DnsResolvers;
import io.lettuce.core.resource.MappingSocketAddressResolver;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.ClientResourcesBuilderCustomizer;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.LettuceClientConfigurationBuilderCustomizer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.lettuce.RedisCredentialsProviderFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

@Tag("merge")
class LettuceLockStoreAutoConfigurationIntegrationTests {

	private final RedisServer server = RedisServer.shared();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, DataRedisAutoConfiguration.class,
				LettuceLockStoreAutoConfiguration.class, RedisLockStoreAutoConfiguration.class,
				DistributedLockAutoConfiguration.class))
		.withPropertyValues("spring.data.redis.host=" + this.server.host(),
				"spring.data.redis.port=" + this.server.port(),
				// The first connection takes long on a busy machine.
				"distributed-lock.command-timeout=5s", "distributed-lock.redis.connect-timeout=5s");

	private final ApplicationContextRunner lettuce = this.runner
		.withPropertyValues("distributed-lock.redis.client=lettuce");

	@Test
	void isUsedWhenItIsChosen() {
		this.runner.withPropertyValues("distributed-lock.redis.client=lettuce").run((context) -> {
			assertThat(context).hasSingleBean(LettuceLockStore.class).doesNotHaveBean(RedissonLockStore.class);
			StoreMatrix.assertDescribes(context.getBean(LockStore.class));
			locks(context.getBean(LockRegistry.class));
		});
	}

	@ParameterizedTest
	@CsvSource({ "lock, lock:{b11}:lock:moved:42", "shop, shop:{b11}:lock:moved:42" })
	void storeThatIsBuiltInCodeHasTheSameLocks(String keyPrefix, String storedKey) {
		Config config = new Config();
		config.useSingleServer().setAddress(this.server.url());
		RedissonClient redisson = Redisson.create(config);
		RedisURI uri = RedisURI.create(this.server.url());
		ThrowingCallable isStored = () -> assertThat(this.server.send("KEYS", "*:moved:42"))
			.asInstanceOf(InstanceOfAssertFactories.LIST)
			.contains(storedKey);
		try (RedisClient client = RedisClient.create()) {
			client.setOptions(LettuceLockStore.options(Duration.ofSeconds(30)));
			for (String configured : List.of("lettuce", "redisson")) {
				this.runner
					.withPropertyValues("distributed-lock.key-prefix=" + keyPrefix,
							"distributed-lock.redis.client=" + configured)
					.run((context) -> {
						SameLocks.verify(context, new LettuceLockStore(client, uri, keyPrefix), isStored);
						SameLocks.verify(context, new RedissonLockStore(redisson, keyPrefix), isStored);
					});
			}
		}
		finally {
			redisson.shutdown();
		}
	}

	@Test
	void isUsedWhereRedissonIsAbsent() {
		this.runner.withClassLoader(new FilteredClassLoader("org.redisson"))
			.run((context) -> locks(context.getBean(LockRegistry.class)));
	}

	@Test
	void isPreferredIfSpringBootConnectsThroughIt() {
		assertUses(this.runner, LettuceLockStore.class);
	}

	@ParameterizedTest
	@ValueSource(strings = { "distributed-lock.redis.client=redisson", "distributed-lock.redis.replicas=1",
			"spring.data.redis.cluster.nodes[0]=127.0.0.1:1", "spring.data.redis.masterreplica.nodes=127.0.0.1:1" })
	void redissonIsUsedIfItIsChosenOrNeeded(String property) {
		assertUses(this.runner.withPropertyValues(property), RedissonLockStore.class);
	}

	@Test
	void redissonIsUsedWithSentinel() {
		assertUses(this.runner.withPropertyValues("spring.data.redis.sentinel.master=main",
				"spring.data.redis.sentinel.nodes=127.0.0.1:1"), RedissonLockStore.class);
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "spring.data.redis.cluster.nodes=127.0.0.1:1", "spring.data.redis.sentinel.nodes=127.0.0.1:1" })
	void settingsThatRedissonCannotBeGivenSelectLettuce(String topology) {
		ApplicationContextRunner several = this.runner.withPropertyValues(topology)
			.withPropertyValues(topology.contains("sentinel")
					? new String[] { "spring.data.redis.sentinel.master=main" } : new String[0]);
		assertUses(several.withBean(LettuceClientConfigurationBuilderCustomizer.class,
				() -> (client) -> client.useSsl().disablePeerVerification()), LettuceLockStore.class);
		ApplicationContextRunner tokens = several.withBean(LettuceClientConfigurationBuilderCustomizer.class,
				() -> (client) -> client.redisCredentialsProviderFactory(new RedisCredentialsProviderFactory() {
				}));
		assertUses(tokens, LettuceLockStore.class);
		tokens.withPropertyValues("distributed-lock.redis.client=redisson").run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("RedisCredentialsProviderFactory");
			assertThat(analysis.getAction()).contains("'distributed-lock.redis.client' to lettuce");
		});
	}

	/** With a registry of the application, the store is not probed. */
	private static void assertUses(ApplicationContextRunner runner, Class<?> store) {
		runner.withBean(LockRegistry.class, () -> mock(LockRegistry.class))
			.withPropertyValues("distributed-lock.redis.fail-fast=false")
			.run((context) -> assertThat(context.getBean(LockRedisClient.class).managedStore().store())
				.isInstanceOf(store));
	}

	@ParameterizedTest
	@ValueSource(strings = { "lettuce", "redisson" })
	void documentedPermissionsAreSufficientAndAMissingOneFailsAtStartup(String client) throws IOException {
		String command = Files.readAllLines(Path.of("../../docs/reference/stores/redis.md"))
			.stream()
			.filter((line) -> line.startsWith("ACL SETUSER"))
			.findFirst()
			.orElseThrow();
		try (RedisServer own = RedisServer.start()) {
			own.send(command.split(" "));
			ApplicationContextRunner limited = this.runner.withPropertyValues("distributed-lock.redis.client=" + client,
					"spring.data.redis.port=" + own.port(), "spring.data.redis.username=app",
					"spring.data.redis.password=secret");
			limited.run((context) -> locks(context.getBean(LockRegistry.class)));
			own.send("ACL", "SETUSER", "app", "-getset");
			limited.run((context) -> assertThat(context.getStartupFailure())
				.hasStackTraceContaining("grant the Redis user"));
		}
	}

	@Test
	void replicasThatCannotBeWaitedForFailAtStartup() {
		ApplicationContextRunner waiting = this.runner.withPropertyValues("distributed-lock.redis.replicas=1");
		waiting.withPropertyValues("distributed-lock.redis.client=lettuce")
			.run((context) -> assertThat(context.getStartupFailure())
				.hasStackTraceContaining("set 'distributed-lock.redis.client' to redisson"));
		waiting.run((context) -> assertThat(context.getStartupFailure())
			.hasStackTraceContaining("only 0 of 1 replicas confirmed it in time"));
	}

	@Test
	void locksAreWhereTheFactoryOfTheApplicationLeads() {
		try (RedisServer own = RedisServer.start("--requirepass", "right")) {
			RedisStandaloneConfiguration configuration = new RedisStandaloneConfiguration("127.0.0.1", own.port());
			configuration.setPassword("right");
			configuration.setDatabase(3);
			LettuceConnectionFactory factory = new LettuceConnectionFactory(configuration);
			this.lettuce.withBean("own", LettuceConnectionFactory.class, () -> factory).run((context) -> {
				try (LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("lettuce", 1));
						RedisConnection connection = factory.getConnection()) {
					assertThat(lease.isValid()).isTrue();
					assertThat(connection.keyCommands().keys("*:lock:lettuce:1".getBytes(StandardCharsets.US_ASCII)))
						.hasSize(1);
				}
			});
		}
	}

	@Test
	void severalFactoriesAreRejectedUnlessOneIsPrimary() {
		ApplicationContextRunner two = this.lettuce.withBean("sessions", LettuceConnectionFactory.class,
				() -> new LettuceConnectionFactory("127.0.0.1", RedisServer.freePort()));
		two.withBean("locks", LettuceConnectionFactory.class, this::factory).run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("sessions", "locks");
			assertThat(analysis.getAction()).contains("@Primary");
		});
		two.withBean("locks", LettuceConnectionFactory.class, this::factory, (bean) -> bean.setPrimary(true))
			.run((context) -> locks(context.getBean(LockRegistry.class)));
	}

	private LettuceConnectionFactory factory() {
		return new LettuceConnectionFactory(this.server.host(), this.server.port());
	}

	@Test
	void missingFactoryIsReportedWithTheNextStep() {
		this.lettuce.withBean(RedisConnectionFactory.class, () -> mock(RedisConnectionFactory.class))
			.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("spring.data.redis.client-type", "dev.distributedlock:lock-spring-boot-starter"));
	}

	@Test
	void certificatesAreThoseOfTheApplication() throws Exception {
		TlsMaterial material = TlsMaterial.shared();
		int port = RedisServer.freePort();
		try (RedisServer tls = RedisServer.start("--tls-port", Integer.toString(port), "--tls-auth-clients", "no",
				"--tls-cert-file", material.certificate().toString(), "--tls-key-file", material.key().toString(),
				"--tls-ca-cert-file", material.certificate().toString())) {
			ApplicationContextRunner encrypted = this.lettuce.withPropertyValues("spring.data.redis.host=localhost",
					"spring.data.redis.port=" + port, "spring.data.redis.ssl.enabled=true");
			encrypted
				.withPropertyValues("spring.data.redis.ssl.bundle=locks",
						"spring.ssl.bundle.pem.locks.truststore.certificate=file:" + material.certificate())
				.run((context) -> locks(context.getBean(LockRegistry.class)));
			encrypted.run((context) -> assertThat(StartupFailure.analysis(context).getAction())
				.contains("spring.data.redis.ssl.bundle"));
		}
	}

	/**
	 * Clusters in containers announce addresses that only the application can translate.
	 */
	@Test
	void addressesAreThoseThatTheApplicationMapsThemTo() {
		HostAndPort real = HostAndPort.of(this.server.host(), this.server.port());
		this.lettuce.withPropertyValues("spring.data.redis.host=announced", "spring.data.redis.port=7")
			.withBean(ClientResourcesBuilderCustomizer.class,
					() -> (resources) -> resources.socketAddressResolver(
							MappingSocketAddressResolver.create(DnsResolvers.UNRESOLVED, (announced) -> real)))
			.run((context) -> locks(context.getBean(LockRegistry.class)));
	}

	@Test
	void applicationStoreWins() {
		this.runner.withBean(InMemoryLockStore.class)
			.withPropertyValues("distributed-lock.redis.client=lettuce")
			.run((context) -> assertThat(context).hasSingleBean(LockStore.class)
				.doesNotHaveBean(LettuceLockStore.class)
				.doesNotHaveBean(RedissonClient.class));
	}

	@Test
	void unavailableServerFailsAtStartupUnlessThatIsAllowed() {
		ApplicationContextRunner away = this.lettuce.withPropertyValues("spring.data.redis.port=1");
		away.run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("Cannot use Redis at redis://",
					"the connection was refused");
			assertThat(analysis.getAction()).contains("Check that Redis is running");
		});
		away.withPropertyValues("distributed-lock.redis.fail-fast=false")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void unneededPasswordIsReportedWithoutShowingIt() {
		this.runner
			.withPropertyValues("distributed-lock.redis.client=lettuce", "spring.data.redis.username=nobody",
					"spring.data.redis.password=s3cret")
			.run((context) -> {
				assertThat(context).hasFailed();
				// If Lettuce closes the connection first, it does not report the server's
				// response (WRONGPASS).
				assertThat(context.getStartupFailure()).hasStackTraceContaining("logging in as 'nobody'")
					.satisfies((failure) -> assertThat(failure.toString()).doesNotContain("s3cret"))
					.rootCause()
					.hasMessageMatching("WRONGPASS.*|Connection closed prematurely.*");
				assertThat(StartupFailure.analysis(context).getAction()).contains("password");
			});
	}

	private static void locks(LockRegistry locks) {
		try (LockLease lease = locks.acquire(LockRequest.of("lettuce", 1))) {
			assertThat(lease.isValid()).isTrue();
		}
	}

}
