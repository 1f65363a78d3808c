package dev.distributedlock;

/**
 * What happens to callers that wait for each other's locks. A deadlock that is not
 * detected ends with a wait time.
 */
public enum DeadlockDetection {

	/** Nothing: they wait until one of their wait times has passed. */
	OFF,

	/**
	 * If they run in one instance, the log names all of them after two seconds. They keep
	 * waiting. Nothing is sent to the store, so deadlocks between instances are not
	 * detected.
	 */
	REPORT,

	/**
	 * The log names all of them, and one of them receives a {@link LockDeadlockException}
	 * so that the others can continue. This includes deadlocks between instances that all
	 * have this setting. To detect those, a caller that holds locks and has waited for a
	 * second sends further commands to the store.
	 */
	FAIL

}
