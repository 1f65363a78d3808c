package dev.distributedlock.test;

/**
 * A period during which the application cannot reach the store. Other instances still
 * can, and leases continue to expire in the store.
 */
@FunctionalInterface
public interface Outage extends AutoCloseable {

	/**
	 * Ends the outage: the application can reach the store again. Further calls have no
	 * effect.
	 */
	void heal();

	/** Ends the outage. */
	@Override
	default void close() {
		heal();
	}

}
