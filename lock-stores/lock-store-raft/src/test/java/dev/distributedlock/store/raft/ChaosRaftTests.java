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
package dev.distributedlock.store.raft;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.ClusterChaosContract;
import org.junit.jupiter.api.Tag;

/**
 * Three peers, each of which is an instance that locks, and a listener in this JVM.
 */
@Tag("proof")
class ChaosRaftTests extends ClusterChaosContract {

	private final RaftPeers peers = RaftPeers.create(SIZE + 1);

	private final RaftLockStore listener = RaftChaosProcess.open(this.peers, SIZE);

	@Override
	protected Class<?> worker() {
		return RaftChaosProcess.class;
	}

	@Override
	protected List<String> arguments(int number) {
		return List.of(Integer.toString(number), String.join(",", this.peers.addresses()),
				this.peers.folder().toString());
	}

	@Override
	protected LockStore open() {
		return this.listener;
	}

	@Override
	protected int leader() throws Exception {
		Object leader = this.listener.probe().toCompletableFuture().get(1, TimeUnit.MINUTES).get("leader");
		return Integer.parseInt(Objects.requireNonNull(leader).toString().substring(1));
	}

	@Override
	protected void kill(int node) {
		killProcess(node);
	}

	@Override
	protected void restart(int node) {
		restartProcess(node);
	}

	@Override
	protected void signal(int node, String signal) {
		process(node).signal(signal);
	}

}
