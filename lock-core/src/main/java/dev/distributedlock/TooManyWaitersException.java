package dev.distributedlock;

/**
 * Thrown immediately when a lock is busy and too many callers in this instance are
 * already waiting. The guarded code did not run.
 *
 * @see LockOptions#maxWaiting()
 */
public class TooManyWaitersException extends LockBusyException {

	private static final long serialVersionUID = 1L;

	/**
	 * Creates an exception.
	 * @param message what happened, to which lock, with which consequence
	 * @param lockName the name of the lock
	 */
	public TooManyWaitersException(String message, String lockName) {
		super(message, lockName, /* waitTime= */ null, /* holder= */ null);
	}

}
