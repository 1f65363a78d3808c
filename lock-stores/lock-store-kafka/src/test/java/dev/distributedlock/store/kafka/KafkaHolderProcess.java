package dev.distributedlock.store.kafka;

import java.util.Map;

import dev.distributedlock.testsupport.PausedHolder;

/**
 * A process that holds a lock in Kafka.
 */
final class KafkaHolderProcess {

	private KafkaHolderProcess() {
	}

	/** Arguments: the addresses of the cluster, and the topic. */
	public static void main(String[] arguments) throws InterruptedException {
		PausedHolder.hold(
				new KafkaLockStore(Map.of("bootstrap.servers", arguments[0]),
						KafkaFaultsIntegrationTests.options(arguments[1])),
				PausedHolder.request(KafkaFaultsIntegrationTests.LEASE));
	}

}
