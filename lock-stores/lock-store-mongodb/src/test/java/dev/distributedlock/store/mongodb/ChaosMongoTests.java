package dev.distributedlock.store.mongodb;

import java.util.List;

import dev.distributedlock.store.LockStore;
import dev.distributedlock.testsupport.ClusterChaosContract;
import dev.distributedlock.testsupport.MongoServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/**
 * MongoDB with three servers.
 */
@Tag("proof")
class ChaosMongoTests extends ClusterChaosContract {

	private MongoServer.Cluster cluster;

	@BeforeEach
	void start() {
		this.cluster = new MongoServer.Cluster(SIZE);
	}

	@AfterEach
	void stop() {
		if (this.cluster != null) {
			this.cluster.close();
		}
	}

	@Override
	protected Class<?> worker() {
		return MongoChaosProcess.class;
	}

	@Override
	protected List<String> arguments(int number) {
		return List.of(this.cluster.url());
	}

	@Override
	protected LockStore open() {
		return new CountedLocks(this.cluster.url());
	}

	@Override
	protected int leader() {
		return this.cluster.primary();
	}

	@Override
	protected void kill(int node) {
		this.cluster.kill(node);
	}

	@Override
	protected void restart(int node) {
		this.cluster.start(node);
		this.cluster.awaitReady(node);
	}

	@Override
	protected void signal(int node, String signal) {
		this.cluster.signal(node, signal);
	}

}
