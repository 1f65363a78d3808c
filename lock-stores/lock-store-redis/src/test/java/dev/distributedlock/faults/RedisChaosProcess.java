package dev.distributedlock.faults;

import java.time.Duration;

import dev.distributedlock.testsupport.ChaosWorker;

/**
 * A process that uses every kind of lock in Redis.
 */
final class RedisChaosProcess {

	private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(1);

	private RedisChaosProcess() {
	}

	/**
	 * Arguments: address, prefix, name, and whether to break the rules.
	 */
	public static void main(String[] arguments) throws Exception {
		Node node = new Node(arguments[0], arguments[1], arguments[2], COMMAND_TIMEOUT);
		ChaosWorker worker = new ChaosWorker(node.locks(), COMMAND_TIMEOUT, arguments[2],
				Boolean.parseBoolean(arguments[3]));
		worker.run(node);
	}

}
