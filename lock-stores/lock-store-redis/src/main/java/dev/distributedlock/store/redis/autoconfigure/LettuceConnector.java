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

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.autoconfigure.settings.DistributedLockProperties;
import dev.distributedlock.autoconfigure.settings.InstanceName;
import dev.distributedlock.autoconfigure.store.ConfiguredValues;
import dev.distributedlock.autoconfigure.store.LockClient;
import dev.distributedlock.store.redis.LettuceLockStore;
import dev.distributedlock.store.redis.ManagedStore;
import dev.distributedlock.store.redis.RecoveryOptions;
import dev.distributedlock.store.redis.autoconfigure.LockRedisClient.Origin;
import dev.distributedlock.store.redis.autoconfigure.RedisLocation.Standalone;
import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.DefaultClientResources;
import io.lettuce.core.resource.Delay;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.RedisPassword;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/**
 * Creates a Lettuce client that only the locks use. The application's own client is not
 * used because it resends commands after a reconnect.
 */
final class LettuceConnector {

	private static final long SHUTDOWN_SECONDS = 2;

	private static final Duration RECONNECT = Duration.ofMillis(200);

	private final String keyPrefix;

	private final Duration commandTimeout;

	private final RedisLockStoreProperties properties;

	private final RecoveryOptions recovery;

	LettuceConnector(DistributedLockProperties common, RedisLockStoreProperties properties, Environment environment) {
		this.keyPrefix = common.keyPrefix();
		this.commandTimeout = common.commandTimeoutOrDefault();
		this.properties = properties;
		this.recovery = properties.recovery().options(InstanceName.of(common, environment));
	}

	/** Creates the client for the servers of a factory. Does not connect. */
	LockRedisClient connect(ApplicationFactory source, Origin origin) {
		return connect(source.lettuce(), origin);
	}

	/** Creates the client for a single server. Does not connect. */
	LockRedisClient connect(RedisLocation location, Origin origin) {
		Standalone server = (Standalone) location.servers();
		RedisStandaloneConfiguration configuration = new RedisStandaloneConfiguration(server.node().host(),
				server.node().port());
		configuration.setDatabase(server.database());
		configuration.setUsername(location.login().username());
		configuration.setPassword(RedisPassword.of(location.login().password()));
		return connect(new LettuceConnectionFactory(configuration,
				location.login().tls() ? LettuceClientConfiguration.builder().useSsl().build()
						: LettuceClientConfiguration.defaultConfiguration()),
				origin);
	}

	private LockRedisClient connect(LettuceConnectionFactory factory, Origin origin) {
		if (this.properties.replicas() != 0) {
			throw new InvalidConfigurationPropertyValueException("distributed-lock.redis.replicas",
					this.properties.replicas(),
					"Only Redisson can wait for replicas: set 'distributed-lock.redis.client' to redisson");
		}
		LettuceTarget target = new LettuceTargetFactory(factory, this.commandTimeout).create();
		ManagedStore store = ConfiguredValues.use("distributed-lock",
				"key-prefix=" + this.keyPrefix + ", redis.replicas=0",
				() -> LettuceLockStore.managed(() -> client(target), LettuceConnector::shutDown, target.uris().get(0),
						this.keyPrefix, this.recovery));
		return new LockRedisClient(store, target.description(), origin);
	}

	private AbstractRedisClient client(LettuceTarget target) {
		ClientResources resources = resources(target.network(), this.properties);
		ClientOptions options = target.options()
			.mutate()
			.socketOptions(sockets(target.options().getSocketOptions(), this.properties.connectTimeout()))
			.build();
		if (target.cluster()) {
			RedisClusterClient client = RedisClusterClient.create(resources, target.uris());
			client.setOptions(LettuceLockStore.clusterOptions(options, this.commandTimeout));
			return client;
		}
		RedisClient client = RedisClient.create(resources);
		client.setOptions(LettuceLockStore.options(options, this.commandTimeout));
		return client;
	}

	private static ClientResources resources(@Nullable ClientResources network, RedisLockStoreProperties properties) {
		NettyCustomizer channels = (network != null) ? network.nettyCustomizer()
				: DefaultClientResources.DEFAULT_NETTY_CUSTOMIZER;
		ClientResources.Builder builder = DefaultClientResources.builder()
			.ioThreadPoolSize(properties.nettyThreads())
			.computationThreadPoolSize(properties.threads())
			// By default, a cluster node may stay unused for 30 s after it has come back.
			.reconnectDelay(Delay.constant(RECONNECT))
			.nettyCustomizer(new NettyCustomizer() {

				// Otherwise the operating system could deliver an abandoned command
				// minutes later.
				@Override
				public void afterBootstrapInitialized(Bootstrap bootstrap) {
					channels.afterBootstrapInitialized(bootstrap);
					bootstrap.option(ChannelOption.SO_LINGER, 0);
				}

				@Override
				public void afterChannelInitialized(Channel channel) {
					channels.afterChannelInitialized(channel);
				}

			});
		if (network != null) {
			builder.socketAddressResolver(network.socketAddressResolver())
				.addressResolverGroup(network.addressResolverGroup());
		}
		return builder.build();
	}

	/**
	 * Lettuce 7 detects dead connections within a minute by default. Lettuce 6 has no
	 * keep-alive by default. Enabling it in Lettuce 7 would select the operating system's
	 * keep-alive, which only starts after two hours.
	 */
	static SocketOptions sockets(SocketOptions application, Duration connectTimeout) {
		SocketOptions.Builder sockets = SocketOptions.builder()
			.connectTimeout(connectTimeout)
			.tcpUserTimeout(application.getTcpUserTimeout());
		SocketOptions defaults = SocketOptions.create();
		if (application.isKeepAlive()
				&& !application.getKeepAlive().getIdle().equals(defaults.getKeepAlive().getIdle())) {
			return sockets.keepAlive(application.getKeepAlive()).build();
		}
		return defaults.isKeepAlive() ? sockets.build() : sockets.keepAlive(true).build();
	}

	private static void shutDown(AbstractRedisClient client) {
		LockClient.closeInTime(() -> {
			try {
				client.shutdown(0, SHUTDOWN_SECONDS, TimeUnit.SECONDS);
			}
			finally {
				Object ignored = client.getResources().shutdown(0, SHUTDOWN_SECONDS, TimeUnit.SECONDS);
			}
		});
	}

}
