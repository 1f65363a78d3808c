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
package dev.distributedlock.interceptor

import dev.distributedlock.LockBusyException
import dev.distributedlock.LockContext
import dev.distributedlock.LockDeadlockException
import dev.distributedlock.LockLostException
import dev.distributedlock.LockOperations
import dev.distributedlock.LockRequest
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.Deferred
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.Job
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.collect
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.flowOf
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.future.await
import kotlinx.coroutines.launch
import kotlinx.coroutines.reactive.awaitLast
import kotlinx.coroutines.reactor.asFlux
import kotlinx.coroutines.reactor.awaitSingle
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeoutOrNull
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import java.util.concurrent.CompletableFuture

/** Which coroutines count as the holder of a lock, and for how long. */
internal class CoroutineHolderTests {

	@Test
	fun runBlockingInALockedCoroutineIsASeparateCaller() = with { payments, _ ->
		val calls = listOf<suspend () -> Any?>(
			{ payments.briefly("1") }, { payments.atOnce("1") }, { payments.skipped("1") }, { payments.skippedLines("1").toList() }
		)
		for (dispatcher in listOf(Dispatchers.Default, Dispatchers.Unconfined)) {
			for (call in calls) {
				val result = runCatching { withContext(dispatcher) { payments.pay(Order("1")) { runBlocking { call() }.toString() } } }
				assertThat(result.exceptionOrNull()).isInstanceOf(LockDeadlockException::class.java).hasMessageContaining("remove runBlocking")
			}
		}
		assertThat(payments.pay(Order("1")) { runBlocking { payments.atOnce("2") } }).isEqualTo("at once 2")
	}

	@Test
	fun runBlockingInABlockingCallSharesItsLock() = with { payments, context ->
		val result = context.getBean(LockOperations::class.java).execute(LockRequest.of("orders", "1")) {
			runBlocking { payments.pay(Order("2")) { payments.atOnce("1") + payments.blocking("1") } }
		}
		assertThat(result).startsWith("at once 1")
	}

	@Test
	fun flowThatAHolderCollectsAsAPublisherSharesItsLock() = with { payments, context ->
		val lines = context.getBean(LockOperations::class.java).execute(LockRequest.of("orders", "1")) {
			payments.skippedLines("1").asFlux().collectList().block()
		}
		assertThat(lines).containsExactly("ran 1")
		assertThat(withContext(Dispatchers.Default) { payments.pay(Order("1")) { "${payments.flux("2").awaitLast()}" } }).isNotNull()
	}

	@Test
	fun cancellationOfAChildDoesNotMakeLaterWorkPartOfTheCall() = with { payments, context ->
		val work = CompletableFuture<Unit>()
		payments.pay(Order("1")) {
			withTimeoutOrNull(1) { awaitCancellation() }
			payments.future("2", work).toString()
		}
		assertThat(monitor(context).held().map { it.key().value() }).containsExactly("orders:2")
		work.complete(Unit)
	}

	@Test
	fun collectorThatStopsEarlyContinuesAfterTheRelease() = with { payments, _ ->
		repeat(30) {
			payments.lines("1", flow { while (true) emit("line") }).first()
			assertThat(payments.skipped("1")).isEqualTo("ran 1")
		}
	}

	@Test
	fun coroutineThatALockedOneResumesDoesNotShareItsLock() = with { payments, _ ->
		suspend fun <T> resumedByTheHolder(call: suspend () -> T): Result<T> {
			val signal = CompletableDeferred<Unit>()
			val other = resumedBy(signal, call)
			withContext(Dispatchers.Default) { payments.pay(Order("1")) { signal.complete(Unit).toString() } }
			return other.await()
		}
		assertThat(resumedByTheHolder { LockContext.leases() }.getOrThrow()).isEmpty()
		for (call in listOf<suspend () -> Any?>({ payments.atOnce("1") }, { payments.blocking("1") }, { payments.mono("1").awaitSingle() })) {
			assertThat(resumedByTheHolder(call).exceptionOrNull()).isInstanceOf(LockBusyException::class.java)
		}
		assertThat(resumedByTheHolder { payments.patient("1") }.exceptionOrNull())
			.isInstanceOf(LockDeadlockException::class.java).hasMessageContaining("withContext(Dispatchers.IO)")
		assertThat(resumedByTheHolder { withContext(Dispatchers.IO) { payments.patient("1") } }.isSuccess).isTrue()
		assertThat(resumedByTheHolder { payments.count("1") }.isSuccess).isTrue()
	}

	@Test
	fun coroutineThatABlockingCallResumesDoesNotShareItsLock() = with { payments, context ->
		val signal = CompletableDeferred<Unit>()
		val other = resumedBy(signal) { payments.atOnce("1") }
		context.getBean(LockOperations::class.java).execute(LockRequest.of("orders", "1")) { signal.complete(Unit) }
		assertThat(other.await().exceptionOrNull()).isInstanceOf(LockBusyException::class.java)
	}

	/** The holder has suspended by then, and continues on another thread. */
	@Test
	fun coroutineThatIsQueuedBehindAnUnconfinedHolderMayBlockForItsLock() = with { payments, _ ->
		val signal = CompletableDeferred<Unit>()
		val other = resumedBy(signal) { payments.patient("1") }
		val go = CompletableDeferred<Unit>()
		val holder = CoroutineScope(Dispatchers.Unconfined).async {
			payments.pay(Order("1")) {
				withContext(Dispatchers.IO) { go.await() }
				signal.complete(Unit)
				delay(50)
				LockContext.current().token().toString()
			}
		}
		until("the work") { payments.runs.get() == 1 }
		go.complete(Unit)
		assertThat(other.await().getOrThrow()).isGreaterThan(holder.await()!!.toLong())
	}

	private fun <T> resumedBy(signal: Deferred<Unit>, call: suspend () -> T) =
		CoroutineScope(Dispatchers.Unconfined).async(start = CoroutineStart.UNDISPATCHED) { signal.await(); runCatching { call() } }

	@Test
	fun backgroundCoroutineDoesNotKeepTheLock() = withFastTime { payments, context ->
		val background = Job()
		val begin: suspend () -> Unit = {
			val running = CompletableDeferred<Unit>()
			CoroutineScope(currentCoroutineContext() + background).launch { running.complete(Unit); awaitCancellation() }
			running.await()
		}
		payments.pay(Order("1")) { begin().toString() }
		assertThat(held(context)).isZero()
		val begun = CompletableDeferred<Unit>()
		val canceled = launch { payments.pay(Order("1")) { begin(); begun.complete(Unit); awaitCancellation() } }
		begun.await()
		canceled.cancelAndJoin()
		until("the release") { held(context) == 0 }
		background.cancel()
	}

	@Test
	fun timeoutWithinACallEndsTheCallButNotTheLock() = with { payments, context ->
		val work = CompletableFuture<Unit>()
		val valid = CompletableDeferred<Boolean>()
		val result = payments.pay(Order("1")) {
			val lease = LockContext.current()
			val begun = CompletableDeferred<Unit>()
			coroutineScope {
				val callee = launch(Dispatchers.IO) {
					payments.unlocked { begun.complete(Unit); work.join(); valid.complete(lease.isValid) }
				}
				begun.await()
				callee.cancel()
			}
			"fallback"
		}
		assertThat(result).isEqualTo("fallback")
		assertThat(held(context)).isOne()
		work.complete(Unit)
		assertThat(valid.await()).isTrue()
		until("the release") { held(context) == 0 }
	}

	@Test
	fun lossIsReportedEvenIfTheReleaseIsDelayed() = with { payments, context ->
		val work = CompletableFuture<Unit>()
		val failure = runCatching { payments.lostAfter { payments.future("2", work).cancel(false) } }.exceptionOrNull()
		assertThat(failure).isInstanceOf(LockLostException::class.java)
		work.complete(Unit)
		until("the release") { held(context) == 0 }
	}

	@Test
	fun canceledCallKeepsItsLockForTheFutureThatItAwaits() = with { payments, context ->
		val work = CompletableFuture<Unit>()
		val call = launch { payments.pay(Order("1")) { payments.future("2", work).await().toString() } }
		until("both locks") { held(context) == 2 }
		call.cancelAndJoin()
		delay(200)
		assertThat(held(context)).isEqualTo(2)
		work.complete(Unit)
		until("the release") { held(context) == 0 }
	}

	@Test
	fun callKeepsItsLockForAFutureThatItHasCanceled() = with { payments, context ->
		val work = CompletableFuture<Unit>()
		payments.pay(Order("1")) { payments.future("2", work).cancel(false).toString() }
		assertThat(held(context)).isEqualTo(2)
		work.complete(Unit)
		until("the release") { held(context) == 0 }
	}

	@Test
	fun endlessFlowFailsAndStopsAfterALoss() = with { payments, _ ->
		var stopped = false
		val failure = runCatching { payments.lostLines { stopped = true }.collect { error("received $it") } }.exceptionOrNull()
		assertThat(failure).isInstanceOf(LockLostException::class.java)
		assertThat(stopped).isTrue()
	}

	@Test
	fun collectorIsNotSkippedBecauseOfItsOwnFlow() = with { payments, _ ->
		for (pause in 0L..1) {
			val result = runCatching { payments.lines("1", flowOf("a", "b")).collect { delay(pause); payments.skipped("1") } }
			assertThat(result.exceptionOrNull()).isInstanceOf(LockDeadlockException::class.java).hasMessageContaining("toList()")
			assertThat(payments.tokenOnEachThread("1")).isNotEmpty()
		}
		payments.lines("1", flowOf("a")).collect {
			assertThat(CoroutineScope(Dispatchers.Default).async { payments.skipped("1") }.await()).isNull()
		}
	}
}
