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
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import dev.distributedlock.benchmarks.harness.Rival.Lock;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.etcd.EtcdLockStore;
import dev.distributedlock.testsupport.EtcdServer;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;

/**
 * etcd. Each instance has a client.
 */
final class EtcdUnderTest extends StoreUnderTest {

	/** Longer than any run, so that it never needs to be renewed. */
	private static final Duration LEASE = Duration.ofHours(1);

	EtcdUnderTest() {
		EtcdServer.SHARED.assumePresent();
	}

	private Client connect(String url) {
		return closing(Client.builder().endpoints(url).build());
	}

	@Override
	public String url() {
		return EtcdServer.SHARED.url();
	}

	@Override
	public List<String> peers() {
		return List.of("jetcd Lock");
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
			ByteSequence name = ByteSequence.from(key, StandardCharsets.UTF_8);
			ByteSequence held = answer(client.getLockClient().lock(name, lease)).getKey();
			return () -> {
				answer(client.getLockClient().unlock(held));
				unused.add(lease);
			};
		};
	}

	@Override
	protected LockStore openStore(String url) {
		return new EtcdLockStore(connect(url));
	}

}
