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
package dev.distributedlock.store.rabbitmq;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import com.rabbitmq.stream.Address;
import com.rabbitmq.stream.Environment;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.log.ReplicatedLog;
import dev.distributedlock.store.tck.LogLockStoreContract;
import dev.distributedlock.store.tck.RemoteStore;
import dev.distributedlock.testsupport.LogVersionContract;
import dev.distributedlock.testsupport.ProxiedNetwork;
import dev.distributedlock.testsupport.RabbitServer;
import dev.distributedlock.testsupport.StoredLogContract;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Runs the store contract tests on a real server. All tests share one stream, and locks
 * that a test leaves behind are revoked afterward.
 */
class RabbitLockStoreIntegrationTests extends LogLockStoreContract implements LogVersionContract, StoredLogContract {

	private static final RabbitLockStoreOptions OPTIONS = RabbitLockStoreOptions.defaults()
		.withStream("contract-" + UUID.randomUUID())
		.withResponseTimeout(Duration.ofSeconds(50));

	private static final List<RabbitLockStore> INSTANCES = new ArrayList<>();

	private final String emptyStream = "versions-" + UUID.randomUUID();

	@BeforeAll
	static void start() {
		RabbitServer.SHARED.assumePresent();
		for (int i = 0; i < 3; i++) {
			INSTANCES.add(open());
		}
	}

	private static RabbitLockStore open() {
		return new RabbitLockStore(Environment.builder().uri(RabbitServer.SHARED.url()), OPTIONS);
	}

	@AfterAll
	static void stop() {
		INSTANCES.forEach(RabbitLockStore::close);
		INSTANCES.clear();
	}

	@AfterEach
	void cleanUp() {
		revokeWhatIsLeft();
	}

	@Test
	@Override
	public void leaseLastsAlthoughItsInstanceHasGone() {
		super.leaseLastsAlthoughItsInstanceHasGone();
		INSTANCES.set(0, open());
	}

	@Override
	protected LockStore witness() {
		return INSTANCES.get(2);
	}

	@Override
	public LockStore store() {
		return INSTANCES.get(0);
	}

	@Override
	public LockStore otherInstance() {
		return INSTANCES.get(1);
	}

	@Override
	public RemoteStore openRemoteStore() {
		ProxiedNetwork network = new ProxiedNetwork();
		Address proxy = new Address("127.0.0.1", network.route(URI.create(RabbitServer.SHARED.url()).getPort()));
		return network.connect(new RabbitLockStore(
				Environment.builder().uri(RabbitServer.SHARED.url()).addressResolver((advertised) -> proxy), OPTIONS));
	}

	@Override
	public LockStore unreachable() {
		RabbitLockStore store = new RabbitLockStore(Environment.builder().host("127.0.0.1").port(1),
				OPTIONS.withResponseTimeout(Duration.ofSeconds(2)));
		INSTANCES.add(store);
		return store;
	}

	@Override
	public String sampleName() {
		return "rabbitmq";
	}

	@Override
	public ReplicatedLog openLog(int instance) {
		return new StreamLog(Environment.builder().uri(RabbitServer.SHARED.url()),
				OPTIONS.withStream(this.emptyStream));
	}

}
