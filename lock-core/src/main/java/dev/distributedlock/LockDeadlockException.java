package dev.distributedlock;

/**
 * Thrown when waiting for a lock would never end. This happens in three cases. In the
 * first, the caller already holds a shared lock and now requests it exclusively or with
 * fewer holders, so it would wait for itself. In the second, several callers wait for
 * each other's locks, and this caller was chosen to fail so that the others can continue
 * (see {@link DeadlockDetection#FAIL}). In the third, the holder waits for a database
 * connection while its waiters hold all connections, and this caller was chosen to give
 * up its connection.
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
