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

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

import dev.distributedlock.autoconfigure.store.StoreStartupException;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisURI;
import io.lettuce.core.resource.SocketAddressResolver;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.data.redis.connection.NamedNode;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration.ClusterConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration.WithAuthentication;
import org.springframework.data.redis.connection.RedisConfiguration.WithHostAndPort;
import org.springframework.data.redis.connection.RedisNode;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.lettuce.RedisCredentialsProviderFactory;
import org.springframework.util.ReflectionUtils;

/**
 * Reads the servers, credentials, TLS and database from the application's own connection
 * factory.
 */
final class LettuceTargetFactory {

	private final RedisConfiguration configuration;

	private final LettuceClientConfiguration client;

	private final Duration timeout;

	private final RedisLogin login;

	/**
	 * Reads the configuration of a connection factory.
	 * @param factory the factory, which need not have been started
	 * @param timeout how long to wait for the first response on a connection, for which
	 * Lettuce waits a minute by default
	 */
	LettuceTargetFactory(LettuceConnectionFactory factory, Duration timeout) {
		this.configuration = configuration(factory);
		this.client = factory.getClientConfiguration();
		this.timeout = timeout;
		this.login = login();
	}

	/**
	 * The factory's getters return a default configuration for localhost if the factory
	 * was created with another kind of configuration, or from a URL.
	 */
	static RedisConfiguration configuration(LettuceConnectionFactory factory) {
		Field field = ConfigurationField.find();
		Object value = (field != null) ? ReflectionUtils.getField(field, factory) : null;
		if (value instanceof RedisConfiguration configuration) {
			return configuration;
		}
		throw new StoreStartupException(
				"Distributed locks cannot read the address from the application's LettuceConnectionFactory.",
				"Define a LettuceLockStore bean.", null);
	}

	/**
	 * Returns a setting that cannot be passed to Redisson, {@code null} if there is none.
	 */
	static @Nullable String obstacleToRedisson(LettuceConnectionFactory factory) {
		LettuceClientConfiguration client = factory.getClientConfiguration();
		if (client.getRedisCredentialsProviderFactory().isPresent()) {
			return "a RedisCredentialsProviderFactory";
		}
		if (client.isUseSsl() && client.isStartTls()) {
			return "STARTTLS";
		}
		if (factory.getSocketConfiguration() != null) {
			return "a Unix domain socket";
		}
		return client.getClientResources()
			.filter((resources) -> resources.socketAddressResolver().getClass() != SocketAddressResolver.class)
			.map((resources) -> "a SocketAddressResolver")
			.orElse(null);
	}

	private RedisLogin login() {
		if (this.client.getRedisCredentialsProviderFactory().isPresent()) {
			return new RedisLogin(/* username= */ null, "(provided)", this.client.isUseSsl());
		}
		if (this.configuration instanceof WithAuthentication user) {
			String password = user.getPassword().map(String::new).orElse(null);
			return RedisLogin.of(user.getUsername(), password, this.client.isUseSsl());
		}
		return RedisLogin.anonymous(this.client.isUseSsl());
	}

	LettuceTarget create() {
		if (this.configuration instanceof ClusterConfiguration nodes) {
			return target(nodes.getClusterNodes().stream().map(this::uri).toList());
		}
		if (this.configuration instanceof RedisSentinelConfiguration sentinel) {
			return target(List.of(uri(sentinel)));
		}
		if (this.configuration instanceof WithHostAndPort server) {
			return target(List.of(uri(new RedisNode(server.getHostName(), server.getPort()))));
		}
		throw new StoreStartupException(
				"Distributed locks through Lettuce need one server, Sentinel or a cluster, but the application's "
						+ "LettuceConnectionFactory has a " + this.configuration.getClass().getSimpleName() + ".",
				"For a master with replicas, use Sentinel, or Redisson ('distributed-lock.redis.client=redisson'). Otherwise, "
						+ "set 'distributed-lock.redis.url' to the TCP address of the server.",
				null);
	}

	private LettuceTarget target(List<RedisURI> uris) {
		RedisLocation.Servers servers = Objects
			.requireNonNull(ApplicationFactory.location(this.configuration, this.client.isUseSsl()))
			.servers();
		return new LettuceTarget(uris, this.configuration instanceof ClusterConfiguration,
				this.client.getClientOptions().orElseGet(ClientOptions::create),
				this.client.getClientResources().orElse(null),
				new RedisLocation(servers, this.login, null).describe("Lettuce"));
	}

	private RedisURI uri(RedisNode node) {
		RedisURI.Builder builder = builder(node).withDatabase(this.configuration.getDatabaseOrElse(() -> 0));
		return secure(logIn(builder)).build();
	}

	private RedisURI uri(RedisSentinelConfiguration sentinel) {
		RedisURI.Builder builder = RedisURI.builder()
			.withSentinelMasterId(master(sentinel))
			.withDatabase(sentinel.getDatabase());
		RedisCredentialsProviderFactory provider = this.client.getRedisCredentialsProviderFactory().orElse(null);
		for (RedisNode node : sentinel.getSentinels()) {
			RedisURI.Builder one = builder(node);
			if (provider != null) {
				one.withAuthentication(provider.createSentinelCredentialsProvider(sentinel));
			}
			else {
				logIn(one, RedisLogin.textOrNull(sentinel.getSentinelUsername()),
						sentinel.getSentinelPassword().toOptional().orElse(null));
			}
			builder.withSentinel(secure(one).build());
		}
		return secure(logIn(builder)).build();
	}

	private static RedisURI.Builder builder(RedisNode node) {
		RedisLocation.Node address = ApplicationFactory.address(node);
		return RedisURI.Builder.redis(address.host(), address.port());
	}

	private static String master(RedisSentinelConfiguration sentinel) {
		NamedNode master = sentinel.getMaster();
		return (master != null && master.getName() != null) ? master.getName() : "";
	}

	private RedisURI.Builder secure(RedisURI.Builder builder) {
		this.client.getClientName().ifPresent(builder::withClientName);
		return builder.withSsl(this.client.isUseSsl())
			.withStartTls(this.client.isStartTls())
			.withVerifyPeer(this.client.getVerifyMode())
			.withTimeout(this.timeout);
	}

	private RedisURI.Builder logIn(RedisURI.Builder builder) {
		RedisCredentialsProviderFactory provider = this.client.getRedisCredentialsProviderFactory().orElse(null);
		if (provider != null) {
			return builder.withAuthentication(provider.createCredentialsProvider(this.configuration));
		}
		String password = this.login.password();
		return logIn(builder, this.login.username(), (password != null) ? password.toCharArray() : null);
	}

	private static RedisURI.Builder logIn(RedisURI.Builder builder, @Nullable String username,
			char @Nullable [] password) {
		if (password == null) {
			return builder;
		}
		return (username != null) ? builder.withAuthentication(username, password) : builder.withPassword(password);
	}

	/**
	 * The field that holds the configuration, which must be registered for native images.
	 */
	static final class ConfigurationField implements RuntimeHintsRegistrar {

		private static @Nullable Field find() {
			Field field = ReflectionUtils.findField(LettuceConnectionFactory.class, "configuration",
					RedisConfiguration.class);
			if (field != null) {
				ReflectionUtils.makeAccessible(field);
			}
			return field;
		}

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			Field field = find();
			if (field != null) {
				hints.reflection().registerField(field);
			}
		}

	}

}
