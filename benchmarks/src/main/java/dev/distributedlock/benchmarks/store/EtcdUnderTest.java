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

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.benchmarks.rival.OurApplication;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.etcd.EtcdLockStore;
import dev.distributedlock.testsupport.EtcdServer;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;

/**
 * etcd. Each instance has a client.
 */
final class EtcdUnderTest extends StoreUnderTest {

	/** Longer than any run, so that it never needs to be renewed. */
	private static final Duration LEASE = Duration.ofHours(1);

	private final String url;

	EtcdUnderTest(Duration commitDelay) {
		if (commitDelay.isZero()) {
			EtcdServer.SHARED.assumePresent();
			this.url = EtcdServer.SHARED.url();
		}
		else {
			this.url = closing(EtcdServer.Cluster.withSlowDisk(commitDelay)).urls().get(0);
		}
	}

	private Client connect(String url) {
		return closing(Client.builder().endpoints(url).build());
	}

	@Override
	public String url() {
		return this.url;
	}

	@Override
	public List<String> peers() {
		return List.of("jetcd Lock");
	}

	@Override
	public double measureCommitMicros() throws Exception {
		KV client = connect(url()).getKVClient();
		return CommitTimer.medianMicros((id) -> answer(client.put(bytes("commits/" + id), ByteSequence.EMPTY)));
	}

	/**
	 * Returns etcd's native lock. Its owner is a lease, so each caller needs one. Leases
	 * are reused and never renewed, which is the best case for this lock.
	 */
	@Override
	protected Lock open(String rival, String url) {
		Client client = connect(url);
		Queue<Long> unused = new ConcurrentLinkedQueue<>();
		return (key) -> {
			long lease = Objects.requireNonNullElseGet(unused.poll(),
					() -> answer(client.getLeaseClient().grant(LEASE.toSeconds())).getID());
			ByteSequence held = answer(client.getLockClient().lock(bytes(key), lease)).getKey();
			return () -> {
				answer(client.getLockClient().unlock(held));
				unused.add(lease);
			};
		};
	}

	private static ByteSequence bytes(String key) {
		return ByteSequence.from(key, StandardCharsets.UTF_8);
	}

	@Override
	public OurApplication startApplication(String url) {
		return new OurApplication(Map.of("distributed-lock.store", "etcd", "distributed-lock.etcd.endpoints", url));
	}

	@Override
	protected LockStore openStore(String url) {
		return new EtcdLockStore(connect(url));
	}

}
