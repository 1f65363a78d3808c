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

import java.util.UUID;

import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.tck.BatchedWritesContract;
import dev.distributedlock.store.tck.RecordStoreContract;
import dev.distributedlock.store.tck.WaitingRoomContract;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.test.TestingCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/**
 * Runs the store contract tests on an ensemble of three, with a client on each of two
 * servers.
 */
@Tag("proof")
class ZooKeeperEnsembleIntegrationTests extends RecordStoreContract
		implements WaitingRoomContract, BatchedWritesContract {

	private static TestingCluster cluster;

	private static CuratorFramework one;

	private static CuratorFramework two;

	private static CuratorFramework orphan;

	private final String prefix = "/t-" + UUID.randomUUID();

	@BeforeAll
	static void start() throws Exception {
		cluster = new TestingCluster(ZooKeeperServers.instance(null), ZooKeeperServers.instance(null),
				ZooKeeperServers.instance(null));
		cluster.start();
		String[] servers = cluster.getConnectString().split(",");
		one = ZooKeeperServers.client(servers[0], 10_000);
		two = ZooKeeperServers.client(servers[1], 10_000);
		orphan = CuratorFrameworkFactory.newClient("127.0.0.1:1", new RetryOneTime(100));
		orphan.start();
	}

	@AfterAll
	static void stop() throws Exception {
		one.close();
		two.close();
		orphan.close();
		cluster.close();
	}

	@Override
	protected RecordStore open(int instance) {
		return new ZooKeeperRecords((instance == 0) ? one : two, this.prefix);
	}

	@Override
	protected RecordStore openUnreachable() {
		return new ZooKeeperRecords(orphan, this.prefix);
	}

}
