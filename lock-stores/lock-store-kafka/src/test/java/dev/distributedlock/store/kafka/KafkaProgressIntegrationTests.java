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
package dev.distributedlock.store.kafka;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.tck.IdleTrafficContract;
import dev.distributedlock.store.tck.ProgressContract;
import dev.distributedlock.store.tck.RemoteStore;
import dev.distributedlock.store.tck.StoreView;
import dev.distributedlock.testsupport.ProxiedNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tests of progress on a real network. The broker of
 * {@link KafkaLockStoreIntegrationTests} cannot advertise the address of a proxy.
 */
@Tag("proof")
class KafkaProgressIntegrationTests implements ProgressContract, IdleTrafficContract {

	private static final KafkaLockStoreOptions OPTIONS = KafkaLockStoreOptions.defaults()
		.withTopic("progress", 3)
		.creatingTopics(1);

	private static final ProxiedNetwork NETWORK = new ProxiedNetwork();

	private static KafkaNodes broker;

	private static LockStore first;

	private static LockStore second;

	@BeforeAll
	static void start(@TempDir Path directory) {
		broker = new KafkaNodes(1, directory);
		NETWORK.route(broker.proxies().get(0));
		first = open(broker.servers());
		second = open(broker.servers());
	}

	@AfterAll
	static void stop() {
		first.close();
		second.close();
		broker.close();
	}

	private static LockStore open(String servers) {
		return new KafkaLockStore(Map.of("bootstrap.servers", servers), OPTIONS);
	}

	@Override
	public LockStore store() {
		return first;
	}

	@Override
	public LockStore otherInstance() {
		return second;
	}

	@Override
	public RemoteStore openRemoteStore() {
		LockStore store = open(broker.proxiedServers());
		return new RemoteStore(store, NETWORK, () -> {
			NETWORK.delay(Duration.ZERO);
			store.close();
		});
	}

	@Override
	public StoreView storeView() {
		throw new UnsupportedOperationException("These tests do not inspect the log");
	}

}
