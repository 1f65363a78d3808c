package dev.distributedlock.store.kafka;

import java.util.Map;

import dev.distributedlock.testsupport.ChaosWorker;

/**
 * A process that uses every kind of lock in Kafka.
 */
final class KafkaChaosProcess {

	static final KafkaLockStoreOptions OPTIONS = KafkaLockStoreOptions.defaults()
		.withTopic("chaos", 1)
		.creatingTopics(3);

	private KafkaChaosProcess() {
	}

	/** Arguments: those of the worker, and the addresses of the cluster. */
	public static void main(String[] arguments) throws Exception {
		ChaosWorker.run(new KafkaLockStore(Map.of("bootstrap.servers", arguments[2]), OPTIONS), arguments);
	}

}
