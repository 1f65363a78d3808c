package dev.distributedlock;

/**
 * Thrown when waiting for a lock would never end. Either the caller already shares the
 * lock and now requests it exclusively or with fewer holders, so it would wait for
 * itself. Or several callers wait for each other's locks, and this one was chosen to fail
 * so that the others can continue, as {@link DeadlockDetection#FAIL} specifies. Or the
 * holder waits for a database connection while its waiters hold all of them, and this one
 * was chosen to free its connection.
 */
public class LockDeadlockException extends DistributedLockException {

	private static final long serialVersionUID = 1L;

	/**
	 * Creates an exception.
	 * @param message what happened, to which lock, with which consequence
	 */
	public LockDeadlockException(String message) {
		super(message, null);
	}

}
