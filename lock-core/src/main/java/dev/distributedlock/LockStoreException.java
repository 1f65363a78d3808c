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
	 * Returns whether the same command can succeed a moment later.
	 * @return whether to retry
	 */
	public boolean isRetryable() {
		return this.retryable;
	}

}
