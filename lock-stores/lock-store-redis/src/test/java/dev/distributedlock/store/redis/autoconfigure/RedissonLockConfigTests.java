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
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import org.junit.jupiter.api.Test;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.BaseConfig;
import org.redisson.config.BaseMasterSlaveServersConfig;
import org.redisson.config.Config;
import org.redisson.config.ReadMode;
import org.redisson.config.SingleServerConfig;
import org.redisson.config.SubscriptionMode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RedissonLockConfig}.
 */
class RedissonLockConfigTests {

	private final Config application = new Config().setCodec(StringCodec.INSTANCE).setUsername("app").setThreads(40);

	private RedissonLockConfig own() {
		return new RedissonLockConfig(this.application, RedissonTargetFactoryTests.properties(Map.of()),
				Duration.ofMillis(1500));
	}

	@Test
	void applicationSettingsStayAsTheyAre() {
		SingleServerConfig servers = this.application.useSingleServer()
			.setAddress("redis://h:1")
			.setDatabase(3)
			.setTimeout(60_000)
			.setConnectionPoolSize(64);
		RedissonLockConfig own = own();
		assertThat(own.getUsername()).isEqualTo("app");
		assertThat(own.getThreads()).isEqualTo(2);
		assertThat(own.useSingleServer().getAddress()).isEqualTo("redis://h:1");
		assertThat(own.useSingleServer().getDatabase()).isEqualTo(3);
		assertThat(own.useSingleServer().getConnectionPoolSize()).isEqualTo(8);
		assertSettings(own.useSingleServer());
		assertThat(this.application.getThreads()).isEqualTo(40);
		assertThat(servers.getTimeout()).isEqualTo(60_000);
		assertThat(servers.getConnectionPoolSize()).isEqualTo(64);
	}

	@Test
	void everyKindOfServersIsCopied() {
		this.application.useSentinelServers().setMasterName("mymaster").setReadMode(ReadMode.SLAVE);
		assertThat(own().useSentinelServers().getMasterName()).isEqualTo("mymaster");
		assertMasterOnly(own().useSentinelServers());
		assertMasterOnly(
				configured((config) -> config.useClusterServers().addNodeAddress("redis://h:1")).useClusterServers());
		assertMasterOnly(configured((config) -> config.useReplicatedServers().addNodeAddress("redis://h:1"))
			.useReplicatedServers());
		assertMasterOnly(configured((config) -> config.useMasterSlaveServers().setMasterAddress("redis://h:1"))
			.useMasterSlaveServers());
	}

	@Test
	void clusterIsScannedAtLeastOncePerSecond() {
		this.application.useClusterServers().addNodeAddress("redis://h:1");
		assertThat(own().useClusterServers().getScanInterval()).isEqualTo(1000);
		this.application.useClusterServers().setScanInterval(200);
		assertThat(own().useClusterServers().getScanInterval()).isEqualTo(200);
	}

	@Test
	void applicationThreadsAreNotUsed() {
		this.application.useSingleServer().setAddress("redis://h:1");
		this.application.setExecutor(Executors.newSingleThreadExecutor());
		this.application.setEventLoopGroup(new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()));
		assertThat(own().getExecutor()).isNull();
		assertThat(own().getEventLoopGroup()).isNull();
		this.application.getExecutor().shutdown();
		this.application.getEventLoopGroup().shutdownGracefully();
	}

	private static Config configured(Consumer<Config> servers) {
		Config config = new Config().setCodec(StringCodec.INSTANCE);
		servers.accept(config);
		return new RedissonLockConfig(config, RedissonTargetFactoryTests.properties(Map.of()), Duration.ofMillis(1500));
	}

	private static void assertMasterOnly(BaseMasterSlaveServersConfig<?> servers) {
		assertThat(servers.getReadMode()).isEqualTo(ReadMode.MASTER);
		assertThat(servers.getSubscriptionMode()).isEqualTo(SubscriptionMode.MASTER);
		assertThat(servers.getMasterConnectionPoolSize()).isEqualTo(8);
		assertSettings(servers);
	}

	private static void assertSettings(BaseConfig<?> servers) {
		assertThat(servers.getTimeout()).isEqualTo(1500);
		assertThat(servers.getConnectTimeout()).isEqualTo(2000);
		assertThat(servers.getRetryAttempts()).isZero();
		assertThat(servers.getPingConnectionInterval()).isEqualTo(1500);
	}

}
