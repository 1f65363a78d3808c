package dev.distributedlock.test;

import java.time.Duration;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockKey;

/**
 * A lock that the application requested but did not acquire.
 *
 * @param name the name of the lock
 * @param key the identity of the lock
 * @param failure the reason
 * @param waited how long the caller waited for it
 */
public record LockRejection(String name, LockKey key, DistributedLockException failure, Duration waited) {

	@Override
	public String toString() {
		return "'" + this.key.value() + "' (" + this.failure.getClass().getSimpleName() + ")";
	}

}
