/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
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
 * If [body] returns an unfinished `CompletionStage`, the lock is held until that completes.
 *
 * @throws IllegalStateException if [body] returns a cold `Flow` or a publisher, whose work would run without the lock
 * @throws LockLostException if the lock was lost while [body] ran
 * @throws dev.distributedlock.DistributedLockException as [LockOperations.execute]
 */
public fun <T> LockOperations.withLock(request: LockRequest, body: (lease: LockLease) -> T): T =
	execute(request) { lease -> body(lease) }
