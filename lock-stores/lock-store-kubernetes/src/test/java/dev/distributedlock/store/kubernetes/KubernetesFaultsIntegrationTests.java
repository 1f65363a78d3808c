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
package dev.distributedlock.store.kubernetes;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.FaultsContract;
import dev.distributedlock.testsupport.KubernetesServer;
import org.junit.jupiter.api.BeforeEach;

import org.springframework.util.FileSystemUtils;

/**
 * Fault tests for a single API server, including its restart.
 */
@SuppressWarnings("NullAway.Init")
class KubernetesFaultsIntegrationTests extends FaultsContract {

	/** In a fixed place, where the process of a holder finds it, too. */
	private final Account account = new Account(Path.of("target", "faults-account"));

	private KubernetesServer.Cluster cluster;

	@BeforeEach
	void start() throws IOException {
		this.cluster = closing(new KubernetesServer.Cluster());
		FileSystemUtils.copyRecursively(this.cluster.serviceAccount("faults", "app", KubernetesServer.VERBS),
				this.account.folder());
	}

	@Override
	protected List<Integer> ports() {
		return List.of(this.cluster.port());
	}

	@Override
	protected LockStore open(List<Integer> ports) {
		return this.account.store(ports.get(0), "lock", Duration.ofSeconds(2));
	}

	@Override
	protected Collection<String> entries() {
		Json list = Json.parse(this.cluster.call("GET", this.account.leases("lock").path(), "").body());
		return list.at("items").elements().stream().map((lease) -> lease.text("metadata", "name")).toList();
	}

	/** Each renewal is a request. */
	@Override
	protected int manyLocks() {
		return 50;
	}

	@Override
	protected void kill(int node) {
		this.cluster.kill();
	}

	@Override
	protected void restart(int node) {
		this.cluster.start();
	}

	@Override
	protected void signal(int node, String signal) {
		this.cluster.signal(signal);
	}

}
