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

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.StoreAddress;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.redis.SentinelGroup;
import dev.distributedlock.store.redis.TenantMapper;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.RespClient;
import dev.distributedlock.testsupport.StartupFailure;
import dev.distributedlock.testsupport.TlsMaterial;
import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.protocol.ProtocolVersion;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.LettuceClientOptionsBuilderCustomizer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.RedisStaticMasterReplicaConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that locks are where the application's data is, and that startup proves it.
 */
@Tag("merge")
@ExtendWith(OutputCaptureExtension.class)
class LocationIntegrationTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private static final String UNVERIFIED = "Could not verify";

	private static RedisServer server;

	private final ApplicationContextRunner contexts = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(DataRedisAutoConfiguration.class, LettuceLockStoreAutoConfiguration.class,
						RedisLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class))
		.withPropertyValues("spring.data.redis.host=127.0.0.1", "spring.data.redis.port=" + server.port(),
				// The first connection takes long on a busy machine.
				"distributed-lock.command-timeout=15s", "distributed-lock.redis.connect-timeout=15s");

	@BeforeAll
	static void start() {
		server = RedisServer.start();
	}

	@AfterAll
	static void stop() {
		if (server != null) {
			server.close();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "lettuce", "redisson" })
	void primaryFactoryWinsOverPropertiesEvenBehindAProxy(String client, CapturedOutput output) {
		this.contexts.withPropertyValues("distributed-lock.redis.client=" + client)
			.withBean("sessions", RedisConnectionFactory.class, () -> factory(1))
			.withBean("shop", RedisConnectionFactory.class, () -> {
				LettuceConnectionFactory target = factory(2);
				target.start();
				return (RedisConnectionFactory) new ProxyFactory(target).getProxy();
			}, (bean) -> bean.setPrimary(true))
			.run((context) -> assertLocksIn(context, server, 2, ""));
		assertThat(output).doesNotContain(UNVERIFIED);
	}

	@Test
	void severalFactoriesWithoutAPrimaryOneAreRejectedUnlessLocksHaveAUrl() {
		ApplicationContextRunner two = this.contexts
			.withBean("sessions", RedisConnectionFactory.class, () -> factory(1))
			.withBean("shop", RedisConnectionFactory.class, () -> factory(2));
		two.run((context) -> assertThat(StartupFailure.analysis(context).getDescription()).contains("sessions",
				"shop"));
		for (String client : List.of("lettuce", "redisson")) {
			two.withPropertyValues("distributed-lock.redis.url=" + server.url() + "/3",
					"distributed-lock.redis.client=" + client)
				.run((context) -> assertLocksIn(context, server, 3, ""));
		}
	}

	@Test
	void invalidUrlIsNamedButNotShown() {
		this.contexts.withPropertyValues("distributed-lock.redis.url=redis-sentinel://s3cret@host#main")
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("distributed-lock.redis.url").doesNotContain("s3cret");
				assertThat(analysis.getAction()).contains("LockStore");
			});
	}

	@Test
	void redissonClientAndFactoryThatDisagreeAreSettledByTheClientProperty(CapturedOutput output) {
		ApplicationContextRunner both = withRedisson(config(4));
		both.run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("RedissonClient bean 'redisson'", "database 4",
					"'redisConnectionFactory'", server.url() + " (standalone, TLS off");
			assertThat(analysis.getAction()).contains("distributed-lock.redis.client", "distributed-lock.redis.url");
		});
		both.withPropertyValues("distributed-lock.redis.client=redisson")
			.run((context) -> assertLocksIn(context, server, 4, ""));
		both.withPropertyValues("distributed-lock.redis.client=lettuce")
			.run((context) -> assertLocksIn(context, server, 0, ""));
		both.withPropertyValues("distributed-lock.redis.fail-fast=false")
			.run((context) -> Awaitility.await("the mismatch is logged")
				.atMost(PATIENCE)
				.until(() -> output.getAll()
					.lines()
					.anyMatch((line) -> line.contains("ERROR") && line.contains("uses another server or database"))));
	}

	/** Redisson returns the object from which it has copied its configuration. */
	@Test
	void configurationThatWasReusedForAnotherClientIsDetected() {
		Config config = config(0);
		this.contexts.withPropertyValues("distributed-lock.redis.client=redisson")
			.withBean(RedissonClient.class, () -> {
				RedissonClient client = Redisson.create(config);
				config.useSingleServer().setDatabase(5);
				return client;
			}, (bean) -> bean.setDestroyMethodName("shutdown"))
			.run((context) -> assertThat(StartupFailure.analysis(context).getDescription())
				.contains("uses another server or database"));
	}

	@Test
	void factoryOfAnUnknownTypeMustAgreeWithTheProperties() {
		ApplicationContextRunner decorated = this.contexts.withBean("shop", RedisConnectionFactory.class, () -> {
			LettuceConnectionFactory target = factory(6);
			target.start();
			return (RedisConnectionFactory) Proxy.newProxyInstance(getClass().getClassLoader(),
					new Class<?>[] { RedisConnectionFactory.class, DisposableBean.class },
					(proxy, method, arguments) -> method.invoke(target, arguments));
		});
		decorated.run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("'shop'", server.url());
			assertThat(analysis.getAction()).contains("distributed-lock.redis.url");
		});
		decorated.withPropertyValues("spring.data.redis.database=6")
			.run((context) -> assertLocksIn(context, server, 6, ""));
	}

	@Test
	void checkThatCannotRunIsLogged(CapturedOutput output) {
		withRedisson(config(0)).withPropertyValues("spring.data.redis.port=1")
			.run((context) -> assertLocksIn(context, server, 0, ""));
		assertThat(output).contains(UNVERIFIED, "'redisConnectionFactory': the connection was refused");
	}

	@Test
	@Tag("boot4")
	void applicationThatReadsFromReplicasIsVerifiedInItsDatabase(CapturedOutput output) {
		try (SentinelGroup group = new SentinelGroup()) {
			this.contexts
				.withPropertyValues("spring.data.redis.password=" + SentinelGroup.PASSWORD,
						"spring.data.redis.lettuce.read-from=replica")
				.withBean(RedisStaticMasterReplicaConfiguration.class, () -> {
					RedisStaticMasterReplicaConfiguration nodes = new RedisStaticMasterReplicaConfiguration("127.0.0.1",
							group.getReplica().port())
						.node("127.0.0.1", group.getMaster().port());
					nodes.setPassword(SentinelGroup.PASSWORD);
					nodes.setDatabase(7);
					return nodes;
				})
				.run((context) -> assertLocksIn(context, group.getMaster(), 7, ""));
		}
		assertThat(output).doesNotContain(UNVERIFIED);
	}

	@Test
	void constantPartOfANameMapperStaysAndIsShownWithTheAddress(CapturedOutput output) {
		Config config = config(0);
		TenantMapper.setOnServers(config);
		TenantMapper.as("startup", () -> withRedisson(config).run((context) -> {
			assertLocksIn(context, server, 0, "staging:");
			try (LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("listed"))) {
				assertThat(context.getBean(LockStore.class).list(null, 10)).succeedsWithin(PATIENCE)
					.asInstanceOf(InstanceOfAssertFactories.LIST)
					.hasSize(1);
				assertThat(lease.isValid()).isTrue();
			}
			assertThat(context.getBean(StoreAddress.class).describe()).contains(server.url(), "'redisson'",
					"staging:*");
		}));
		assertThat(output).doesNotContain(UNVERIFIED);
	}

	@Test
	void nameMapperThatNeedsATenantIsRejected() {
		TenantMapper.as("startup", () -> withRedisson(TenantMapper.set(config(0), true)).run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("TenantMapper", "'redisson'");
			assertThat(analysis.getAction()).contains("no tenant", "distributed-lock.redis.url");
		}));
	}

	@Test
	void lettuceStartsFromTheOptionsOfTheApplication() {
		this.contexts
			.withBean(LettuceClientOptionsBuilderCustomizer.class,
					() -> (options) -> options.protocolVersion(ProtocolVersion.RESP2).requestQueueSize(10))
			.run((context) -> {
				ClientOptions options = ((AbstractRedisClient) context.getBean(LockRedisClient.class).client())
					.getOptions();
				assertThat(options.getConfiguredProtocolVersion()).isEqualTo(ProtocolVersion.RESP2);
				assertThat(options.getRequestQueueSize()).isEqualTo(ClientOptions.DEFAULT_REQUEST_QUEUE_SIZE);
				assertThat(options.isAutoReconnect()).isFalse();
			});
	}

	@Test
	void tlsThatIsSetInCodeWorksOrNamesTheClientProperty() throws Exception {
		TlsMaterial material = TlsMaterial.shared();
		int port = RedisServer.freePort();
		try (RedisServer tls = RedisServer.start("--tls-port", Integer.toString(port), "--tls-auth-clients", "no",
				"--tls-cert-file", material.certificate().toString(), "--tls-key-file", material.key().toString(),
				"--tls-ca-cert-file", material.certificate().toString())) {
			ApplicationContextRunner own = this.contexts.withBean("shop", RedisConnectionFactory.class,
					() -> new LettuceConnectionFactory(new RedisStandaloneConfiguration("127.0.0.1", port),
							LettuceClientConfiguration.builder().useSsl().disablePeerVerification().build()));
			own.run((context) -> assertLocksIn(context, tls, 0, ""));
			own.withPropertyValues("distributed-lock.redis.client=redisson")
				.run((context) -> assertThat(StartupFailure.analysis(context).getAction()).contains("'shop'",
						"'distributed-lock.redis.client' to lettuce"));
		}
	}

	private ApplicationContextRunner withRedisson(Config config) {
		return this.contexts.withBean("redisson", RedissonClient.class, () -> Redisson.create(config),
				(bean) -> bean.setDestroyMethodName("shutdown"));
	}

	private static Config config(int database) {
		Config config = new Config().setThreads(1).setNettyThreads(1);
		config.useSingleServer()
			.setAddress(server.url())
			.setDatabase(database)
			.setConnectionMinimumIdleSize(1)
			.setTimeout(15_000);
		return config;
	}

	private static LettuceConnectionFactory factory(int database) {
		RedisStandaloneConfiguration configuration = new RedisStandaloneConfiguration("127.0.0.1", server.port());
		configuration.setDatabase(database);
		return new LettuceConnectionFactory(configuration);
	}

	private static void assertLocksIn(AssertableApplicationContext context, RedisServer redis, int database,
			String prefix) {
		String key = UUID.randomUUID().toString();
		try (LockLease lease = context.getBean(LockRegistry.class).acquire(LockRequest.of("where", key));
				RespClient client = redis.client()) {
			client.send("SELECT", Integer.toString(database));
			assertThat(client.send("KEYS", prefix + "lock:{b??}:lock:where:" + key))
				.asInstanceOf(InstanceOfAssertFactories.LIST)
				.hasSize(1);
			assertThat(lease.isValid()).isTrue();
		}
	}

}
