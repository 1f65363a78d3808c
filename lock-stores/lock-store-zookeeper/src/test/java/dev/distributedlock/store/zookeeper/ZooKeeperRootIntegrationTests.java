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
package dev.distributedlock.store.zookeeper;

import java.io.File;
import java.util.concurrent.TimeUnit;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingCluster;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests standalone servers, and an ensemble that started as a standalone server.
 */
class ZooKeeperRootIntegrationTests {

	@Test
	void serversWithoutAnEnsembleAreRejected() throws Exception {
		try (TestingServer one = new TestingServer(true); TestingServer other = new TestingServer(true)) {
			String servers = one.getConnectString() + ',' + other.getConnectString();
			try (CuratorFramework client = ZooKeeperServers.client(servers, 10_000);
					ZooKeeperLockStore store = new ZooKeeperLockStore(client)) {
				assertThat(store.probe()).failsWithin(30, TimeUnit.SECONDS)
					.withThrowableThat()
					.withMessageContaining("is standalone");
			}
		}
	}

	@Test
	@Tag("proof")
	void ensembleWithTheDataOfASingleServerIsAccepted(@TempDir File data) throws Exception {
		try (TestingServer server = new TestingServer(ZooKeeperServers.instance(data), true);
				CuratorFramework client = ZooKeeperServers.client(server.getConnectString(), 10_000)) {
			client.create().forPath("/before");
		}
		InstanceSpec leader = ZooKeeperServers.instance(data);
		// The only one with data becomes the leader. The client knows it by two entries.
		String servers = "127.0.0.1:%1$s,127.0.0.1:%1$s".formatted(leader.getPort());
		try (TestingCluster cluster = new TestingCluster(leader, ZooKeeperServers.instance(null),
				ZooKeeperServers.instance(null))) {
			cluster.start();
			try (CuratorFramework client = ZooKeeperServers.client(servers, 10_000);
					ZooKeeperLockStore store = new ZooKeeperLockStore(client)) {
				await().atMost(1, TimeUnit.MINUTES)
					.untilAsserted(() -> assertThat(store.probe()).succeedsWithin(10, TimeUnit.SECONDS));
			}
		}
	}

	@Test
	void locksThatDoNotFitIntoAResponseAreNotListed() throws Exception {
		ZKClientConfig small = new ZKClientConfig();
		small.setProperty(ZKConfig.JUTE_MAXBUFFER, "2000");
		try (TestingServer server = new TestingServer(true);
				CuratorFramework other = ZooKeeperServers.client(server.getConnectString(), 10_000);
				CuratorFramework client = CuratorFrameworkFactory.builder()
					.connectString(server.getConnectString())
					.retryPolicy(new RetryOneTime(100))
					.zkClientConfig(small)
					.build();
				ZooKeeperLockStore store = new ZooKeeperLockStore(client)) {
			client.start();
			client.blockUntilConnected();
			for (int i = 0; i < 50; i++) {
				other.create()
					.creatingParentsIfNeeded()
					.forPath(ZooKeeperLockStoreOptions.defaults().path() + "/locks/" + "orders".repeat(10) + i);
			}
			// Otherwise, the client would lose its connection.
			assertThat(store.list(null, 10)).failsWithin(30, TimeUnit.SECONDS)
				.withThrowableThat()
				.withMessageContaining("jute.maxbuffer");
		}
	}

}
