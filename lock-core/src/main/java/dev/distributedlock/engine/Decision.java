package dev.distributedlock.engine;

import java.util.function.Supplier;

import dev.distributedlock.DistributedLockException;

/**
 * The outcome of a caller's wait.
 */
sealed interface Decision {

	/**
	 * Granted.
	 *
	 * @param lease the first lease of the grant
	 */
	record Granted(HeldLease lease) implements Decision {
	}

	/**
	 * Not granted. The throwing thread creates the exception, so that the stack trace
	 * shows the caller and not a thread of the client library.
	 *
	 * @param exception creates the exception
	 */
	record Refused(Supplier<DistributedLockException> exception) implements Decision {
	}

}
