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
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.observation.LockMetricsAutoConfiguration;
import dev.distributedlock.autoconfigure.store.StoreStartupException;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.redis.RedissonLockStore;
import dev.distributedlock.testsupport.RedisServer;
import dev.distributedlock.testsupport.StartupFailure;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.RedisConnectionFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for the failure reports if Redis does not match the configuration.
 */
@Tag("merge")
class RedisStartupFailureTests {

	private final RedisServer server = RedisServer.shared();

	private final ApplicationContextRunner contexts = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, DataRedisAutoConfiguration.class,
				RedisLockStoreAutoConfiguration.class, DistributedLockAutoConfiguration.class))
		.withPropertyValues("distributed-lock.key-prefix=startup", "distributed-lock.command-timeout=5s",
				"distributed-lock.redis.connect-timeout=5s");

	@Test
	void databaseThatTheServerLacks() {
		this.contexts
			.withPropertyValues("spring.data.redis.host=" + this.server.host(),
					"spring.data.redis.port=" + this.server.port(), "spring.data.redis.database=99")
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("DB index is out of range").hasLineCount(2);
				assertThat(analysis.getAction()).contains("spring.data.redis.database");
			});
	}

	/** In a cluster, applications often have such prefixes for their own keys. */
	@Test
	void prefixWithAHashTag() {
		this.contexts
			.withPropertyValues("spring.data.redis.host=" + this.server.host(),
					"spring.data.redis.port=" + this.server.port(), "distributed-lock.key-prefix={shop}")
			.run((context) -> assertThat(context.getStartupFailure()).rootCause()
				.isInstanceOf(InvalidConfigurationPropertyValueException.class)
				.hasMessageContainingAll("key-prefix={shop}", "braces"));
	}

	@Test
	void serverThatIsNotRedis() throws IOException {
		try (ServerSocket web = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
			Thread thread = new Thread(() -> answerLikeAWebServer(web), "web server");
			thread.setDaemon(true);
			thread.start();
			this.contexts
				.withPropertyValues("spring.data.redis.host=127.0.0.1", "spring.data.redis.port=" + web.getLocalPort())
				.run((context) -> {
					FailureAnalysis analysis = StartupFailure.analysis(context);
					assertThat(analysis.getDescription()).contains("did not come from a Redis server")
						.doesNotContain("<html>")
						.hasLineCount(2);
					assertThat(analysis.getAction()).contains("spring.data.redis.port");
				});
		}
	}

	@Test
	void serverThatIsFull() {
		try (RedisServer full = RedisServer.start("--maxmemory", "1")) {
			this.contexts.withPropertyValues("spring.data.redis.url=redis://127.0.0.1:" + full.port())
				.run((context) -> {
					FailureAnalysis analysis = StartupFailure.analysis(context);
					assertThat(analysis.getDescription()).endsWith("used memory > 'maxmemory'.");
					assertThat(analysis.getAction()).contains("raise 'maxmemory'").doesNotContain("master");
				});
		}
	}

	@Test
	void serverThatIsAReplica() {
		try (RedisServer replica = RedisServer.start("--replicaof", "127.0.0.1", String.valueOf(this.server.port()))) {
			this.contexts.withPropertyValues("spring.data.redis.url=redis://127.0.0.1:" + replica.port())
				.run((context) -> {
					FailureAnalysis analysis = StartupFailure.analysis(context);
					assertThat(analysis.getDescription()).contains("READONLY").doesNotContain("...");
					assertThat(analysis.getAction()).contains("Connect to the master");
				});
		}
	}

	@Test
	void userWithoutPermission() {
		try (RedisServer own = RedisServer.start("--user", "locks", "on", ">right", "~*", "&*", "+@all", "-evalsha",
				"-eval")) {
			this.contexts.withPropertyValues("spring.data.redis.url=redis://locks:right@127.0.0.1:" + own.port())
				.run((context) -> {
					FailureAnalysis analysis = StartupFailure.analysis(context);
					assertThat(analysis.getDescription()).contains("NOPERM").doesNotContain("...", "..");
					assertThat(analysis.getAction()).contains("Grant the Redis user the commands, keys and channels");
				});
		}
	}

	@Test
	void passwordWithoutUser() {
		try (RedisServer own = RedisServer.start("--requirepass", "right")) {
			this.contexts.withPropertyValues("spring.data.redis.url=redis://:wrong@127.0.0.1:" + own.port())
				.run((context) -> assertThat(StartupFailure.analysis(context).getDescription())
					.contains("logging in with a password")
					.doesNotContain("''"));
			this.contexts.withPropertyValues("spring.data.redis.url=redis://:right@127.0.0.1:" + own.port())
				.run((context) -> assertThat(context).hasNotFailed());
		}
	}

	@Test
	void passwordThatTheServerDoesNotNeed() {
		ApplicationContextRunner password = this.contexts.withPropertyValues(
				"spring.data.redis.host=" + this.server.host(), "spring.data.redis.port=" + this.server.port(),
				"spring.data.redis.password=s3cret");
		password.run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("has no password").doesNotContain("s3cret");
			assertThat(analysis.getAction()).contains("'spring.data.redis.username' to 'default'");
		});
		password.withPropertyValues("spring.data.redis.username=default")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void commandThatLocksNeedIsForbidden() {
		try (RedisServer own = RedisServer.start("--rename-command", "TIME", "")) {
			this.contexts
				.withPropertyValues("spring.data.redis.host=" + own.host(), "spring.data.redis.port=" + own.port())
				.run((context) -> assertThat(StartupFailure.analysis(context).getDescription())
					.contains("check that locks can be granted"));
		}
	}

	@Test
	void olderRedissonIsNamed() {
		FailureAnalysis analysis = new RedissonClientFailureAnalyzer()
			.analyze(new BeanCreationException("client", new NoSuchMethodError(
					"'org.redisson.config.Config org.redisson.config.Config.setTcpKeepAlive(boolean)'")));
		assertThat(analysis).isNotNull();
		assertThat(analysis.getDescription())
			.contains("Redisson " + Redisson.class.getPackage().getImplementationVersion());
		assertThat(analysis.getAction()).contains("org.redisson:redisson", "redisson.version");
		assertThat(
				new RedissonClientFailureAnalyzer().analyze(new NoSuchMethodError("'void org.other.Client.close()'")))
			.isNull();
	}

	@Test
	void redissonThatFailsToLinkDuringTheProbeIsNamed() {
		FailureAnalysis analysis = new RedissonClientFailureAnalyzer().analyze(new StoreStartupException(
				"Cannot use Redis", "Check the server", new NoClassDefFoundError("org/redisson/api/NameMapper")));
		assertThat(analysis).isNotNull();
		assertThat(analysis.getDescription()).contains("does not match", "org/redisson/api/NameMapper");
	}

	@Test
	void severalClients() {
		RedissonClient client = Redisson.create(config(this.server.port()));
		try {
			ApplicationContextRunner two = this.contexts
				.withPropertyValues("spring.data.redis.host=" + this.server.host(),
						"spring.data.redis.port=" + this.server.port())
				.withBean("sessions", RedissonClient.class, () -> client, (bean) -> bean.setDestroyMethodName(null));
			two.withBean("locks", RedissonClient.class, () -> client, (bean) -> bean.setDestroyMethodName(null))
				.run((context) -> {
					FailureAnalysis analysis = StartupFailure.analysis(context);
					assertThat(analysis.getDescription()).contains("sessions", "locks");
					assertThat(analysis.getAction()).contains("@Primary", "defaultCandidate = false", "LockStore");
				});
			two.withBean("locks", RedissonClient.class, () -> client, (bean) -> {
				bean.setDestroyMethodName(null);
				bean.setPrimary(true);
			}).run((context) -> assertThat(context).hasNotFailed());
			two.withBean("locks", RedissonClient.class, () -> client, (bean) -> bean.setDestroyMethodName(null))
				.withBean(RedissonLockStore.class, () -> new RedissonLockStore(client, "startup"))
				.run((context) -> assertThat(context).hasNotFailed());
		}
		finally {
			client.shutdown();
		}
	}

	@Test
	void factoryOfAnUnknownTypeWithoutAnAddressForTheLocks() {
		ApplicationContextRunner own = this.contexts.withBean("cache", RedisConnectionFactory.class,
				() -> mock(RedisConnectionFactory.class));
		own.run((context) -> {
			FailureAnalysis analysis = StartupFailure.analysis(context);
			assertThat(analysis.getDescription()).contains("'cache'", "localhost");
			assertThat(analysis.getAction()).contains("distributed-lock.redis.client");
		});
		own.withPropertyValues("spring.data.redis.url=" + this.server.url())
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void clientOfAnotherStarterCannotConnect() {
		this.contexts
			.withBean("redisson", RedissonClient.class, () -> Redisson.create(config(1)),
					(bean) -> bean.setDestroyMethodName("shutdown"))
			.run((context) -> {
				FailureAnalysis analysis = StartupFailure.analysis(context);
				assertThat(analysis.getDescription()).contains("RedissonClient bean", "the connection was refused");
				assertThat(analysis.getAction()).contains("lazyInitialization: true",
						"distributed-lock.redis.fail-fast");
			});
		this.contexts
			.withBean("redisson", RedissonClient.class, () -> Redisson.create(config(1).setLazyInitialization(true)),
					(bean) -> bean.setDestroyMethodName("shutdown"))
			.withPropertyValues("distributed-lock.redis.fail-fast=false")
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(LockStore.class));
	}

	/** Replaces the bean with a mock, as {@code @MockitoBean} does. */
	@Test
	void mockInPlaceOfTheRegistryNeedsNoServer() {
		LockRegistry mock = (LockRegistry) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { LockRegistry.class }, (proxy, method, arguments) -> null);
		this.contexts.withPropertyValues("spring.data.redis.host=127.0.0.1", "spring.data.redis.port=1")
			.withInitializer((context) -> context.addBeanFactoryPostProcessor((beans) -> {
				((BeanDefinitionRegistry) beans).removeBeanDefinition("dev.distributedlock.registry");
				beans.registerSingleton("dev.distributedlock.registry", mock);
			}))
			.withBean(MeterRegistry.class, SimpleMeterRegistry::new)
			.withConfiguration(AutoConfigurations.of(LockMetricsAutoConfiguration.class))
			.run((context) -> {
				assertThat(context).hasNotFailed();
				assertThat(context.getBean(LockRegistry.class)).isSameAs(mock);
			});
	}

	private static Config config(int port) {
		Config config = new Config();
		config.setThreads(2).setNettyThreads(2);
		config.useSingleServer()
			.setAddress("redis://127.0.0.1:" + port)
			.setConnectionMinimumIdleSize(1)
			.setConnectionPoolSize(2)
			.setRetryAttempts(0);
		return config;
	}

	private static void answerLikeAWebServer(ServerSocket web) {
		String page = "<html>\n<head><title>400</title></head>\n<body>\nBad Request\n</body>\n</html>\n";
		String answer = "HTTP/1.1 400 Bad Request\r\nContent-Type: text/html\r\nContent-Length: " + page.length()
				+ "\r\nConnection: close\r\n\r\n" + page;
		while (!web.isClosed()) {
			try (Socket connection = web.accept(); OutputStream out = connection.getOutputStream()) {
				int ignored = connection.getInputStream().read(new byte[64]);
				out.write(answer.getBytes(StandardCharsets.US_ASCII));
			}
			catch (IOException ex) {
				// closed by either side
			}
		}
	}

}
