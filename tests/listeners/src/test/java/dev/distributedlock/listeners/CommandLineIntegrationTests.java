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
package dev.distributedlock.listeners;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRequest;
import dev.distributedlock.testsupport.ConsulServer;
import dev.distributedlock.testsupport.EtcdServer;
import dev.distributedlock.testsupport.JavaProcess;
import dev.distributedlock.testsupport.KubernetesServer;
import dev.distributedlock.testsupport.RabbitServer;
import dev.distributedlock.testsupport.RedisServer;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.springframework.test.util.TestSocketUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application without a web server ends when it would end without the library, with
 * each store whose client the library creates.
 */
class CommandLineIntegrationTests {

	@TempDir
	private Path directory;

	@Test
	void redis() {
		assertEnds("redis", "--spring.data.redis.url=" + RedisServer.shared().url());
	}

	@Test
	void redisWithAJobThatOutlivesTheMainMethod() {
		assertThat(assertEnds("redis", "--spring.data.redis.url=" + RedisServer.shared().url(), "--job=true"))
			.contains("job");
	}

	@Test
	void redissonClientOfTheApplicationKeepsItAlive() {
		assertThat(assertEnds("redis", "--spring.data.redis.url=" + RedisServer.shared().url(), "--client=true"))
			.contains("listener");
	}

	@Test
	void redisAfterARestartOfTheContext() {
		assertEnds("redis", "--spring.data.redis.url=" + RedisServer.shared().url(), "--restart=true");
	}

	@Test
	void redlock() {
		try (RedisServer one = RedisServer.start();
				RedisServer two = RedisServer.start();
				RedisServer three = RedisServer.start()) {
			assertEnds("redlock", "addresses=" + String.join(",", one.url(), two.url(), three.url()),
					"restart-delay=0s", "store-timeout=5s");
		}
	}

	@Test
	void zooKeeper() throws Exception {
		try (TestingServer server = new TestingServer()) {
			assertEnds("zookeeper", "connect-string=" + server.getConnectString());
		}
	}

	@Test
	void etcd() {
		EtcdServer.SHARED.assumePresent();
		assertEnds("etcd", "endpoints=" + EtcdServer.SHARED.url(), "connect-timeout=60s");
	}

	@Test
	void consul() {
		ConsulServer.SHARED.assumePresent();
		assertEnds("consul", "url=" + ConsulServer.SHARED.url(), "connect-timeout=60s");
	}

	@Test
	void kubernetes() {
		KubernetesServer.Cluster cluster = KubernetesServer.SHARED.cluster();
		assertEnds("kubernetes", "url=" + cluster.url(), "connect-timeout=60s",
				"service-account-directory=" + cluster.serviceAccount("shop", "shop", KubernetesServer.VERBS));
	}

	@Test
	void kafka() {
		EmbeddedKafkaKraftBroker broker = new EmbeddedKafkaKraftBroker(1, 1);
		broker.afterPropertiesSet();
		try {
			assertEnds("kafka", "bootstrap-servers=" + broker.getBrokersAsString(), "create-topics=true",
					"replication-factor=1");
		}
		finally {
			broker.destroy();
		}
	}

	@Test
	void rabbitMq() {
		RabbitServer.SHARED.assumePresent();
		assertEnds("rabbitmq", "uris=" + RabbitServer.SHARED.url());
	}

	@Test
	void raft() {
		assertEnds("raft", "id=a", "peers=a=127.0.0.1:" + TestSocketUtils.findAvailableTcpPort(),
				"volatile-storage=true", "storage-dir=" + this.directory.resolve("log"));
	}

	private List<String> assertEnds(String store, String... properties) {
		List<String> arguments = new ArrayList<>(
				List.of("--distributed-lock.store=" + store, "--distributed-lock.command-timeout=10s"));
		for (String property : properties) {
			arguments.add(property.startsWith("--") ? property : "--distributed-lock." + store + "." + property);
		}
		try (JavaProcess process = JavaProcess.start(this.directory, store, 256, Settlement.class, arguments)) {
			assertThat(process.awaitEnd()).as("exit code: %s", process.lines()).isZero();
			assertThat(process.lines()).containsSubsequence("main", "shutdown");
			return process.lines();
		}
	}

	@EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
	record Settlement(LockOperations locks) implements DisposableBean {

		public static void main(String[] arguments) {
			JavaProcess.endWithInput();
			ConfigurableApplicationContext context = new SpringApplicationBuilder(Settlement.class)
				.web(WebApplicationType.NONE)
				.properties("logging.level.root=warn", "spring.main.banner-mode=off")
				.run(arguments);
			if (context.getEnvironment().containsProperty("restart")) {
				context.stop();
				context.start();
			}
			Settlement settlement = context.getBean(Settlement.class);
			settlement.print("main");
			if (context.getEnvironment().containsProperty("job")) {
				ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
				scheduler.schedule(() -> settlement.print("job"), 3, TimeUnit.SECONDS);
				scheduler.shutdown();
			}
			if (context.getEnvironment().containsProperty("client")) {
				Config config = new Config();
				config.useSingleServer().setAddress(context.getEnvironment().getProperty("spring.data.redis.url"));
				RedissonClient own = Redisson.create(config);
				CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS).execute(() -> {
					settlement.print("listener");
					own.shutdown();
				});
			}
			CompletableFuture.delayedExecutor(60, TimeUnit.SECONDS, Runnable::run).execute(() -> {
				System.out.println("Still running: "
						+ Thread.getAllStackTraces().keySet().stream().filter((it) -> !it.isDaemon()).toList());
				Runtime.getRuntime().halt(1);
			});
		}

		void print(String line) {
			this.locks.execute(LockRequest.of("settlement").waitTime(Duration.ofMinutes(1)),
					(lease) -> System.out.printf("%s%n", line));
		}

		@Override
		public void destroy() {
			print("shutdown");
		}

	}

}
