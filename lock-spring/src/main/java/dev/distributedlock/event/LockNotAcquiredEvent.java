package dev.distributedlock.event;

import java.time.Duration;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockKey;

/**
 * Published when a lock is not granted. The exception type indicates the reason: busy
 * ({@link dev.distributedlock.LockBusyException}), interrupted, store failure
 * ({@link dev.distributedlock.LockStoreException}) or shutdown.
 *
 * @param name the name of the lock
 * @param key the identity of the lock
 * @param waited the time from the call to the failure
 * @param failure the reason; the caller gets a separate exception of the same type
 */
public record LockNotAcquiredEvent(String name, LockKey key, Duration waited, DistributedLockException failure) {
}
