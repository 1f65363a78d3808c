package dev.distributedlock.event;

import java.time.Duration;

import dev.distributedlock.LockKey;

/**
 * Published when a holder releases its lock. A lock that was lost before its release
 * publishes a {@link dev.distributedlock.LockLostEvent} instead.
 *
 * @param name the name of the lock
 * @param key the identity of the lock
 * @param token the fencing token of the grant
 * @param held the time from the grant to the release
 * @param confirmed whether the store confirmed the release; if not, the lock becomes
 * available when its lease expires
 */
public record LockReleasedEvent(String name, LockKey key, long token, Duration held, boolean confirmed) {
}
