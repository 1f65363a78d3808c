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
package dev.distributedlock.benchmarks.store;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.benchmarks.rival.ConsulClient;
import dev.distributedlock.benchmarks.rival.ConsulSessionLock;
import dev.distributedlock.benchmarks.rival.OurApplication;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.consul.ConsulLockStore;
import dev.distributedlock.store.consul.ConsulLockStoreOptions;
import dev.distributedlock.testsupport.ConsulServer;
import org.awaitility.Awaitility;

/**
 * Consul. Each instance has an HTTP client.
 */
final class ConsulUnderTest extends StoreUnderTest {

	/** The peer needs a connection for each thread, which exceeds the default limit. */
	private static final String CONNECTION_LIMIT = "limits { http_max_conns_per_client = 2000 }";

	private final String url;

	ConsulUnderTest(Duration commitDelay) {
		this.url = closing(ConsulServer.Cluster.withSlowDisk(commitDelay, CONNECTION_LIMIT)).urls().get(0);
		ConsulClient client = new ConsulClient(this.url);
		// Sessions need a node, which the leader registers after its election.
		Awaitility.await("a healthy node")
			.atMost(PATIENCE)
			.until(() -> client.send("GET", "health/state/passing").body().contains("serfHealth"));
	}

	@Override
	public String url() {
		return this.url;
	}

	@Override
	public List<String> peers() {
		return List.of("session lock");
	}

	@Override
	public double measureCommitMicros() throws Exception {
		ConsulClient client = new ConsulClient(url());
		return CommitTimer.medianMicros((id) -> client.send("PUT", "kv/commits/" + id));
	}

	@Override
	protected Lock open(String rival, String url) {
		return new ConsulSessionLock(new ConsulClient(url));
	}

	@Override
	public OurApplication startApplication(String url) {
		return new OurApplication(Map.of("distributed-lock.store", "consul", "distributed-lock.consul.url", url));
	}

	@Override
	protected LockStore openStore(String url) {
		return new ConsulLockStore(URI.create(url), "", HttpClient.newBuilder(), ConsulLockStoreOptions.defaults());
	}

}
