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

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

import dev.distributedlock.store.redis.ManagedStore.Marker;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Node;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Servers;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.data.redis.connection.NamedNode;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration.ClusterConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration.WithAuthentication;
import org.springframework.data.redis.connection.RedisConfiguration.WithHostAndPort;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisNode;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisStaticMasterReplicaConfiguration;
import org.springframework.data.redis.connection.ReturnType;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/**
 * A {@link RedisConnectionFactory} bean of the application, and what can be read from it.
 */
final class ApplicationFactory implements ApplicationClient {

	private final String name;

	private final RedisConnectionFactory bean;

	private final Object target;

	private final boolean fromProperties;

	/**
	 * Creates a view of a bean.
	 * @param name the name of the bean
	 * @param bean the bean
	 * @param fromProperties whether Spring Boot has configured it, without customizers
	 */
	ApplicationFactory(String name, RedisConnectionFactory bean, boolean fromProperties) {
		this.name = name;
		this.bean = bean;
		this.target = target(bean);
		this.fromProperties = fromProperties;
	}

	/** Unwraps scoped proxies and the proxies of tracing libraries. */
	private static Object target(Object bean) {
		try {
			Object target = (bean instanceof Advised proxy) ? proxy.getTargetSource().getTarget() : null;
			return (target != null) ? target(target) : bean;
		}
		catch (Exception ex) {
			return bean;
		}
	}

	boolean isLettuce() {
		return this.target instanceof LettuceConnectionFactory;
	}

	LettuceConnectionFactory lettuce() {
		return (LettuceConnectionFactory) this.target;
	}

	/** Returns the client behind Redisson's own factory, which need not be a bean. */
	@Nullable Object redissonClient() {
		for (Class<?> type = this.target.getClass(); type != null; type = type.getSuperclass()) {
			if (type.getName().startsWith("org.redisson.spring.")) {
				try (RedisConnection connection = this.bean.getConnection()) {
					return connection.getNativeConnection();
				}
			}
		}
		return null;
	}

	/**
	 * Returns the location without certificates, {@code null} for an unknown type of
	 * factory and for a Unix domain socket.
	 */
	@Nullable RedisLocation location() {
		if (this.target instanceof LettuceConnectionFactory lettuce) {
			return location(LettuceTargetFactory.configuration(lettuce), lettuce.isUseSsl());
		}
		if (this.target instanceof JedisConnectionFactory jedis) {
			return location(
					jedis.isRedisSentinelAware() ? jedis.getSentinelConfiguration() : jedis.isRedisClusterAware()
							? jedis.getClusterConfiguration() : jedis.getStandaloneConfiguration(),
					jedis.isUseSsl());
		}
		return null;
	}

	/**
	 * Returns a setting that cannot be passed to Redisson, {@code null} if there is none.
	 */
	@Nullable String obstacleToRedisson() {
		return isLettuce() ? LettuceTargetFactory.obstacleToRedisson(lettuce()) : null;
	}

	/** Certificates and host name verification that are set in code cannot be read. */
	boolean hasTlsInCode() {
		RedisLocation location = location();
		return location != null && location.login().tls() && !this.fromProperties;
	}

	boolean isFromProperties() {
		return this.fromProperties;
	}

	static @Nullable RedisLocation location(@Nullable RedisConfiguration configuration, boolean tls) {
		Servers servers = (configuration != null) ? servers(configuration, tls) : null;
		if (servers == null) {
			return null;
		}
		RedisLogin login = (configuration instanceof WithAuthentication user)
				? RedisLogin.of(user.getUsername(), user.getPassword().map(String::new).orElse(null), tls)
				: RedisLogin.anonymous(tls);
		return new RedisLocation(servers, login, null);
	}

	private static @Nullable Servers servers(RedisConfiguration configuration, boolean tls) {
		int database = configuration.getDatabaseOrElse(() -> 0);
		if (configuration instanceof ClusterConfiguration cluster) {
			return new RedisLocation.Cluster(nodes(cluster.getClusterNodes()));
		}
		if (configuration instanceof RedisSentinelConfiguration sentinel) {
			NamedNode master = sentinel.getMaster();
			String password = sentinel.getSentinelPassword().map(String::new).orElse(null);
			return new RedisLocation.Sentinel((master != null) ? Objects.toString(master.getName(), "") : "",
					nodes(sentinel.getSentinels()), RedisLogin.of(sentinel.getSentinelUsername(), password, tls),
					database);
		}
		if (configuration instanceof RedisStaticMasterReplicaConfiguration replicas) {
			return new RedisLocation.MasterReplica(
					replicas.getNodes().stream().map((node) -> new Node(node.getHostName(), node.getPort())).toList(),
					database);
		}
		return (configuration instanceof WithHostAndPort server)
				? new RedisLocation.Standalone(new Node(server.getHostName(), server.getPort()), database) : null;
	}

	private static List<Node> nodes(Collection<RedisNode> nodes) {
		return nodes.stream().map(ApplicationFactory::address).toList();
	}

	static Node address(RedisNode node) {
		return new Node(Objects.requireNonNull(node.getHost(), "A Redis node must have a host"),
				Objects.requireNonNull(node.getPort(), "A Redis node must have a port"));
	}

	@Override
	public String name() {
		return "RedisConnectionFactory bean '" + this.name + "'";
	}

	@Override
	public String address() {
		RedisLocation location = location();
		return (location != null) ? location.describe()
				: "an address that cannot be read from a " + this.target.getClass().getName();
	}

	@Override
	public boolean delete(Marker marker) {
		byte[] key = marker.storedName().getBytes(StandardCharsets.UTF_8);
		try (RedisConnection connection = this.bean.getConnection()) {
			Long deleted = connection.scriptingCommands()
				.eval(DELETE.getBytes(StandardCharsets.UTF_8), ReturnType.INTEGER, 1, key, key);
			return Objects.requireNonNull(deleted, "The connection returned no result") == 1;
		}
	}

}
