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
package dev.distributedlock.store.etcd;

import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.EtcdServer;
import dev.distributedlock.testsupport.FaultsContract;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.maintenance.StatusResponse;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;

/**
 * Fault tests for a three-node etcd cluster.
 */
class EtcdFaultsIntegrationTests extends FaultsContract {

	private EtcdServer.Cluster cluster;

	private Client looker;

	@BeforeEach
	void start() {
		this.cluster = closing(new EtcdServer.Cluster(3));
		this.looker = closing(client(ports()));
	}

	private static Client client(List<Integer> ports) {
		return Client.builder()
			.endpoints(ports.stream().map((port) -> "http://127.0.0.1:" + port).toArray(String[]::new))
			.build();
	}

	@Override
	protected List<Integer> ports() {
		return this.cluster.urls().stream().map((url) -> URI.create(url).getPort()).toList();
	}

	@Override
	protected LockStore open(List<Integer> ports) {
		return new EtcdLockStore(closing(client(ports)));
	}

	@Override
	protected Collection<String> entries() {
		return new EtcdRecords(this.looker, EtcdLockStoreOptions.defaults().path()).list("", 100)
			.toCompletableFuture()
			.orTimeout(10, TimeUnit.SECONDS)
			.join()
			.keySet();
	}

	@Override
	protected int leader() {
		return Awaitility.await("a leader").atMost(1, TimeUnit.MINUTES).ignoreExceptions().until(() -> {
			for (String url : this.cluster.urls()) {
				StatusResponse status = status(url);
				if (status.getHeader().getMemberId() == status.getLeader()) {
					return this.cluster.urls().indexOf(url);
				}
			}
			return -1;
		}, (leader) -> leader >= 0);
	}

	private StatusResponse status(String url) throws Exception {
		return this.looker.getMaintenanceClient().statusMember(url).get(2, TimeUnit.SECONDS);
	}

	@Override
	protected void kill(int node) {
		this.cluster.kill(node);
	}

	@Override
	protected void restart(int node) {
		this.cluster.start(node);
		Awaitility.await("node " + node)
			.atMost(1, TimeUnit.MINUTES)
			.ignoreExceptions()
			.until(() -> status(this.cluster.urls().get(node)).getLeader() != 0);
	}

	@Override
	protected void signal(int node, String signal) {
		this.cluster.signal(node, signal);
	}

}
