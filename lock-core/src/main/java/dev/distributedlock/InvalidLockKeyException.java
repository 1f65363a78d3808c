package dev.distributedlock;

import org.jspecify.annotations.Nullable;

/** Thrown when a value cannot be used as a lock key. The check happens before any I/O. */
public class InvalidLockKeyException extends DistributedLockException {

	private static final long serialVersionUID = 1L;

	/**
	 * Creates an exception.
	 * @param message what happened, to which lock, with which consequence
	 * @param cause the cause, if there is one
	 */
	public InvalidLockKeyException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

	/**
	 * Creates an exception without a cause.
	 * @param message what happened, to which lock, with which consequence
	 */
	public InvalidLockKeyException(String message) {
		this(message, null);
	}

}
