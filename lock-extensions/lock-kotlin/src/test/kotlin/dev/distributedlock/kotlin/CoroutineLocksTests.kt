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

import dev.distributedlock.DeadlockDetection
import dev.distributedlock.LockBusyException
import dev.distributedlock.LockContext
import dev.distributedlock.LockDeadlockException
import dev.distributedlock.LockLease
import dev.distributedlock.LockLostException
import dev.distributedlock.LockRegistry
import dev.distributedlock.LockRequest
import dev.distributedlock.engine.DefaultLockRegistry
import dev.distributedlock.internal.concurrent.Timeline
import dev.distributedlock.internal.concurrent.TimerThread
import dev.distributedlock.store.memory.InMemoryLockStore
import dev.distributedlock.test.TestLocks
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.GlobalScope
import kotlinx.coroutines.DelicateCoroutinesApi
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitAll
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.job
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatExceptionOfType
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Test
import java.io.IOException
import java.time.Duration
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CompletionStage

internal class CoroutineLocksTests {

	private val request = LockRequest.of("orders", 42)

	private val atOnce = request.waitTime(Duration.ZERO)

	private val world = TestLocks()

	private val locks: LockRegistry = world.registry()

	@AfterEach
	fun nothingIsLeft() {
		assertThat(LockContext.leases()).isEmpty()
		world.assertThat().holdsNothing()
		assertThat(world.waiting()).isEmpty()
		world.close()
	}

	@Test
	fun coroutinesOfOneThreadExcludeEachOther() = runBlocking {
		var inside = 0
		var most = 0
		val threads = mutableSetOf<Thread>()
		repeat(5) {
			launch {
				locks.withLock(request) {
					threads += Thread.currentThread()
					most = maxOf(most, ++inside)
					delay(5)
					inside--
				}
			}
		}
		coroutineContext.job.children.forEach { it.join() }
		assertThat(most).isOne()
		assertThat(threads).hasSize(1)
		Unit
	}

	@Test
	fun coroutineThatContinuesOnAnotherThreadIsStillTheHolder() = runBlocking {
		locks.withLock(request) { lease ->
			withContext(Dispatchers.IO) {
				assertThat(LockContext.current()).isSameAs(lease)
				locks.acquire(atOnce).use { assertThat(it.token()).isEqualTo(lease.token()) }
				delay(1)
				assertThat(LockContext.current()).isSameAs(lease)
			}
			assertThat(LockContext.current()).isSameAs(lease)
		}
		assertThat(LockContext.find()).isEmpty()
		Unit
	}

	@Test
	fun leaseIsNotSeenByOtherCoroutinesOfTheThread() = runBlocking {
		val entered = CompletableDeferred<Unit>()
		val seen = CompletableDeferred<Unit>()
		val holder = launch {
			locks.withLock(request) {
				entered.complete(Unit)
				seen.await()
			}
		}
		entered.await()
		assertThat(LockContext.find()).isEmpty()
		assertThatExceptionOfType(LockBusyException::class.java).isThrownBy { locks.acquire(atOnce) }
		assertThat(runCatching { locks.withLock(atOnce) {} }.exceptionOrNull())
			.isInstanceOf(LockBusyException::class.java)
		seen.complete(Unit)
		holder.join()
	}

	@Test
	fun nestedCallsAreReentrant() = runBlocking {
		locks.withLock(request) { outer ->
			delay(1)
			locks.withLock(LockRequest.of("customers", 7)) {
				locks.withLock(atOnce) { nested ->
					assertThat(nested.token()).isEqualTo(outer.token())
					assertThat(LockContext.leases().map(LockLease::name)).startsWith("orders", "customers")
				}
			}
			val children = coroutineScope {
				(1..2).map { async(Dispatchers.Default) { locks.withLock(atOnce) { it.token() } } }.map { it.await() }
			}
			assertThat(children).containsOnly(outer.token())
			assertThat(outer.isValid).isTrue()
		}
		Unit
	}

	@Test
	fun oneOfTwoCoroutinesThatWaitForEachOtherFails() = runBlocking {
		val store = InMemoryLockStore()
		val registry = DefaultLockRegistry.builder(store)
			.ticker(FastTime())
			.deadlockDetection(DeadlockDetection.FAIL)
			.build()
		val held = listOf(CompletableDeferred<Unit>(), CompletableDeferred<Unit>())
		suspend fun cross(first: Int, second: Int) = runCatching {
			registry.withLock(patient(first)) {
				held[first].complete(Unit)
				held[second].await()
				registry.withLock(patient(second)) { it.name() }
			}
		}
		val calls = listOf(async { cross(0, 1) }, async { cross(1, 0) }).awaitAll()
		assertThat(calls.filter { it.isSuccess }).hasSize(1)
		assertThat(calls.filter { it.exceptionOrNull() is LockDeadlockException }).hasSize(1)
		registry.close()
	}

	private fun patient(id: Int) = LockRequest.of("crossing", id)
		.waitTime(Duration.ofHours(1))
		.leaseTime(Duration.ofHours(1))

	/** A clock on which a second lasts 50 milliseconds. */
	private class FastTime : Timeline {

		private val timer = TimerThread("fast-time")

		override fun nanos() = timer.nanos() * 20

		override fun after(delayNanos: Long, task: Runnable): Runnable = timer.after(delayNanos / 20, task)

	}

	@OptIn(DelicateCoroutinesApi::class)
	@Test
	fun coroutineOfAnotherScopeIsAnotherCaller() = runBlocking {
		locks.withLock(request) {
			val other = GlobalScope.async { runCatching { locks.withLock(atOnce) {} }.exceptionOrNull() }
			assertThat(other.await()).isInstanceOf(LockBusyException::class.java)
		}
		Unit
	}

	/** A coroutine that waits with its thread's lock held may be one of many. */
	@Test
	fun lockOfAThreadIsNotThatOfItsCoroutines() {
		locks.acquire(request).use {
			runBlocking {
				assertThat(runCatching { locks.withLock(atOnce) {} }.exceptionOrNull())
					.isInstanceOf(LockBusyException::class.java)
			}
		}
	}

	@Test
	fun runBlockingThatWouldWaitForItsCallerFails() {
		fun nested() = runBlocking { runCatching { locks.withLock(atOnce) {} }.exceptionOrNull() }
		assertThat(runBlocking { locks.withLock(request) { nested() } }).isInstanceOf(LockDeadlockException::class.java)
		assertThat(world.operations().withLock(request) { nested() }).isInstanceOf(LockDeadlockException::class.java)
	}

	@Test
	fun nothingNestedIsAcquiredAfterALoss() = runBlocking {
		val failure = runCatching {
			locks.withLock(request) {
				world.expire("orders", 42)
				locks.withLock(atOnce) { error("ran") }
			}
		}.exceptionOrNull()
		// The outer body ran, although that of the nested call did not.
		assertThat(failure).isInstanceOfSatisfying(LockLostException::class.java) {
			assertThat(it.workMayHaveTakenEffect()).isTrue()
		}
		Unit
	}

	@Test
	fun resultsAndFailuresPropagate() = runBlocking {
		assertThat(locks.withLock(request) { "paid" }).isEqualTo("paid")
		assertThat(locks.withLock<String?>(request) { null }).isNull()
		assertThat(runCatching { locks.withLock(request) { throw IOException("body") } }.exceptionOrNull())
			.isInstanceOf(IOException::class.java).hasMessage("body")
		Unit
	}

	@Test
	fun canceledCallerStopsWaiting() = runBlocking {
		val other = world.holdElsewhere(request)
		val waiting = launch { locks.withLock(request) { error("ran") } }
		until { world.waiting().isNotEmpty() }
		waiting.cancelAndJoin()
		until { world.waiting().isEmpty() }
		other.release()
	}

	@Test
	fun lockIsHeldUntilACanceledBodyHasEnded() = runBlocking {
		val cleanup = CompletableDeferred<Unit>()
		val entered = CompletableDeferred<Unit>()
		val holder = launch {
			locks.withLock(request) {
				try {
					entered.complete(Unit)
					awaitCancellation()
				} finally {
					withContext(NonCancellable) { cleanup.await() }
				}
			}
		}
		entered.await()
		holder.cancel()
		world.advance(Duration.ofSeconds(5))
		delay(5)
		world.assertThat().isHeld("orders", 42)
		cleanup.complete(Unit)
		holder.join()
		world.assertThat().isFree("orders", 42)
		Unit
	}

	/** The lock is granted, but the coroutine is canceled before it resumes. */
	@Test
	fun lateGrantIsReleased() = runBlocking {
		val grant = CompletableFuture<LockLease>()
		val slow = object : LockRegistry by locks {
			override fun acquireAsync(request: LockRequest): CompletionStage<LockLease> = grant
		}
		val waiting = launch(start = CoroutineStart.UNDISPATCHED) { slow.withLock(request) { error("ran") } }
		grant.complete(locks.acquireAsync(request).toCompletableFuture().join())
		waiting.cancelAndJoin()
		until { world.uses().single().outcome().isPresent }
	}

	@Test
	fun lossBeforeTheBodyBeginsReportsThatItDidNotRun() = runBlocking {
		val late = object : LockRegistry by locks {
			override fun acquireAsync(request: LockRequest): CompletionStage<LockLease> =
				locks.acquireAsync(request).thenApply { lease ->
					world.expire("orders", 42)
					lease
				}
		}
		val failure = runCatching { late.withLock(request) { error("ran") } }.exceptionOrNull()
		assertThat(failure).isInstanceOfSatisfying(LockLostException::class.java) {
			assertThat(it.workMayHaveTakenEffect()).isFalse()
		}
		Unit
	}

	@Test
	fun lossIsReportedAfterANormalReturnAndAddedToAFailure() = runBlocking {
		val after = runCatching { locks.withLock(request) { world.expire("orders", 42) } }.exceptionOrNull()
		assertThat(after).isInstanceOf(LockLostException::class.java)
		val failure = runCatching {
			locks.withLock(request) {
				world.expire("orders", 42)
				throw IOException("body")
			}
		}.exceptionOrNull()
		assertThat(failure).isInstanceOf(IOException::class.java)
		assertThat(failure!!.suppressed).hasOnlyElementsOfType(LockLostException::class.java).hasSize(1)
		Unit
	}

	private suspend fun until(condition: () -> Boolean) {
		val deadline = System.nanoTime() + 10_000_000_000
		while (!condition()) {
			check(System.nanoTime() < deadline) { "Timed out" }
			yield()
		}
	}

}
