package dev.distributedlock.event;

import java.time.Duration;

import dev.distributedlock.LockKey;

/**
 * Published when an attempt to renew a lease fails. Renewal is retried while the lease is
 * valid; if no attempt succeeds before it expires, the lock is lost.
 *
 * @param name the name of the lock
 * @param key the identity of the lock
 * @param token the fencing token of the grant
 * @param remaining the remaining lease time
 * @param failure the failure reported by the store
 */
public record LockRenewalFailedEvent(String name, LockKey key, long token, Duration remaining, Throwable failure) {
}
