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
package dev.distributedlock.store.consul;

import java.net.URI;
import java.net.http.HttpClient;
import java.util.Collection;
import java.util.List;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.ConsulServer;
import dev.distributedlock.testsupport.FaultsContract;
import org.junit.jupiter.api.BeforeEach;

/**
 * Fault tests for a three-node Consul cluster. Each instance uses a different node as its
 * agent.
 */
class ConsulFaultsIntegrationTests extends FaultsContract {

	private ConsulServer.Cluster cluster;

	private int opened;

	@BeforeEach
	void start() {
		this.cluster = closing(new ConsulServer.Cluster(3));
	}

	@Override
	protected List<Integer> ports() {
		return this.cluster.urls().stream().map((url) -> URI.create(url).getPort()).toList();
	}

	@Override
	protected LockStore open(List<Integer> ports) {
		URI agent = URI.create("http://127.0.0.1:" + ports.get(this.opened++ % ports.size()));
		return new ConsulLockStore(agent, "", HttpClient.newBuilder(), ConsulLockStoreOptions.defaults());
	}

	@Override
	protected Collection<String> entries() {
		return new ConsulKeys(this.cluster.urls().get(leader())).of("distributed-lock/lock/locks");
	}

	@Override
	protected int leader() {
		return this.cluster.leader();
	}

	@Override
	protected void kill(int node) {
		this.cluster.kill(node);
	}

	@Override
	protected void restart(int node) {
		this.cluster.start(node);
		this.cluster.awaitMember(node);
	}

	@Override
	protected void signal(int node, String signal) {
		this.cluster.signal(node, signal);
	}

}
