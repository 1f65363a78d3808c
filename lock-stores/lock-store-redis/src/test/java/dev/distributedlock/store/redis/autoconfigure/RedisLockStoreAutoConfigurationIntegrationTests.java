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
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.StartupFailure;
import dev.distributedlock.testsupport.StoreMatrix;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.assertj.core.util.Throwables;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link RedisLockStoreAutoConfiguration} with a real Redis.
 */
@ExtendWith(OutputCaptureExtension.class)
class RedisLockStoreAutoConfigurationIntegrationTests {

	private final RedisServer server = RedisServer.shared();

	private final String prefix = "ac-" + UUID.randomUUID();

	private final ApplicationContextRunner contexts = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, DataRedisAutoConfiguration.class,
				RedisLockStoreAutoConfiguration.class))
		.withInitializer(RedisLockStoreAutoConfigurationIntegrationTests::askForTheStore)
		// The first connection takes long on a busy machine.
		.withPropertyValues("distributed-lock.key-prefix=" + this.prefix, "distributed-lock.command-timeout=15s",
				"distributed-lock.redis.connect-timeout=15s");

	@Test
	void locksAreHeldInTheRedisOfSpringBoot() {
		this.contexts.withPropertyValues(at(this.server)).run((context) -> {
			assertThat(context).hasSingleBean(LockStore.class).hasSingleBean(RedissonLockStore.class);
			assertThat(context).doesNotHaveBean(RedissonClient.class);
			StoreMatrix.assertDescribes(context.getBean(LockStore.class));
			LockKey key = LockKey.of("a");
			assertThat(acquire(context, key)).isInstanceOf(AcquireResult.Acquired.class);
			assertThat(this.server.send("KEYS", this.prefix + ":*:lock:a")).asInstanceOf(InstanceOfAssertFactories.LIST)
				.hasSize(1);
			assertThat(release(context, key)).isTrue();
		});
	}

	@Test
	void fewThreadsAreAddedAndNoneIsLeft() {
		Set<Thread> before = threads();
		this.contexts.withPropertyValues(at(this.server)).run((context) -> {
			AutoCloseable subscription = context.getBean(RedissonLockStore.class).subscribe(new Silent());
			assertThat(acquire(context, LockKey.of("a"))).isInstanceOf(AcquireResult.Acquired.class);
			release(context, LockKey.of("a"));
			Set<Thread> added = threads();
			added.removeAll(before);
			// The application's client starts a varying number of threads.
			added.removeIf((thread) -> thread.getName().startsWith("lettuce-"));
			// Five of Redisson, the heartbeat, and the exit watcher.
			assertThat(added).hasSizeBetween(1, 7);
			subscription.close();
		});
		Awaitility.await("threads end after the context was closed").atMost(Duration.ofSeconds(20)).until(() -> {
			Set<Thread> left = threads();
			left.removeAll(before);
			left.removeIf((thread) -> !thread.getName().matches("(redisson|distributed-lock)-.*"));
			return left.isEmpty();
		});
	}

	@Test
	void connectionsAreClosedWithTheContext() {
		try (RedisServer own = RedisServer.start()) {
			this.contexts.withPropertyValues(at(own)).run((context) -> assertThat(connections(own)).isBetween(1L, 6L));
			Awaitility.await("connections are closed")
				.atMost(Duration.ofSeconds(20))
				.until(() -> connections(own) == 0);
		}
	}

	/**
	 * Its name does not matter, even if beans may replace others, as Spring Boot advises
	 * when two have the same name: locks would move to another server.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "own", "distributedLockRedissonClient" })
	void applicationClientWinsAndStaysOpen(String name) {
		RedissonClient client = client(this.server);
		try {
			this.contexts.withAllowBeanDefinitionOverriding(true)
				.withPropertyValues("spring.data.redis.port=1")
				.withBean(name, RedissonClient.class, () -> client,
						(definition) -> definition.setDestroyMethodName(null))
				.run((context) -> assertThat(acquire(context, LockKey.of("b")))
					.isInstanceOf(AcquireResult.Acquired.class));
			assertThat(client.isShutdown()).isFalse();
			assertThat(client.getKeys().count()).isPositive();
		}
		finally {
			client.getKeys().deleteByPattern(this.prefix + "*");
			client.shutdown();
		}
	}

	@Test
	void applicationClientIsEnoughWithoutSpringData() {
		RedissonClient client = client(this.server);
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(RedisLockStoreAutoConfiguration.class))
			.withClassLoader(new FilteredClassLoader("org.springframework.boot.data.redis", "org.springframework.data"))
			.withBean(RedissonClient.class, () -> client)
			.run((context) -> assertThat(context).getBean(LockStore.class).isInstanceOf(RedissonLockStore.class));
	}

	@Test
	void detailsAreEnoughWithoutLettuce() {
		this.contexts.withPropertyValues(at(this.server))
			.withClassLoader(new FilteredClassLoader("io.lettuce"))
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(RedissonLockStore.class));
	}

	@Test
	void propertiesAreEnoughWithoutSpringData() {
		this.contexts.withPropertyValues(at(this.server))
			.withClassLoader(new FilteredClassLoader("org.springframework.boot.data", "org.springframework.data"))
			.run((context) -> {
				assertThat(acquire(context, LockKey.of("f"))).isInstanceOf(AcquireResult.Acquired.class);
				assertThat(release(context, LockKey.of("f"))).isTrue();
			});
	}

	@Test
	void applicationStoreWins() {
		this.contexts.withPropertyValues("spring.data.redis.port=1")
			.withUserConfiguration(OwnStore.class)
			.run((context) -> assertThat(context).hasNotFailed()
				.hasSingleBean(LockStore.class)
				.doesNotHaveBean(RedissonLockStore.class)
				.doesNotHaveBean(LockRedisClient.class));
	}

	@Test
	void anotherStoreSwitchesItOff() {
		this.contexts.withPropertyValues("distributed-lock.store=memory")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(LockStore.class));
		this.contexts.withPropertyValues("distributed-lock.enabled=false")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(LockStore.class));
	}

	@Test
	void missingRedissonSwitchesItOff() {
		this.contexts.withClassLoader(new FilteredClassLoader("org.redisson"))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(LockStore.class));
	}

	@Test
	void startupFailsWithAnAnalysisIfNothingListens() {
		Set<Thread> before = threads();
		this.contexts.withPropertyValues("spring.data.redis.host=127.0.0.1", "spring.data.redis.port=1")
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription())
					.contains("redis://127.0.0.1:1 (standalone, TLS off, without a password)")
					.contains("the connection was refused");
				assertThat(analysis.getAction()).contains("spring.data.redis.host")
					.contains("'distributed-lock.redis.fail-fast' to false", "in-memory");
			});
		Awaitility.await("threads end after the failure").atMost(Duration.ofSeconds(20)).until(() -> {
			Set<Thread> left = threads();
			left.removeAll(before);
			left.removeIf((thread) -> !thread.getName().matches("(redisson|distributed-lock)-.*"));
			return left.isEmpty();
		});
	}

	@Test
	void startupFailsInTimeIfTheServerIsSilent() {
		try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
			long start = System.nanoTime();
			this.contexts
				.withPropertyValues("spring.data.redis.host=127.0.0.1",
						"spring.data.redis.port=" + silent.getLocalPort(), "distributed-lock.command-timeout=500ms",
						"distributed-lock.redis.connect-timeout=500ms")
				.run((context) -> assertThat(StartupFailure.analysis(context).getDescription())
					.contains("no response in time"));
			assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(15));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Test
	void wrongPasswordIsAnalyzedWithoutShowingIt(CapturedOutput output) {
		try (RedisServer own = RedisServer.start("--requirepass", "right-secret")) {
			this.contexts.withPropertyValues(at(own))
				.withPropertyValues("spring.data.redis.password=wrong-secret", "spring.data.redis.username=default")
				.run((context) -> {
					FailureAnalysis analysis = StartupFailure.analysis(context);
					assertThat(analysis.getDescription()).contains("WRONGPASS").contains("logging in as 'default'");
					assertThat(analysis.getAction()).contains("spring.data.redis.password");
					assertThat(analysis.getDescription() + analysis.getAction()).doesNotContain("secret");
					assertThat(context.getStartupFailure()).hasStackTraceContaining("WRONGPASS");
					assertThat(Throwables.getStackTrace(context.getStartupFailure())).doesNotContain("wrong-secret");
				});
			this.contexts.withPropertyValues(at(own))
				.run((context) -> assertThat(StartupFailure.analysis(context).getDescription()).contains("NOAUTH"));
			this.contexts.withPropertyValues(at(own))
				.withPropertyValues("spring.data.redis.password=right-secret")
				.run((context) -> assertThat(acquire(context, LockKey.of("c")))
					.isInstanceOf(AcquireResult.Acquired.class));
			this.contexts
				.withPropertyValues("spring.data.redis.url=redis://default:right-secret@127.0.0.1:" + own.port() + "/2")
				.run((context) -> {
					assertThat(acquire(context, LockKey.of("d"))).isInstanceOf(AcquireResult.Acquired.class);
					assertThat((List<?>) own.send("KEYS", "*:lock:*")).as("not in database 0").hasSize(1);
				});
		}
		assertThat(output).doesNotContain("wrong-secret").doesNotContain("right-secret");
	}

	@Test
	void untrustedCertificateIsAnalyzed() throws Exception {
		try (TlsServer tls = TlsServer.start()) {
			this.contexts
				.withPropertyValues("spring.data.redis.host=localhost", "spring.data.redis.port=" + tls.port(),
						"spring.data.redis.ssl.enabled=true")
				.run((context) -> {
					FailureAnalysis analysis = StartupFailure.analysis(context);
					assertThat(analysis.getDescription()).contains("rediss://localhost:" + tls.port())
						.contains("TLS on")
						.contains("the TLS handshake failed")
						.contains("unable to find valid certification path");
					assertThat(analysis.getAction()).contains("spring.data.redis.ssl.bundle");
				});
		}
	}

	@Test
	void readOnlyServerIsAnalyzed() {
		try (RedisServer master = RedisServer.start();
				RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", Integer.toString(master.port()))) {
			this.contexts.withPropertyValues(at(replica)).run((context) -> {
				assertThat(StartupFailure.analysis(context).getDescription()).contains("READONLY");
				assertThat(StartupFailure.analysis(context).getAction()).contains("Connect to the master");
			});
		}
	}

	@Test
	void applicationStartsWithoutRedisIfAllowedAndLocksOnceRedisIsAvailable(CapturedOutput output) {
		int port = RedisServer.freePort();
		this.contexts
			.withPropertyValues("spring.data.redis.host=127.0.0.1", "spring.data.redis.port=" + port,
					"distributed-lock.redis.fail-fast=false")
			.run((context) -> {
				RedissonLockStore store = context.getBean(RedissonLockStore.class);
				Silent listener = new Silent();
				store.subscribe(listener);
				long start = System.nanoTime();
				CompletionStage<Map<String, Object>> probe = store.probe();
				assertThat(Duration.ofNanos(System.nanoTime() - start)).as("it waits for no time limit")
					.isLessThan(Duration.ofSeconds(15));
				assertThatThrownBy(() -> await(probe)).hasCauseInstanceOf(LockStoreException.class)
					.hasMessageContaining("no connection");
				Awaitility.await("the warning")
					.atMost(Duration.ofSeconds(10))
					.until(() -> output.getAll().contains("Locks cannot be acquired until this store is available"));
				try (RedisServer own = RedisServer.start(port)) {
					Awaitility.await("the store is up")
						.atMost(Duration.ofSeconds(30))
						.ignoreExceptions()
						.until(() -> await(store.probe()) != null);
					assertThat(acquire(context, LockKey.of("e"))).isInstanceOf(AcquireResult.Acquired.class);
					Awaitility.await("signals come as well").atMost(Duration.ofSeconds(20)).until(() -> {
						await(store
							.acquire(new AcquireCommand(LockKey.of("e"), "other", "i", Duration.ofSeconds(5), true)));
						return listener.resumed;
					});
				}
			});
	}

	/** Requests the store, as the registry does at startup. */
	static void askForTheStore(ConfigurableApplicationContext context) {
		context.addBeanFactoryPostProcessor((beans) -> {
			if (beans.containsBeanDefinition("dev.distributedlock.store")) {
				beans.getBeanDefinition("dev.distributedlock.store").setLazyInit(false);
			}
		});
	}

	private static String[] at(RedisServer server) {
		return new String[] { "spring.data.redis.host=" + server.host(), "spring.data.redis.port=" + server.port() };
	}

	private static RedissonClient client(RedisServer server) {
		Config config = new Config();
		config.setThreads(2).setNettyThreads(2);
		config.useSingleServer().setAddress(server.url()).setConnectionMinimumIdleSize(1).setConnectionPoolSize(2);
		return Redisson.create(config);
	}

	private static AcquireResult acquire(AssertableApplicationContext context, LockKey key) throws Exception {
		return await(context.getBean(LockStore.class)
			.acquire(new AcquireCommand(key, "owner", "instance", Duration.ofSeconds(20), false)));
	}

	private static boolean release(AssertableApplicationContext context, LockKey key) throws Exception {
		return await(context.getBean(LockStore.class).release(key, "owner"));
	}

	private static <T> T await(CompletionStage<T> stage) throws Exception {
		return stage.toCompletableFuture().get(20, TimeUnit.SECONDS);
	}

	private static long connections(RedisServer server) {
		String clients = (String) server.send("CLIENT", "LIST", "TYPE", "normal");
		String subscribers = (String) server.send("CLIENT", "LIST", "TYPE", "pubsub");
		// Without the connection that runs this command.
		return (String.valueOf(clients) + subscribers).lines().filter((line) -> line.contains("addr=")).count() - 1;
	}

	private static Set<Thread> threads() {
		return Thread.getAllStackTraces().keySet().stream().filter(Thread::isAlive).collect(Collectors.toSet());
	}

	@Configuration(proxyBeanMethods = false)
	static final class OwnStore {

		@Bean
		LockStore ownStore() {
			return new LockStore() {

				@Override
				public String name() {
					return "own";
				}

				@Override
				public CompletionStage<AcquireResult> acquire(AcquireCommand command) {
					return CompletableFuture.completedStage(new AcquireResult.Denied(null));
				}

				@Override
				public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
					return CompletableFuture.completedStage(false);
				}

				@Override
				public CompletionStage<Boolean> release(LockKey key, String owner, long token) {
					return CompletableFuture.completedStage(false);
				}

			};
		}

	}

	private static final class Silent implements StoreListener {

		private volatile boolean resumed;

		@Override
		public void granted(StoreListener.Grant grant) {
		}

		@Override
		public void resumed() {
			this.resumed = true;
		}

	}

}
