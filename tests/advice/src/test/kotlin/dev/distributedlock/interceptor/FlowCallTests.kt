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
import dev.distributedlock.LockRegistry
import dev.distributedlock.LockRequest
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineName
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitAll
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.buffer
import kotlinx.coroutines.flow.collect
import kotlinx.coroutines.flow.filterNotNull
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.flowOf
import kotlinx.coroutines.flow.flowOn
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.flow.take
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.launch
import kotlinx.coroutines.reactor.asFlux
import kotlinx.coroutines.reactor.awaitSingle
import kotlinx.coroutines.withContext
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import java.io.IOException
import kotlin.coroutines.EmptyCoroutineContext

/**
 * Functions that return flows, on the real engine.
 */
internal class FlowCallTests {

	@Test
	fun lockIsTakenByTheCollectionAndHeldForAllElements() = with { payments, context ->
		val lines = payments.lines("1", flow {
			delay(1)
			repeat(3) { emit(held(context).toString()) }
		})
		assertThat(held(context)).isZero()
		repeat(2) { assertThat(lines.toList()).containsExactly("1", "1", "1") }
		assertThat(held(context)).isZero()
	}

	@Test
	fun collectorHandlesEachElementUnderTheLock() = with { payments, context ->
		val handled = mutableListOf<Int>()
		payments.lines("1", flowOf("a", "b", "c")).collect {
			delay(5)
			handled += held(context)
		}
		assertThat(handled).containsExactly(1, 1, 1)
		assertThat(held(context)).isZero()
	}

	@Test
	fun collectorDoesNotShareTheLockOnAnyDispatcher() = with { payments, _ ->
		val lines = payments.lines("1", flow {
			emit("a")
			delay(1)
			emit("b")
			withContext(Dispatchers.IO) { payments.blocking("1") }
			emit("c")
		})
		for (dispatcher in listOf(EmptyCoroutineContext, Dispatchers.Unconfined, Dispatchers.Default)) {
			val seen = lines.map { LockContext.leases() + yield().let { LockContext.leases() } }
			assertThat(withContext(dispatcher) { seen.toList() }.flatten()).isEmpty()
			assertThat(lines.filterNotNull().asFlux(dispatcher).flatMapIterable { LockContext.leases() }.collectList().awaitSingle()).isEmpty()
		}
	}

	@Test
	fun unconfinedCallerDoesNotShareTheLockOfTheThreadThatResumesIt() = with { payments, _ ->
		val lines = payments.lines("1", flow {
			repeat(20) {
				delay(1)
				emit("line")
			}
		}.flowOn(Dispatchers.IO).map { it + payments.blocking("1") })
		withContext(Dispatchers.Unconfined) {
			assertThat(lines.map { async { payments.tokenOnEachThread("1") } }.toList().awaitAll()).doesNotHaveDuplicates()
			assertThat(lines.map { yield().let { LockContext.leases() } }.toList().flatten()).isEmpty()
			assertThat(payments.lines("2", lines).buffer().map { LockContext.leases() }.toList().flatten()).isEmpty()
			assertThat(lines.buffer().map { LockContext.leases() }.toList().flatten()).isEmpty()
		}
	}

	@Test
	fun suspendedFlowLeavesNoLeaseOnAThreadThatHasAnotherLock() = with { payments, context ->
		context.getBean(LockRegistry::class.java).acquire(LockRequest.of("orders", "2")).use { own ->
			val seen = payments.lines("1", flowOf("a", "b")).map { yield().let { LockContext.leases() } }.toList()
			assertThat(seen.flatten()).containsOnly(own)
		}
	}

	@Test
	fun longUnconfinedFlowDoesNotOverflowTheStack() = with { payments, _ ->
		val lines = payments.lines("1", flow {
			repeat(20_000) {
				yield()
				emit("line")
			}
		})
		assertThat(withContext(Dispatchers.Unconfined) { lines.toList() }).hasSize(20_000)
	}

	@Test
	fun collectorThatWaitsForItselfFails() = with { payments, context ->
		val locks = context.getBean(LockRegistry::class.java)
		val calls = listOf<suspend () -> Unit>({ payments.briefly("1") }, { locks.acquire(LockRequest.of("orders", "1")).close() })
		for (dispatcher in listOf(Dispatchers.Unconfined, Dispatchers.Default)) {
			for (call in calls) {
				val result = runCatching { withContext(dispatcher) { payments.lines("1", flowOf("a")).collect { call() } } }
				assertThat(result.exceptionOrNull()).isInstanceOf(LockDeadlockException::class.java).hasMessageContaining("toList()")
			}
		}
	}

	@Test
	fun callsThatLetTheFlowEndAcquireTheLockThemselves() = with { payments, _ ->
		val lines = payments.lines("1", flowOf("a", "b"))
		for (dispatcher in listOf(Dispatchers.Unconfined, Dispatchers.Default)) {
			val tokens = withContext(dispatcher) {
				lines.toList().map { payments.tokenOnEachThread("1") } +
					lines.buffer().map { payments.tokenOnEachThread("1") }.toList() +
					lines.map { async { payments.tokenOnEachThread("1") } }.toList().awaitAll() +
					listOf(lines.first()).map { payments.tokenOnEachThread("1") }
			}
			assertThat(tokens).hasSize(7).doesNotHaveDuplicates()
		}
	}

	@Test
	fun collectorKeepsItsOwnLock() = with { payments, _ ->
		val lines = payments.lines("1", flowOf("a", "b")).map { payments.atOnce("1") + payments.blocking("1") }
		for (dispatcher in listOf(Dispatchers.Unconfined, Dispatchers.Default)) {
			assertThat(withContext(dispatcher) { payments.pay(Order("1")) { lines.toList().last() } }).startsWith("at once")
		}
	}

	@Test
	fun elementsMayBeNull() = with { payments, _ ->
		assertThat(payments.lines("1", flowOf("a", null, "c")).toList()).containsExactly("a", null, "c")
	}

	@Test
	fun flowRunsInTheContextOfItsCollectorAndUnderItsLease() = with { payments, _ ->
		val line = withContext(Dispatchers.Default + CoroutineName("till")) {
			payments.lines("1", flow {
				delay(1)
				emit("" + currentCoroutineContext()[CoroutineName]?.name + " " + LockContext.current().key())
			}).toList()
		}
		assertThat(line).containsExactly("till orders:1")
	}

	@Test
	fun flowIsReentrant() = with { payments, _ ->
		val lines = payments.lines("1", flow {
			emit(payments.atOnce("1"))
			delay(1)
			emit(payments.blocking("1").toString())
		}).map { "" + it }
		assertThat(lines.toList()).hasSize(2)
	}

	@Test
	fun failureReleasesAndPropagatesUnchanged() = with { payments, context ->
		val failure = runCatching { payments.lines("1", flow { throw IOException("body") }).toList() }.exceptionOrNull()
		assertThat(failure).isInstanceOf(IOException::class.java).hasMessage("body")
		assertThat(held(context)).isZero()
	}

	@Test
	fun collectorThatStopsEarlyReleasesTheLock() = with { payments, context ->
		assertThat(payments.lines("1", flow { while (true) { emit("x") } }).take(2).toList()).hasSize(2)
		until("the release") { held(context) == 0 }
	}

	@Test
	fun canceledCollectionKeepsItsLockUntilItHasEnded() = with { payments, context ->
		val started = CompletableDeferred<Unit>()
		val cleanUp = CompletableDeferred<Unit>()
		val collection = launch(Dispatchers.Default) {
			payments.lines("1", flow {
				try {
					started.complete(Unit)
					awaitCancellation()
				} finally {
					withContext(NonCancellable) { cleanUp.await() }
				}
			}).collect()
		}
		started.await()
		collection.cancelAndJoin()
		assertThat(runCatching { payments.atOnce("1") }.exceptionOrNull()).isInstanceOf(LockBusyException::class.java)
		assertThat(held(context)).isEqualTo(1)
		cleanUp.complete(Unit)
		until("the release") { held(context) == 0 }
	}

}
