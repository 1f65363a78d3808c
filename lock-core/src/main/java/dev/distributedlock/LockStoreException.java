package dev.distributedlock;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when the store failed or did not respond. It never means that the lock is busy.
 */
public class LockStoreException extends DistributedLockException {

	private static final long serialVersionUID = 1L;

	private final boolean retryable;

	/**
	 * Creates an exception.
	 * @param message what failed
	 * @param cause the cause, if there is one
	 * @param retryable whether the same command can succeed a moment later (timeout, lost
	 * connection, failover), as opposed to a failure that requires operator action (wrong
	 * password, no permission, out of memory)
	 */
	public LockStoreException(String message, @Nullable Throwable cause, boolean retryable) {
		this(message, cause, retryable, null);
	}

	/**
	 * Creates an exception with the name of the lock.
	 * @param message what failed
	 * @param cause the cause, if there is one
	 * @param retryable whether the same command can succeed a moment later
	 * @param lockName the name of the lock
	 */
	public LockStoreException(String message, @Nullable Throwable cause, boolean retryable, @Nullable String lockName) {
		super(message, cause, lockName);
		this.retryable = retryable;
	}

	/**
	 * Creates an exception for a failure that may be transient, such as a timeout.
	 * @param message what failed
	 * @param cause the cause, if there is one
	 * @return the exception
	 */
	public static LockStoreException retryable(String message, @Nullable Throwable cause) {
		return new LockStoreException(message, cause, true);
	}

	/**
	 * Creates an exception for a failure that may be transient and has no cause.
	 * @param message what failed
	 * @return the exception
	 */
	public static LockStoreException retryable(String message) {
		return retryable(message, null);
	}

	/**
	 * Creates an exception for a failure that a retry does not fix, such as a missing
	 * permission.
	 * @param message what failed
	 * @param cause the cause, if there is one
	 * @return the exception
	 */
	public static LockStoreException nonRetryable(String message, @Nullable Throwable cause) {
		return new LockStoreException(message, cause, false);
	}

	/**
	 * Creates an exception for a failure that a retry does not fix and that has no cause.
	 * @param message what failed
	 * @return the exception
	 */
	public static LockStoreException nonRetryable(String message) {
		return nonRetryable(message, null);
	}

	/**
	 * Returns whether the same command can succeed a moment later.
	 * @return whether to retry
	 */
	public boolean isRetryable() {
		return this.retryable;
	}

}
