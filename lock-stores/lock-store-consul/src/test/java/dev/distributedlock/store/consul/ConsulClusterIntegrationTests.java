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

import java.util.UUID;

import dev.distributedlock.store.record.RecordStore;
import dev.distributedlock.store.tck.BatchedWritesContract;
import dev.distributedlock.store.tck.RecordStoreContract;
import dev.distributedlock.store.tck.WaitingRoomContract;
import dev.distributedlock.testsupport.ConsulServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/**
 * Runs the store contract tests on a cluster of three, with a store on each of two
 * servers.
 */
@Tag("proof")
class ConsulClusterIntegrationTests extends RecordStoreContract implements WaitingRoomContract, BatchedWritesContract {

	private static ConsulServer.Cluster cluster;

	private final String prefix = "t-" + UUID.randomUUID();

	@BeforeAll
	static void start() {
		// Commands may fail during an election, which a busy machine must not cause.
		cluster = new ConsulServer.Cluster(3, "performance { raft_multiplier = 5 }");
	}

	@AfterAll
	static void stop() {
		if (cluster != null) {
			cluster.close();
		}
	}

	@Override
	protected RecordStore open(int instance) {
		return ConsulLockStoreIntegrationTests.open(cluster.urls().get(instance), this.prefix);
	}

	@Override
	protected RecordStore openUnreachable() {
		return ConsulLockStoreIntegrationTests.open("http://127.0.0.1:1", this.prefix);
	}

}
