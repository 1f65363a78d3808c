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
