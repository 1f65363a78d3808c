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

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

import dev.distributedlock.store.redis.autoconfigure.LockRedisClient.Origin;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.MasterReplica;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Node;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Standalone;
import dev.distributedlock.store.redis.autoconfigure.RedissonConnector.ApplicationRedisson;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Decides where the locks are and which client library reaches them. The first of these
 * provides the connection settings: {@code distributed-lock.redis.url}, the application's
 * {@code RedissonClient}, its {@code RedisConnectionFactory},
 * {@code spring.data.redis.*}. The decision needs the beans themselves, because their
 * definitions show neither the client library nor the topology.
 */
final class RedisClientSelection {

	private static final String URL = "distributed-lock.redis.url";

	private static final Node DEFAULT = new Node("localhost", 6379);

	private final @Nullable RedissonConnector redisson;

	private final @Nullable LettuceConnector lettuce;

	private final @Nullable ApplicationFactories factories;

	private final Supplier<RedisLocation> configured;

	private final RedisLockStoreProperties properties;

	private final Environment environment;

	/**
	 * Creates an instance.
	 * @param redisson the connector, {@code null} if Redisson is absent or not wanted
	 * @param lettuce the connector, {@code null} if Lettuce is absent or not wanted
	 * @param factories the connection factories, {@code null} without Spring Data Redis
	 * @param configured the location in {@code spring.data.redis.*} or a service
	 * connection
	 * @param properties the store properties
	 * @param environment the configuration
	 */
	RedisClientSelection(@Nullable RedissonConnector redisson, @Nullable LettuceConnector lettuce,
			@Nullable ApplicationFactories factories, Supplier<RedisLocation> configured,
			RedisLockStoreProperties properties, Environment environment) {
		this.redisson = redisson;
		this.lettuce = lettuce;
		this.factories = factories;
		this.configured = configured;
		this.properties = properties;
		this.environment = environment;
	}

	LockRedisClient connect() {
		String url = this.properties.url();
		if (StringUtils.hasText(url)) {
			RedisLocation location = RedisLocationProperties.ofUrl(URL, url);
			Origin origin = new Origin(RedisDiagnosis.settingsFrom("'" + URL + "'"), List.of());
			return (this.redisson != null) ? this.redisson.connect(location, origin)
					: Objects.requireNonNull(this.lettuce).connect(location, origin);
		}
		return (this.redisson != null) ? connect(this.redisson) : connect(Objects.requireNonNull(this.lettuce));
	}

	private LockRedisClient connect(LettuceConnector lettuce) {
		ApplicationFactory factory = (this.factories != null) ? this.factories.lettuce() : null;
		if (factory == null) {
			throw RedisDiagnosis.noFactory();
		}
		return lettuce.connect(factory, new Origin(advice(factory), peers(factory)));
	}

	private LockRedisClient connect(RedissonConnector redisson) {
		ApplicationRedisson bean = redisson.bean();
		if (bean != null) {
			return redisson.connect(bean, new Origin(advice(bean), peers(bean)));
		}
		ApplicationFactory factory = (this.factories != null) ? this.factories.primary() : null;
		if (factory == null) {
			return redisson.connect(this.configured.get(), new Origin("", List.of()));
		}
		Origin origin = new Origin(advice(factory), List.of(factory));
		if (this.lettuce != null && suitsLettuce(factory)) {
			return this.lettuce.connect(factory, origin);
		}
		ApplicationRedisson behind = redisson.behind(factory);
		return (behind != null) ? redisson.connect(behind, origin) : connect(redisson, factory);
	}

	/**
	 * With one server, an uncontended lock is faster through Lettuce. With several,
	 * Redisson is preferred, unless the factory's settings cannot be passed to it.
	 */
	private boolean suitsLettuce(ApplicationFactory factory) {
		if (!factory.isLettuce() || this.properties.replicas() != 0) {
			return false;
		}
		RedisLocation location = factory.location();
		if (location == null || location.servers() instanceof Standalone) {
			return true;
		}
		return !(location.servers() instanceof MasterReplica)
				&& (factory.obstacleToRedisson() != null || factory.hasTlsInCode());
	}

	private LockRedisClient connect(RedissonConnector redisson, ApplicationFactory factory) {
		String obstacle = factory.obstacleToRedisson();
		if (obstacle != null) {
			throw RedisDiagnosis.notForRedisson(factory, obstacle);
		}
		RedisLocation location = factory.location();
		if (location == null) {
			// The location check shows whether the properties describe this factory.
			return redisson.connect(configuredInsteadOf(factory), new Origin("", List.of(factory)));
		}
		if (location.login().tls()) {
			location = new RedisLocation(location.servers(), location.login(), this.configured.get().bundle());
		}
		String advice = factory.isFromProperties() ? "" : advice(factory) + RedisDiagnosis.SETTINGS_IN_CODE;
		return redisson.connect(location, new Origin(advice, List.of(factory)));
	}

	private RedisLocation configuredInsteadOf(ApplicationFactory factory) {
		RedisLocation location = this.configured.get();
		if (location.servers() instanceof Standalone server && server.node().equals(DEFAULT)
				&& !this.environment.containsProperty("spring.data.redis.host")
				&& !this.environment.containsProperty("spring.data.redis.url")) {
			throw RedisDiagnosis.unreadable(factory);
		}
		return location;
	}

	/**
	 * The primary factory must agree with the source of the settings, unless
	 * {@code distributed-lock.redis.client} has chosen between them.
	 */
	private List<ApplicationClient> peers(ApplicationClient source) {
		ApplicationFactory primary = (this.factories != null && this.properties.client() == null)
				? this.factories.unique() : null;
		if (primary == null || primary.name().equals(source.name())) {
			return List.of(source);
		}
		ApplicationClient behind = (this.redisson != null) ? this.redisson.behind(primary) : null;
		return List.of(source, (behind != null) ? behind : primary);
	}

	private static String advice(ApplicationClient source) {
		return (source instanceof ApplicationFactory factory && factory.isFromProperties()) ? ""
				: RedisDiagnosis.settingsFrom("the application's " + source.name());
	}

}
