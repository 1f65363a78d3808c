package dev.distributedlock.store.mongodb;

import dev.distributedlock.testsupport.ChaosWorker;

/**
 * A process of {@link ChaosMongoTests}.
 */
final class MongoChaosProcess {

	private MongoChaosProcess() {
	}

	/**
	 * Locks until the end.
	 * @param arguments those of {@link ChaosWorker#run}, and the address of the servers
	 */
	public static void main(String[] arguments) throws Exception {
		ChaosWorker.run(new CountedLocks(arguments[2]), arguments);
	}

}
