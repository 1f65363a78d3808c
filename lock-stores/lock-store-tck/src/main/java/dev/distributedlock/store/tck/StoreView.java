package dev.distributedlock.store.tck;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;

import dev.distributedlock.LockKey;

/**
 * A view of the store itself, which bypasses the store under test.
 */
public interface StoreView {

	/**
	 * Returns whether the store has a lock.
	 * @param key the lock
	 * @return whether the lock is held
	 */
	default boolean holds(LockKey key) {
		return remaining(key).isPresent();
	}

	/**
	 * Returns how long the store keeps a lock.
	 * @param key the lock
	 * @return the time, empty if the store has no such lock
	 */
	Optional<Duration> remaining(LockKey key);

	/**
	 * Returns everything that the store has written to the store, except what it is
	 * documented to keep.
	 * @return names, empty if nothing is held
	 */
	Set<String> entries();

}
