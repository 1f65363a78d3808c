package dev.distributedlock;

/**
 * What happens to callers of one instance that wait for each other's locks. A deadlock
 * between several instances is not detected, and ends with a wait time.
 */
public enum DeadlockDetection {

	/** Nothing: they wait until one of their wait times has passed. */
	OFF,

	/** The log names all of them, after two seconds. They keep waiting. */
	REPORT,

	/**
	 * The log names all of them, and one of them receives a {@link LockDeadlockException}
	 * so that the others can continue.
	 */
	FAIL

}
