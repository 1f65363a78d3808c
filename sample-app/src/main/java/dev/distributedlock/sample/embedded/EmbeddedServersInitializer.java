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
package dev.distributedlock.sample.embedded;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/**
 * Ensures that the lock servers are running before any bean is created, because the lock
 * client may require a connection at startup. Registered in
 * {@code META-INF/spring.factories}.
 * <p>
 * Only applies to servers on this machine. Does nothing if the configuration names
 * another host, a URL, a sentinel or a cluster, or with
 * {@code shop.embedded-servers=false}. A server that the user has started is used, but
 * never stopped or replaced.
 */
final class EmbeddedServersInitializer implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	private static final Logger logger = LoggerFactory.getLogger(EmbeddedServersInitializer.class);

	private static final String REDIS = "spring.data.redis.";

	private static final String WITHOUT_REDIS = "%s: the locks are in the shop's own database (H2). "
			+ "For Redis, %s and restart all instances.";

	private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1");

	private static final List<String> ELSEWHERE = List.of(REDIS + "url", REDIS + "sentinel.nodes",
			REDIS + "cluster.nodes", REDIS + "masterreplica.nodes");

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		ConfigurableEnvironment environment = context.getEnvironment();
		Path directory = Path.of(environment.getProperty("shop.data-dir", "./data"), "servers")
			.toAbsolutePath()
			.normalize();
		useDatabaseWithoutRedis(environment, directory);
		DefaultListableBeanFactory beans = (DefaultListableBeanFactory) context.getBeanFactory();
		for (ServerProgram program : programs(environment)) {
			if (program.responds() && new ServerGuard(program, directory).server().isEmpty()) {
				logger.info("Using the server that is already running on port {}", program.port());
				continue;
			}
			EmbeddedServer server = EmbeddedServer.join(program, directory);
			String name = "embeddedServer-" + program.port();
			beans.registerSingleton(name, server);
			// Disposable beans are destroyed in reverse order of registration. This is
			// the first one, so this instance disconnects from the server after the lock
			// client has released its locks.
			beans.registerDisposableBean(name, server::close);
		}
	}

	/**
	 * On a machine with nothing but a JDK, the shop keeps its locks in its own database.
	 */
	private static void useDatabaseWithoutRedis(ConfigurableEnvironment environment, Path directory) {
		if (!environment.getProperty("distributed-lock.store", "redis").equals("redis")) {
			return;
		}
		for (ServerProgram redis : programs(environment)) {
			String message = whyUnusable((RedisProgram) redis, environment, directory);
			if (message != null) {
				logger.info(message);
				// The shop page also shows this message.
				environment.getPropertySources()
					.addFirst(new MapPropertySource("withoutRedis",
							Map.of("distributed-lock.store", "jdbc", "info.shop.without-redis", message)));
			}
		}
	}

	private static @Nullable String whyUnusable(RedisProgram redis, Environment environment, Path directory) {
		if (redis.requiresPassword() && !environment.containsProperty(REDIS + "password")) {
			return WITHOUT_REDIS.formatted("The Redis on port " + redis.port() + " requires a password",
					"set SPRING_DATA_REDIS_PASSWORD");
		}
		if (redis.responds()) {
			return null;
		}
		if (!new ServerGuard(redis, directory).tryPrepare()) {
			return WITHOUT_REDIS.formatted("The shop cannot start Redis without a POSIX shell and a named pipe",
					"start it on port " + redis.port());
		}
		if (RedisProgram.find().isEmpty()) {
			return WITHOUT_REDIS.formatted("Redis is not installed", "install redis-server");
		}
		return null;
	}

	/** Returns the servers that the configured store needs on this machine. */
	static List<ServerProgram> programs(Environment environment) {
		if (!environment.getProperty("shop.embedded-servers", boolean.class, true)) {
			return List.of();
		}
		return switch (environment.getProperty("distributed-lock.store", "redis")) {
			case "redis" -> redis(environment);
			// A server that loses no locks in a restart may vote as soon as it starts.
			case "redlock" -> addresses(environment, "distributed-lock.redlock.addresses")
				.map((address) -> (ServerProgram) new RedisProgram(address.getPort(), true))
				.toList();
			case "zookeeper" -> addresses(environment, "distributed-lock.zookeeper.connect-string")
				.map((address) -> (ServerProgram) new ZooKeeperProgram(address.getPort()))
				.toList();
			default -> List.of();
		};
	}

	private static List<ServerProgram> redis(Environment environment) {
		boolean here = LOOPBACK.contains(environment.getProperty(REDIS + "host", "localhost")) && ELSEWHERE.stream()
			.noneMatch((name) -> environment.containsProperty(name) || environment.containsProperty(name + "[0]"));
		return here ? List.of(new RedisProgram(environment.getProperty(REDIS + "port", int.class, 6379),
				/* durable= */ false)) : List.of();
	}

	private static Stream<URI> addresses(Environment environment, String property) {
		return Stream.of(environment.getProperty(property, String[].class, new String[0]))
			.map((address) -> URI.create(address.contains("://") ? address : "tcp://" + address))
			.filter((address) -> LOOPBACK.contains(address.getHost()));
	}

}
