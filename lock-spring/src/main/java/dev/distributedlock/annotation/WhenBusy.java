package dev.distributedlock.annotation;

/**
 * How to handle a call that timed out waiting for its lock. Store failures are not
 * affected by this setting and are always thrown.
 */
public enum WhenBusy {

	/** Throw a {@link dev.distributedlock.LockBusyException}. */
	THROW,

	/**
	 * Return without running the method. The result is an empty
	 * {@link java.util.Optional}, the default value of a primitive type, or {@code null}.
	 * Completion stages complete with that value, and reactive types complete empty.
	 */
	SKIP

}
