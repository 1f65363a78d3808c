package dev.distributedlock.store.tck;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

import dev.distributedlock.LockKey;

/**
 * A direct view of the server, which bypasses the lock store under test.
 */
public interface StoreView {

	/**
	 * Returns whether the server has a lock.
	 * @param key the lock
	 * @return whether the lock is held
	 */
	default boolean holds(LockKey key) {
		return remaining(key).isPresent();
	}

	/**
	 * Returns how long the server still keeps a lock.
	 * @param key the lock
	 * @return the remaining time, empty if the server has no such lock
	 */
	Optional<Duration> remaining(LockKey key);

	/**
	 * Returns everything that the lock store has written to the server, except what it is
	 * documented to keep.
	 * @return the entry names, empty if nothing is held
	 */
	Set<String> entries();

}
