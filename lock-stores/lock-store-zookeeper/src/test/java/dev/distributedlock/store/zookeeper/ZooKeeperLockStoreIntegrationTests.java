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

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

import dev.distributedlock.LockKey;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.tck.BatchedWritesContract;
import dev.distributedlock.store.tck.LossyConnection;
import dev.distributedlock.store.tck.RecordStoreContract;
import dev.distributedlock.store.tck.RemoteStore;
import dev.distributedlock.store.tck.WaitingRoomContract;
import dev.distributedlock.testsupport.ProxiedNetwork;
import dev.distributedlock.testsupport.RecordLayoutContract;
import dev.distributedlock.testsupport.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.ZKUtil;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the store contract tests on a single server.
 */
class ZooKeeperLockStoreIntegrationTests extends RecordStoreContract
		implements WaitingRoomContract, BatchedWritesContract, RecordLayoutContract {

	private static TestingServer server;

	private static CuratorFramework one;

	private static CuratorFramework two;

	private static CuratorFramework orphan;

	private final String prefix = "/t-" + UUID.randomUUID();

	@BeforeAll
	static void start() throws Exception {
		server = new TestingServer(true);
		one = ZooKeeperServers.client(server.getConnectString(), 10_000);
		two = ZooKeeperServers.client(server.getConnectString(), 10_000);
		orphan = CuratorFrameworkFactory.newClient("127.0.0.1:1", new RetryOneTime(100));
		orphan.start();
	}

	@AfterAll
	static void stop() throws Exception {
		one.close();
		two.close();
		orphan.close();
		server.close();
	}

	@Override
	protected RecordStore open(int instance) {
		return new ZooKeeperRecords((instance == 0) ? one : two, this.prefix);
	}

	@Override
	protected LossyConnection<RecordStore> openLossy() {
		TcpProxy proxy = new TcpProxy(server.getPort());
		CuratorFramework client = ZooKeeperServers.client("127.0.0.1:" + proxy.port(), 10_000);
		return proxy.lossy(new ZooKeeperRecords(client, this.prefix), client::close);
	}

	@Override
	public RemoteStore openRemoteStore() {
		ProxiedNetwork network = new ProxiedNetwork();
		CuratorFramework client = ZooKeeperServers.client("127.0.0.1:" + network.route(server.getPort()), 10_000);
		return network.connect(lockStoreOn(new ZooKeeperRecords(client, this.prefix)), client::close);
	}

	@Override
	protected RecordStore openUnreachable() {
		return new ZooKeeperRecords(orphan, this.prefix);
	}

	/** A notification is a node that is created and deleted in one transaction. */
	@Override
	public Map<String, String> sample() {
		String lock = "/locks/orders:%c3%a4%2f1";
		return Map.of(lock, "c0ffee\na value", lock + "/c0ffee", "", lock + "/room", "",
				lock + "/room/o%2f1.0000000000", "a ticket");
	}

	@Override
	public String sampleName() {
		return "zookeeper";
	}

	@Override
	public String asInSample(String text) {
		return text.replaceFirst("/\\p{XDigit}+$", "/c0ffee").replaceFirst("^\\p{XDigit}+\n", "c0ffee\n");
	}

	@Override
	public Map<String, String> readFromServer() throws Exception {
		Map<String, String> nodes = new TreeMap<>();
		List<String> paths = ZKUtil.listSubTreeBFS(two.getZookeeperClient().getZooKeeper(), this.prefix + "/locks");
		for (String path : paths.subList(1, paths.size())) {
			String data = new String(two.getData().forPath(path), StandardCharsets.UTF_8);
			nodes.put(path.substring(this.prefix.length()), data);
		}
		return nodes;
	}

	@Override
	public void writeToServer(Map<String, String> sample) throws Exception {
		for (Map.Entry<String, String> node : new TreeMap<>(sample).entrySet()) {
			two.create()
				.creatingParentsIfNeeded()
				.forPath(this.prefix + node.getKey(), node.getValue().getBytes(StandardCharsets.UTF_8));
		}
	}

	@Test
	void lockOutlivesTheSessionOfItsHolder() throws Exception {
		LockKey key = newKey();
		try (CuratorFramework client = ZooKeeperServers.client(server.getConnectString(), 10_000);
				LockStore store = new ZooKeeperLockStore(client,
						ZooKeeperLockStoreOptions.defaults().withRoot(this.prefix).withCommandTimeout(awaitTimeout()))
					.withKeyPrefix("")) {
			await(store
				.acquire(new AcquireCommand(key, "owner", "instance", LONG, /* waiting= */ false)));
			client.getZookeeperClient().getZooKeeper().getTestable().injectSessionExpiration();
			eventually("a renewal in the next session").ignoreExceptions()
				.until(() -> await(store.renew(key, "owner", LockStore.ANY_GRANT, LONG)));
			assertThat(attempt(key, newOwner(), LONG)).isInstanceOf(Denied.class);
		}
	}

	@Test
	void removedRootIsRecreated() throws Exception {
		long before = acquire(newKey(), newOwner(), LONG);
		two.delete().deletingChildrenIfNeeded().forPath(this.prefix);
		assertThat(acquire(newKey(), newOwner(), LONG)).isGreaterThan(before);
	}

}
