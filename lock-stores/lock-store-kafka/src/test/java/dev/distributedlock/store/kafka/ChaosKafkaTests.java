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

import java.util.List;
import java.util.Map;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.ClusterChaosContract;
import dev.distributedlock.testsupport.TcpProxy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/**
 * Kafka with three nodes.
 */
@Tag("proof")
class ChaosKafkaTests extends ClusterChaosContract {

	private KafkaNodes nodes;

	@BeforeEach
	void start() {
		this.nodes = new KafkaNodes(SIZE, directory());
	}

	@AfterEach
	void stop() {
		this.nodes.close();
	}

	@Override
	protected Class<?> worker() {
		return KafkaChaosProcess.class;
	}

	@Override
	protected List<String> arguments(int number) {
		return List.of(this.nodes.proxiedServers());
	}

	@Override
	protected LockStore open() {
		return new KafkaLockStore(Map.of("bootstrap.servers", this.nodes.servers()), KafkaChaosProcess.OPTIONS);
	}

	@Override
	protected int leader() throws Exception {
		return this.nodes.leader(KafkaChaosProcess.OPTIONS.topic());
	}

	@Override
	protected void kill(int node) {
		this.nodes.kill(node);
	}

	@Override
	protected void restart(int node) {
		this.nodes.start(node);
		this.nodes.awaitReplicas(KafkaChaosProcess.OPTIONS.topic());
		this.nodes.awaitReplicas(KafkaChaosProcess.OPTIONS.snapshotTopic());
	}

	@Override
	protected void signal(int node, String signal) {
		this.nodes.signal(node, signal);
	}

	@Override
	protected List<TcpProxy> proxies() {
		return this.nodes.proxies();
	}

}
