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

import dev.distributedlock.LockContext
import dev.distributedlock.LockLease
import dev.distributedlock.LockLostException
import dev.distributedlock.LockRegistry
import dev.distributedlock.LockRequest
import dev.distributedlock.internal.call.Call
import dev.distributedlock.internal.call.DecoratedRegistry
import dev.distributedlock.internal.call.DelayedCancellation
import dev.distributedlock.internal.call.LeaseEnding
import dev.distributedlock.internal.call.LockLosses
import dev.distributedlock.internal.call.Publishers
import dev.distributedlock.internal.call.ReturnedStage
import dev.distributedlock.internal.reactive.CoroutineLeases
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.Job
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.ensureActive
import kotlinx.coroutines.future.await
import kotlinx.coroutines.isActive
import kotlinx.coroutines.withContext
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CompletionStage

/**
 * Runs [body] under a lock, in the caller's context. Waits and releases without blocking a thread.
 *
 * ```kotlin
 * val receipt = locks.withLock(LockRequest.of("orders", order.id)) { lease -> pay(order, lease.token()) }
 * ```
 *
 * The lock belongs to the coroutine, not to its thread. Coroutines that share a thread exclude each other, and a coroutine
 * that continues on another thread is still the holder.
 *
 * Locked calls in [body] are reentrant. This applies to further calls to this function, to locked methods of beans,
 * suspending or not, and to blocking acquisitions. It also applies in coroutines that [body] starts in its own scope
 * (`coroutineScope`, `withContext`), which do not exclude each other. [LockContext] contains the lease while [body] runs, on
 * any thread. `runBlocking` in [body] is a separate caller.
 *
 * If the caller is canceled, a [body] that has begun continues under its lock, so that no write is still in flight at the
 * release. It is canceled just under five seconds later, and this function waits for its end. In a reactive transaction of
 * the caller, it is canceled immediately. To limit the work itself, use `withTimeout` inside [body].
 *
 * The lock is released when [body] and the coroutines of its scope have ended, even after cancellation. That includes the
 * suspending functions of beans that it has called, and their commits. An exception thrown by [body] is rethrown; if the
 * lock was lost as well, the [LockLostException] is added as a suppressed exception.
 *
 * Transactions must begin in [body], so that they end before the lock is released. If [body] returns an unfinished
 * [CompletionStage], the lock is held until that completes.
 *
 * @throws IllegalStateException if [body] returns a cold `Flow` or a publisher, whose work would run without the lock
 * @throws LockLostException if the lock was lost before [body] began or while it ran
 * @throws dev.distributedlock.DistributedLockException as [LockRegistry.acquireAsync]
 */
public suspend fun <T> LockRegistry.withLock(request: LockRequest, body: suspend (lease: LockLease) -> T): T {
	val caller = currentCoroutineContext()
	val (call, grant) = CoroutineLeases.enterCaller(caller).use {
		val call = Call.detached(listOf(request), CoroutineLeases.of(caller))
		call to DecoratedRegistry.acquireAsync(this, request, call)
	}
	val lease = grant.awaitOrRelease()
	var began = false
	var stage: ReturnedStage? = null
	suspend fun end() {
		val release = { if (began) lease.closeAsync() else LeaseEnding.of(lease).releaseUnusedAsync() }
		val endWork = { call.end(release) }
		stage?.thenRelease(endWork) ?: endWork().awaitInAnyCase()
	}
	val result = try {
		// The coroutine may have been resumed late.
		if (!lease.isValid) {
			throw LockLosses.notBegun(
				"Lock '${lease.name()}' was granted but lost before the code could run; it did not run",
				lease.name(),
			)
		}
		// This may run out of memory, and the lease must still be closed in that case.
		call.begin(listOf(lease))
		call.abandonIf { !caller.isActive }
		withDelayedCancellation(call) {
			began = true
			body(lease).also { returned ->
				Publishers.refuse(returned, lease.name())
				stage = ReturnedStage.of(returned) { value -> Publishers.refuse(value, lease.name()) }
			}
		}
	} catch (failure: Throwable) {
		if (failure is CancellationException) {
			call.cancel()
		}
		try {
			end()
		} catch (loss: Exception) {
			LockLosses.addTo(failure, loss)
		}
		throw if (began) LockLosses.outOfBody(failure) else failure
	}
	end()
	@Suppress("UNCHECKED_CAST")
	return (stage?.forCaller() ?: result) as T
}

/** Runs [body] as the work of a call, and does not return before it has ended. */
private suspend fun <T> withDelayedCancellation(call: Call, body: suspend () -> T): T {
	val caller = currentCoroutineContext()
	caller.ensureActive()
	val parent = Job()
	val end = CompletableFuture<Unit>()
	// A child without work completes as soon as the caller is canceled.
	val sentinel = Job(caller[Job])
	sentinel.invokeOnCompletion { cause ->
		val cancel = { parent.cancel(cause as? CancellationException) }
		when {
			cause == null -> Unit
			// The transaction is rolled back, so further statements would be auto-committed.
			CoroutineLeases.isInTransaction(caller) -> cancel()
			else -> DelayedCancellation.schedule(call, end, cancel)
		}
	}
	try {
		return withContext(CoroutineLeases.elementsFor(caller, call) + parent) { body() }.also { caller.ensureActive() }
	} finally {
		sentinel.complete()
		parent.complete()
		end.complete(Unit)
	}
}

/** Waits for a lease. Releases a lease that is granted after the coroutine was canceled. */
private suspend fun CompletionStage<LockLease>.awaitOrRelease(): LockLease = try {
	await()
} catch (failure: Throwable) {
	whenComplete { late, _ -> late?.let(LeaseEnding::of)?.releaseUnusedAsync() }
	throw failure
}

private suspend fun CompletionStage<Void>.awaitInAnyCase() {
	withContext(NonCancellable) { await() }
}
