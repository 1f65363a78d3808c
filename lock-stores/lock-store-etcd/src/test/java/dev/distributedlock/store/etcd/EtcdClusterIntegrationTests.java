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

import java.util.UUID;

import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.tck.BatchedWritesContract;
import dev.distributedlock.store.tck.RecordStoreContract;
import dev.distributedlock.store.tck.WaitingRoomContract;
import dev.distributedlock.testsupport.EtcdServer;
import io.etcd.jetcd.Client;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/**
 * Runs the store contract tests on a cluster of three, with a client on each of two
 * servers.
 */
@Tag("proof")
class EtcdClusterIntegrationTests extends RecordStoreContract implements WaitingRoomContract, BatchedWritesContract {

	private static EtcdServer.Cluster cluster;

	private static Client one;

	private static Client two;

	private static Client orphan;

	private final String prefix = "t-" + UUID.randomUUID();

	@BeforeAll
	static void start() {
		// Commands may fail during an election, which a busy machine must not cause.
		cluster = new EtcdServer.Cluster(3, "--election-timeout", "5000");
		one = Client.builder().endpoints(cluster.urls().get(0)).build();
		two = Client.builder().endpoints(cluster.urls().get(1)).build();
		orphan = Client.builder().endpoints("http://127.0.0.1:1").build();
	}

	@AfterAll
	static void stop() {
		if (cluster != null) {
			one.close();
			two.close();
			orphan.close();
			cluster.close();
		}
	}

	@Override
	protected RecordStore open(int instance) {
		return new EtcdRecords((instance == 0) ? one : two, this.prefix);
	}

	@Override
	protected RecordStore openUnreachable() {
		return new EtcdRecords(orphan, this.prefix);
	}

}
