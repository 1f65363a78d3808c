package dev.distributedlock.store.rabbitmq;

import com.rabbitmq.stream.Environment;
import dev.distributedlock.testsupport.PausedHolder;

/**
 * A process that holds a lock in RabbitMQ.
 */
final class RabbitHolderProcess {

	private RabbitHolderProcess() {
	}

	public static void main(String[] arguments) throws InterruptedException {
		PausedHolder.hold(
				new RabbitLockStore(Environment.builder().uri(arguments[0]),
						RabbitLockStoreOptions.defaults().withStream(arguments[1])),
				PausedHolder.request(RabbitFaultsIntegrationTests.LEASE));
	}

}
