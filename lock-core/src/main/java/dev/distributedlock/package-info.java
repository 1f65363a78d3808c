/**
 * The API for distributed locks, independent of Spring and of any particular store.
 * <p>
 * Start with {@link dev.distributedlock.LockOperations}, which runs a callback under a
 * lock, or with {@link dev.distributedlock.LockRegistry}, which acquires a lock and
 * leaves the release to the caller. Both take a {@link dev.distributedlock.LockRequest}
 * that describes what to lock and how long to wait. With the Spring Boot starter, both
 * can be injected, and the {@code @DistributedLock} annotation is the declarative
 * alternative.
 * <p>
 * A {@link dev.distributedlock.LockLease} represents a held lock and provides its fencing
 * token. {@link dev.distributedlock.LockContext} returns the leases of the current
 * thread.
 * <p>
 * Lock failures are subclasses of {@link dev.distributedlock.DistributedLockException}.
 * To observe locks, use {@link dev.distributedlock.LockListener} and
 * {@link dev.distributedlock.LockMonitor}.
 */
@NullMarked
package dev.distributedlock;

import org.jspecify.annotations.NullMarked;
