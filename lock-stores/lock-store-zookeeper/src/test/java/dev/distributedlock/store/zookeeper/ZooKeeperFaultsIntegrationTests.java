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

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.FaultsContract;
import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fault tests for a three-node ZooKeeper cluster.
 */
class ZooKeeperFaultsIntegrationTests extends FaultsContract {

	@TempDir
	private Path directory;

	private ZooKeeperEnsemble ensemble;

	private CuratorFramework looker;

	@BeforeEach
	void start() throws IOException {
		this.ensemble = closing(new ZooKeeperEnsemble(this.directory));
		this.looker = closing(client(ports()));
	}

	private static CuratorFramework client(List<Integer> ports) {
		return ZooKeeperServers
			.client(ports.stream().map((port) -> "127.0.0.1:" + port).collect(Collectors.joining(",")), 6_000);
	}

	@Override
	protected List<Integer> ports() {
		return this.ensemble.ports();
	}

	@Override
	protected LockStore open(List<Integer> ports) {
		return new ZooKeeperLockStore(closing(client(ports)));
	}

	@Override
	protected Collection<String> entries() {
		return ZooKeeperServers.children(this.looker, ZooKeeperLockStoreOptions.defaults().path() + "/locks");
	}

	@Override
	protected int leader() {
		return this.ensemble.leader();
	}

	@Override
	protected void kill(int node) {
		this.ensemble.kill(node);
	}

	@Override
	protected void restart(int node) {
		this.ensemble.start(node);
	}

	@Override
	protected void signal(int node, String signal) {
		this.ensemble.signal(node, signal);
	}

}
