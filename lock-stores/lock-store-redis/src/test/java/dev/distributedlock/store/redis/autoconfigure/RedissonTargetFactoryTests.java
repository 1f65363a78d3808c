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

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;
import org.redisson.config.ReadMode;
import org.redisson.config.SslVerificationMode;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.boot.ssl.SslBundle;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RedissonTargetFactory}.
 */
class RedissonTargetFactoryTests {

	private RedisLockStoreProperties properties = properties(Map.of());

	static RedisLockStoreProperties properties(Map<String, String> values) {
		return new Binder(new MapConfigurationPropertySource(values)).bindOrCreate("", RedisLockStoreProperties.class);
	}

	@Test
	void standaloneServerWithUserAndDatabase() {
		RedissonTarget target = target(new Details() {

			@Override
			public String getUsername() {
				return "app";
			}

			@Override
			public String getPassword() {
				return "s3cret";
			}

			@Override
			public Standalone getStandalone() {
				return Standalone.of("redis.example", 6380, 3);
			}

		}, null);
		Config config = target.config();
		assertThat(config.useSingleServer().getAddress()).isEqualTo("redis://redis.example:6380");
		assertThat(config.useSingleServer().getDatabase()).isEqualTo(3);
		assertThat(config.getUsername()).isEqualTo("app");
		assertThat(config.getPassword()).isEqualTo("s3cret");
		assertThat(config.getCodec()).isInstanceOf(StringCodec.class);
		assertThat(target)
			.hasToString("redis://redis.example:6380 (standalone, database 3, TLS off, logging in as 'app')");
	}

	@Test
	void commandsAreNotRepeatedAndBoundedByTheCommandTimeout() {
		this.properties = properties(Map.of("connect-timeout", "700ms"));
		Config config = target(standalone("h"), null).config();
		assertThat(config.useSingleServer().getRetryAttempts()).isZero();
		assertThat(config.useSingleServer().getTimeout()).isEqualTo(1500);
		assertThat(config.useSingleServer().getConnectTimeout()).isEqualTo(700);
	}

	@Test
	void clientIsSmallAndCanBeTuned() {
		Config small = target(standalone("h"), null).config();
		assertThat(small.getThreads()).isEqualTo(2);
		assertThat(small.getNettyThreads()).isEqualTo(2);
		assertThat(small.useSingleServer().getConnectionPoolSize()).isEqualTo(8);
		assertThat(small.useSingleServer().getConnectionMinimumIdleSize()).isEqualTo(1);
		this.properties = properties(Map.of("threads", "3", "netty-threads", "5", "connection-pool-size", "12",
				"connection-minimum-idle-size", "4"));
		Config tuned = target(standalone("h"), null).config();
		assertThat(tuned.getThreads()).isEqualTo(3);
		assertThat(tuned.getNettyThreads()).isEqualTo(5);
		assertThat(tuned.useSingleServer().getConnectionPoolSize()).isEqualTo(12);
		assertThat(tuned.useSingleServer().getConnectionMinimumIdleSize()).isEqualTo(4);
	}

	// Renewals that wait for replicas, or have a small pool, would use the same
	// connection again.
	@Test
	void deadConnectionsAreDetectedWithinALease() {
		assertThat(target(standalone("h"), null).config().useSingleServer().getPingConnectionInterval())
			.isLessThanOrEqualTo(5_000);
	}

	@Test
	void clientConnectsLazilyIfStartupMayNotFail() {
		assertThat(target(standalone("h"), null).config().isLazyInitialization()).isFalse();
		this.properties = properties(Map.of("fail-fast", "false"));
		assertThat(target(standalone("h"), null).config().isLazyInitialization()).isTrue();
	}

	@Test
	void sentinels() {
		RedissonTarget target = target(sentinel("data", "sentinel-user", "sentinel", new String[] { "a", "b" }), null);
		var servers = target.config().useSentinelServers();
		assertThat(servers.getSentinelAddresses()).containsExactly("redis://a:26379", "redis://b:26379");
		assertThat(servers.getMasterName()).isEqualTo("mymaster");
		assertThat(servers.getDatabase()).isEqualTo(2);
		assertThat(servers.getSentinelUsername()).isEqualTo("sentinel-user");
		assertThat(servers.getSentinelPassword()).isEqualTo("sentinel");
		assertThat(target.config().getPassword()).isEqualTo("data");
		assertThat(servers.isCheckSentinelsList()).isTrue();
		assertThat(servers.isSentinelsDiscovery()).isTrue();
		assertThat(servers.getReadMode()).isEqualTo(ReadMode.MASTER);
		assertThat(servers.getMasterConnectionPoolSize()).isEqualTo(8);
		assertThat(target.description()).doesNotContainPattern("data\\b").doesNotContain("sentinel-user");
	}

	@Test
	void oneSentinelIsEnough() {
		Config config = target(sentinel("data", null, null, new String[] { "a" }), null).config();
		assertThat(config.useSentinelServers().isCheckSentinelsList()).isFalse();
	}

	@Test
	void sentinelsWithAPasswordMayGuardServersWithout() {
		Config config = target(sentinel(null, null, "sentinel", new String[] { "127.0.0.1" }), null).config();
		assertThat(config.getCredentialsResolver()).isInstanceOf(RedissonSentinelCredentials.class);
		assertThat(config.useSentinelServers().isSentinelsDiscovery()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "", " " })
	void blankCredentialsMeanNone(String blank) {
		Config blankUser = target(new Credentials(blank, "s3cret"), null).config();
		assertThat(blankUser.getUsername()).isNull();
		assertThat(blankUser.getPassword()).isEqualTo("s3cret");
		RedissonTarget target = target(new Credentials(blank, blank), null);
		assertThat(target.config().getUsername()).isNull();
		assertThat(target.config().getPassword()).isNull();
		assertThat(target.description()).contains("without a password");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", " " })
	void blankCredentialsOfSentinelsMeanNone(String blank) {
		Config config = target(sentinel(blank, blank, blank, new String[] { "a" }), null).config();
		assertThat(config.getPassword()).isNull();
		assertThat(config.useSentinelServers().getSentinelUsername()).isNull();
		assertThat(config.useSentinelServers().getSentinelPassword()).isNull();
		assertThat(config.getCredentialsResolver()).isNotInstanceOf(RedissonSentinelCredentials.class);
		Config guarded = target(sentinel(blank, blank, "sentinel", new String[] { "127.0.0.1" }), null).config();
		assertThat(guarded.getCredentialsResolver()).isInstanceOf(RedissonSentinelCredentials.class);
		assertThat(guarded.getCredentialsResolver()
			.resolve(new InetSocketAddress("127.0.0.1", 26379))
			.toCompletableFuture()
			.join()
			.getUsername()).isNull();
	}

	@Test
	void cluster() {
		RedissonTarget target = target(new Details() {

			@Override
			public Cluster getCluster() {
				return () -> List.of(new Node("a", 7000), new Node("b", 7001));
			}

		}, null);
		assertThat(target.config().useClusterServers().getNodeAddresses()).containsExactly("redis://a:7000",
				"redis://b:7001");
		assertThat(target.description()).contains("(cluster, ");
	}

	@Test
	void masterAndReplicasInAnyOrder() {
		RedissonTarget target = target(new Details() {

			@Override
			public MasterReplica getMasterReplica() {
				return () -> List.of(new Node("a", 7000), new Node("b", 7001));
			}

		}, null);
		assertThat(target.config().useReplicatedServers().getNodeAddresses()).containsExactly("redis://a:7000",
				"redis://b:7001");
	}

	@Test
	void sslBundleSwitchesTlsOnWithItsManagers() {
		SslBundle bundle = SslBundle.systemDefault();
		RedissonTarget target = target(new Details() {

			@Override
			public SslBundle getSslBundle() {
				return bundle;
			}

			@Override
			public Standalone getStandalone() {
				return Standalone.of("h", 6379);
			}

		}, null);
		Config config = target.config();
		assertThat(config.useSingleServer().getAddress()).isEqualTo("rediss://h:6379");
		assertThat(config.getSslTrustManagerFactory()).isSameAs(bundle.getManagers().getTrustManagerFactory());
		assertThat(config.getSslVerificationMode()).isEqualTo(SslVerificationMode.STRICT);
		assertThat(target.description()).contains("TLS on");
	}

	@Test
	void tlsUrlSwitchesTlsOnWithoutABundle() {
		Config config = target(standalone("h"), "rediss://user:pw@h:6379/2").config();
		assertThat(config.useSingleServer().getAddress()).isEqualTo("rediss://h:6379");
	}

	@Test
	void tlsUrlOfAnotherServerIsNotTheOneThatIsConnected() {
		Config config = target(standalone("from-a-service-connection"), "rediss://h:6379").config();
		assertThat(config.useSingleServer().getAddress()).isEqualTo("redis://from-a-service-connection:6379");
	}

	@Test
	void ipv6AddressIsBracketed() {
		Config config = target(standalone("::1"), null).config();
		assertThat(config.useSingleServer().getAddress()).isEqualTo("redis://[::1]:6379");
	}

	private RedissonTarget target(DataRedisConnectionDetails details, @Nullable String url) {
		return new RedissonTargetFactory(ConnectionDetailsLocation.of(details, url), this.properties,
				Duration.ofMillis(1500))
			.create();
	}

	private static Details standalone(String host) {
		return new Details() {

			@Override
			public Standalone getStandalone() {
				return Standalone.of(host, 6379);
			}

		};
	}

	private static Details sentinel(@Nullable String password, @Nullable String sentinelUser,
			@Nullable String sentinelPassword, String[] hosts) {
		return new Details() {

			@Override
			public @Nullable String getPassword() {
				return password;
			}

			@Override
			public Sentinel getSentinel() {
				return new SentinelDetails(2, "mymaster",
						List.of(hosts).stream().map((host) -> new Node(host, 26379)).toList(), sentinelUser,
						sentinelPassword);
			}

		};
	}

	private static final class Credentials extends Details {

		private final String username;

		private final String password;

		Credentials(String username, String password) {
			this.username = username;
			this.password = password;
		}

		@Override
		public String getUsername() {
			return this.username;
		}

		@Override
		public String getPassword() {
			return this.password;
		}

		@Override
		public Standalone getStandalone() {
			return Standalone.of("h", 6379);
		}

	}

	private abstract static class Details implements DataRedisConnectionDetails {

	}

	private record SentinelDetails(int database, String master, List<DataRedisConnectionDetails.Node> nodes,
			@Nullable String username, @Nullable String password) implements DataRedisConnectionDetails.Sentinel {

		@Override
		public int getDatabase() {
			return this.database;
		}

		@Override
		public String getMaster() {
			return this.master;
		}

		@Override
		public List<DataRedisConnectionDetails.Node> getNodes() {
			return this.nodes;
		}

		@Override
		public @Nullable String getUsername() {
			return this.username;
		}

		@Override
		public @Nullable String getPassword() {
			return this.password;
		}

	}

}
