package dev.distributedlock;

/**
 * Reports that a lease was lost while it was held.
 *
 * @param name the name of the lock
 * @param key the identity of the lock
 * @param token the fencing token of the lost lease
 * @param reason why it was lost
 */
public record LockLostEvent(String name, LockKey key, long token, Reason reason) {

	/** Why a lease was lost. */
	public enum Reason {

		/** The lease expired without a successful renewal. */
		EXPIRED,

		/** The store reports that this holder no longer holds the lock. */
		NOT_HELD,

		/** An operator has revoked the lock. */
		REVOKED,

		/** The registry was closed before the holder had finished. */
		SHUTDOWN

	}

}
