package dev.distributedlock.kotlin

import dev.distributedlock.LockLease
import dev.distributedlock.LockLostException
import dev.distributedlock.LockOperations
import dev.distributedlock.LockRequest

/**
 * Runs [body] under a lock. Blocks the thread while it waits.
 *
 * ```kotlin
 * val receipt = locks.withLock(LockRequest.of("orders", order.id)) { lease -> pay(order, lease.token()) }
 * ```
 *
 * The lock belongs to the thread, so [body] cannot suspend. Suspending code uses the function of the same name on
 * [LockRegistry][dev.distributedlock.LockRegistry].
 *
 * @throws LockLostException if the lock was lost while [body] ran
 * @throws dev.distributedlock.DistributedLockException as [LockOperations.execute]
 */
public fun <T> LockOperations.withLock(request: LockRequest, body: (lease: LockLease) -> T): T =
	execute(request) { lease -> body(lease) }
