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
package dev.distributedlock.store.redis;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.distributedlock.internal.Internal;
import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions.RefreshTrigger;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.codec.StringCodec;

/**
 * A lock store on Redis or Valkey that uses a Lettuce client: single server, Sentinel, or
 * cluster. It has three connections of its own, which are opened on first use. With
 * Sentinel, it also polls each sentinel, and disconnects from a master that has been
 * replaced.
 * <p>
 * By default Lettuce resends commands after a reconnect, so an attempt could acquire a
 * lock long after its caller has given up. The client must therefore have the options
 * that {@link #options} and {@link #clusterOptions} return; the constructors check this.
 * The store does not close the client.
 */
public final class LettuceLockStore extends RedisLockStore {

	private static final Duration TOPOLOGY_AGE = Duration.ofSeconds(10);

	/**
	 * Creates a store on a server, or on the master that Sentinel reports. Does not
	 * connect.
	 * @param client the client, with {@linkplain #options options for locks}
	 * @param uri the server address; its {@link RedisURI#getTimeout() timeout}, which is
	 * a minute by default, must be as short as the command timeout: no command is sent
	 * while a new connection waits for its first response
	 * @param keyPrefix the prefix of all keys and channels; applications with the same
	 * prefix share their locks
	 */
	public LettuceLockStore(RedisClient client, RedisURI uri, String keyPrefix) {
		this(client, uri, keyPrefix, RecoveryOptions.DEFAULTS);
	}

	/**
	 * Creates a store like {@link #LettuceLockStore(RedisClient, RedisURI, String)}, with
	 * recovery options.
	 * @param client the client
	 * @param uri the server address
	 * @param keyPrefix the prefix of all keys and channels
	 * @param recovery how locks are kept across a failover or a restart
	 */
	public LettuceLockStore(RedisClient client, RedisURI uri, String keyPrefix, RecoveryOptions recovery) {
		this(checked(client), Objects.requireNonNull(uri, "'uri' must not be null"), new RedisKeys(keyPrefix),
				recovery);
	}

	private LettuceLockStore(RedisClient client, RedisURI uri, RedisKeys keys, RecoveryOptions recovery) {
		this(transport(client, uri, keys), keys, recovery);
	}

	/**
	 * Creates a store on a cluster. Does not connect.
	 * @param client the client, with {@linkplain #clusterOptions options for locks}; it
	 * restores lost connections automatically, after up to 30 seconds unless its
	 * resources have a shorter reconnect delay
	 * @param keyPrefix the prefix of all keys and channels; applications with the same
	 * prefix share their locks
	 */
	public LettuceLockStore(RedisClusterClient client, String keyPrefix) {
		this(client, keyPrefix, RecoveryOptions.DEFAULTS);
	}

	/**
	 * Creates a store like {@link #LettuceLockStore(RedisClusterClient, String)}, with
	 * recovery options.
	 * @param client the client
	 * @param keyPrefix the prefix of all keys and channels
	 * @param recovery how locks are kept across a failover or a restart
	 */
	public LettuceLockStore(RedisClusterClient client, String keyPrefix, RecoveryOptions recovery) {
		this(checked(client), new RedisKeys(keyPrefix), recovery);
	}

	private LettuceLockStore(RedisClusterClient client, RedisKeys keys, RecoveryOptions recovery) {
		this(transport(client, keys), keys, recovery);
	}

	private LettuceLockStore(RedisTransport transport, RedisKeys keys, RecoveryOptions recovery) {
		super(transport, keys, recovery);
	}

	/**
	 * Creates a store that owns its client. Does not connect.
	 * @param clients creates the client, and another one after each disconnect
	 * @param shutdown shuts a client down
	 * @param uri the server address; ignored for a cluster
	 * @param keyPrefix the prefix of all keys and channels
	 * @param recovery how locks are kept across a failover or a restart
	 * @return the store
	 * @hidden
	 */
	@Internal
	public static ManagedStore managed(Supplier<AbstractRedisClient> clients, Consumer<AbstractRedisClient> shutdown,
			RedisURI uri, String keyPrefix, RecoveryOptions recovery) {
		RedisKeys keys = new RedisKeys(keyPrefix);
		RestartableTransport<?> transport = new RestartableTransport<>(clients,
				(client) -> (client instanceof RedisClusterClient cluster) ? transport(checked(cluster), keys)
						: transport(checked((RedisClient) client), uri, keys),
				shutdown);
		return new ManagedStore(new LettuceLockStore(transport, keys, recovery), transport, keys);
	}

	private static RedisTransport transport(RedisClient client, RedisURI uri, RedisKeys keys) {
		LettuceSentinelWatch sentinels = uri.getSentinels().isEmpty() ? null : new LettuceSentinelWatch(client, uri);
		Supplier<CompletionStage<RedisURI>> master = (sentinels != null) ? sentinels::master
				: () -> CompletableFuture.completedStage(uri);
		LettuceTransport<StatefulRedisConnection<String, String>> transport = new LettuceTransport<>(
				() -> master.get().thenCompose((address) -> client.connectAsync(StringCodec.UTF8, address)),
				StatefulRedisConnection::async,
				() -> master.get().thenCompose((address) -> client.connectPubSubAsync(StringCodec.UTF8, address)), keys,
				/* cluster= */ false, /* countsAllListeners= */ sentinels == null);
		if (sentinels != null) {
			transport.follow(sentinels);
		}
		return transport;
	}

	private static RedisTransport transport(RedisClusterClient client, RedisKeys keys) {
		// A connection can only be opened when the cluster topology is known.
		LettuceTransport<StatefulRedisClusterConnection<String, String>> transport = new LettuceTransport<>(
				() -> client.refreshPartitionsAsync().thenCompose((known) -> client.connectAsync(StringCodec.UTF8)),
				StatefulRedisClusterConnection::async,
				() -> client.refreshPartitionsAsync()
					.thenCompose((known) -> client.connectPubSubAsync(StringCodec.UTF8)),
				keys, /* cluster= */ true, /* countsAllListeners= */ false);
		transport.follow(client);
		return transport;
	}

	/**
	 * Returns the options that a lock client needs: commands are neither resent nor
	 * buffered, and they time out.
	 * @param commandTimeout how long to wait for a connection and for a response
	 * @return the options, to be {@linkplain ClientOptions#mutate() extended} with TLS,
	 * socket and other options
	 */
	public static ClientOptions options(Duration commandTimeout) {
		SocketOptions sockets = SocketOptions.builder().connectTimeout(commandTimeout).build();
		return options(ClientOptions.builder().socketOptions(sockets).build(), commandTimeout);
	}

	/**
	 * Returns an application's options with the changes that locks need.
	 * @param application the options to start from, such as protocol version and TLS
	 * @param commandTimeout how long to wait for a response
	 * @return the options
	 */
	public static ClientOptions options(ClientOptions application, Duration commandTimeout) {
		return application.mutate()
			.autoReconnect(false)
			.disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS)
			.timeoutOptions(TimeoutOptions.enabled(commandTimeout))
			// A limit that suits the application must not cause a release to be rejected.
			.requestQueueSize(ClientOptions.DEFAULT_REQUEST_QUEUE_SIZE)
			.scriptCharset(StandardCharsets.UTF_8)
			.build();
	}

	/**
	 * Returns the options that a lock client needs for a cluster.
	 * @param commandTimeout how long to wait for a response
	 * @return the options, to be extended
	 */
	public static ClusterClientOptions clusterOptions(Duration commandTimeout) {
		return clusterOptions(options(commandTimeout), commandTimeout);
	}

	/**
	 * Returns an application's options with the changes that locks on a cluster need.
	 * @param application the options to start from, such as protocol version and TLS
	 * @param commandTimeout how long to wait for a response
	 * @return the options
	 */
	// Lettuce 7 enables these triggers by default; Lettuce 6 does not.
	@SuppressWarnings("deprecation")
	public static ClusterClientOptions clusterOptions(ClientOptions application, Duration commandTimeout) {
		ClusterClientOptions options = ClusterClientOptions.builder(options(application, commandTimeout)).build();
		return options.mutate()
			.autoReconnect(true)
			.topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
				.dynamicRefreshSources(options.getTopologyRefreshOptions().useDynamicRefreshSources())
				.enableAdaptiveRefreshTrigger(RefreshTrigger.values())
				.enablePeriodicRefresh(TOPOLOGY_AGE)
				.build())
			.build();
	}

	private static RedisClient checked(RedisClient client) {
		ClientOptions options = client.getOptions();
		if (options.isAutoReconnect() || !options.getTimeoutOptions().isTimeoutCommands()) {
			throw new IllegalArgumentException("A Lettuce client for locks must not reconnect automatically, "
					+ "because it then resends commands, and must time out commands: use LettuceLockStore.options(..)");
		}
		return client;
	}

	private static RedisClusterClient checked(RedisClusterClient client) {
		ClientOptions options = client.getOptions();
		if (options.getDisconnectedBehavior() != DisconnectedBehavior.REJECT_COMMANDS
				|| !options.getTimeoutOptions().isTimeoutCommands()) {
			throw new IllegalArgumentException(
					"A Lettuce client for locks must reject commands while it is disconnected, "
							+ "and must time out commands: use LettuceLockStore.clusterOptions(..)");
		}
		return client;
	}

}
