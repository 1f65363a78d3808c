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
package dev.distributedlock.programs

import dev.distributedlock.LockLostException
import dev.distributedlock.interceptor.call.CoroutineCall
import dev.distributedlock.internal.call.Call
import dev.distributedlock.internal.call.Enclosing
import dev.distributedlock.internal.reactive.CoroutineLeases
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.Job
import kotlinx.coroutines.ThreadContextElement
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.future.await
import kotlinx.coroutines.job
import kotlinx.coroutines.launch
import kotlinx.coroutines.reactor.awaitSingleOrNull
import kotlinx.coroutines.reactor.mono
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.awaitility.Awaitility.await
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.extension.ExtendWith
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.CsvSource
import org.springframework.boot.test.system.CapturedOutput
import org.springframework.boot.test.system.OutputCaptureExtension
import org.springframework.transaction.reactive.TransactionSynchronization
import org.springframework.transaction.reactive.TransactionSynchronizationManager
import reactor.core.publisher.Flux
import reactor.core.publisher.Mono
import java.time.Duration
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CopyOnWriteArrayList
import java.util.concurrent.atomic.AtomicBoolean
import kotlin.coroutines.Continuation
import kotlin.coroutines.CoroutineContext

/** How long a lock outlasts its call, in situations that generated programs rarely reach. */
@ExtendWith(OutputCaptureExtension::class)
internal class CanceledWorkTests {

	private val time = ManualTime()

	private val database = Database()

	private val gates = Gates()

	private val key = listOf("1")

	private fun deposit(slow: Boolean) = database.write(Update("deposit", gates) {}, slow)

	@Test
	fun timeoutWithinACoroutineWaitsForTheCallbacksBeforeACommit() = with { application, plain ->
		val timeout = CompletableFuture<Unit>()
		val call = mono {
			plain.suspending(key) {
				coroutineScope {
					val callee = launch { application.unlocked(Propagation.REQUIRED).suspending(key) { deposit(slow = true).awaitSingleOrNull() } }
					timeout.await()
					callee.cancel()
				}
			}
		}.toFuture()
		val beforeCommit = nextGate()
		timeout.complete(Unit)
		assertHeldUntil(application) { gates.open(beforeCommit); gates.open(nextGate()) }
		call.soon()
	}

	@Test
	fun commitThatHangsKeepsTheLockForAMinute(output: CapturedOutput) = with { application, _ ->
		val call = mono { application.locked(Mode.EXCLUSIVE, Propagation.REQUIRED).suspending(key) { deposit(slow = false).awaitSingleOrNull() } }.toFuture()
		nextGate()
		call.cancel(false)
		val canceledAt = time.nanos()
		eventually { time.advanceOneSecond(); application.monitor.held().isEmpty() }
		assertThat(Duration.ofNanos(time.nanos() - canceledAt)).isGreaterThanOrEqualTo(Duration.ofMinutes(1))
		assertThat(output).contains("has not completed within 60 seconds")
	}

	/** Spring does not notify its listeners of such a transaction. */
	@Test
	fun failedCallbackAfterTheCommitDoesNotKeepTheLock() = with { application, _ ->
		val failing = TransactionSynchronizationManager.forCurrentTransaction().map {
			it.registerSynchronization(object : TransactionSynchronization {
				override fun afterCommit(): Mono<Void> = Mono.error(IllegalStateException("callback"))
			})
		}
		val call = application.locked(Mode.EXCLUSIVE, Propagation.REQUIRED).mono(key, failing).toFuture()
		assertThat(call).failsWithin(Duration.ofSeconds(20))
		assertThat(application.monitor.held()).isEmpty()
	}

	@Test
	fun monoKeepsItsLockForANestedCallThatItHasStoppedWaitingFor() = with { application, plain ->
		val timeout = CompletableFuture<Unit>()
		val call = plain.mono(key, plain.mono(listOf("2"), gates.mono("nested")).timeout(Mono.fromFuture(timeout), Mono.just(Unit))).toFuture()
		val nested = nextGate()
		timeout.complete(Unit)
		eventually { time.advanceOneSecond(); call.isDone }
		assertHeldUntil(application) { gates.open(nested) }
	}

	@Test
	fun coroutineKeepsItsLockForAFutureThatGetsItsOwnAfterATimeout() = with { application, plain ->
		val other = application.registry.acquireAsync(application.request("2", Mode.EXCLUSIVE)).toCompletableFuture().soon()
		val calling = CompletableFuture<Unit>()
		val canceled = CompletableFuture<Unit>()
		val call = mono {
			plain.suspending(key) {
				coroutineScope {
					val callee = launch(Dispatchers.IO) {
						calling.complete(Unit)
						plain.future(listOf("2")) { gates.add("nested") }.await()
					}
					calling.await()
					callee.cancel()
					canceled.complete(Unit)
				}
			}
		}.toFuture()
		canceled.soon()
		other.close()
		val nested = nextGate()
		eventually { time.advanceOneSecond(); call.isDone }
		assertHeldUntil(application) { gates.open(nested) }
	}

	@Test
	fun canceledFluxKeepsItsLockWhileItsStartBlocks() = with { application, plain ->
		val call = plain.flux(key, Mono.fromCallable { gates.block("start"); true }.flux().concatWith(Flux.never())).subscribe()
		val start = nextGate()
		call.dispose()
		assertHeldUntil(application) { gates.open(start) }
	}

	/** An unconfined coroutine checks for a cancellation before it updates the context of its thread. */
	@ParameterizedTest
	@CsvSource("SUSPENDING, NONE", "SUSPENDING, REQUIRED", "SUSPENDING, REQUIRES_NEW", "FLOW, NONE", "FLOW, REQUIRED")
	fun unconfinedFunctionThatIsCanceledWhileItStartsDoesNotRunWithoutItsLock(style: Style, propagation: Propagation) = with { application, _ ->
		// The function then starts on another thread, outside the event loop of its caller.
		application.store.remote = true
		val other = application.registry.acquireAsync(application.request("1", Mode.EXCLUSIVE)).toCompletableFuture().soon()
		val bean = application.locked(Mode.EXCLUSIVE, propagation)
		val pause = PauseBeforeFirstLine(application, skipped = 0)
		val call = CoroutineScope(Dispatchers.Unconfined + pause).launch {
			if (style == Style.FLOW) bean.flow(key, flow { pause.firstLine() }).collect {} else bean.suspending(key) { pause.firstLine() }
		}
		other.close()
		pause.assertThatCancellationIsSafe(call)
	}

	/** The reference recommends a dispatcher, because the library has no advice around such a callee. */
	@Test
	fun dispatchedCalleeThatIsCanceledWhileItStartsDoesNotRunWithoutTheLock() = with { application, plain ->
		val pause = PauseBeforeFirstLine(application, skipped = 2)
		val call = CoroutineScope(Dispatchers.Unconfined + pause).launch {
			plain.suspending(key) {
				withContext(Dispatchers.Default) { application.unlocked(Propagation.REQUIRED).suspending(key) { pause.firstLine() } }
			}
		}
		pause.assertThatCancellationIsSafe(call)
	}

	@Test
	fun failedMonoKeepsItsLockWhileItsStartBlocks() = with { application, plain ->
		val branch = CompletableFuture<Unit>()
		val call = plain.mono(key, Mono.firstWithSignal(Mono.fromFuture(branch), Mono.fromCallable { gates.block("start") })).toFuture()
		val start = nextGate()
		branch.completeExceptionally(IllegalStateException("branch"))
		eventually { time.advanceOneSecond(); call.isDone }
		assertHeldUntil(application) { gates.open(start) }
	}

	@Test
	fun streamThatHasLostItsLockFailsOnlyAfterItsWorkHasEnded() = with { application, plain ->
		val element = CompletableFuture<Boolean>()
		val work = Flux.merge(Mono.fromFuture(element), plain.mono(listOf("2"), gates.mono("nested")).thenReturn(true))
		val call = plain.flux(key, work).then().toFuture()
		val nested = nextGate()
		val held = application.monitor.held().single { it.key().value() == "$LOCK_NAME:1" }
		application.monitor.revokeGrant(held.key(), held.token())
		element.complete(true)
		await().during(Duration.ofMillis(200)).pollInterval(Duration.ofMillis(10)).until { time.advanceOneSecond(); !call.isDone }
		gates.open(nested)
		assertThat(call).failsWithin(Duration.ofSeconds(20)).withThrowableThat().withCauseInstanceOf(LockLostException::class.java)
	}

	@Test
	fun partThatIsAbandonedWhileAnotherOneEndsIsAwaitedToo() = with { application, _ ->
		val lease = application.registry.acquireAsync(application.request("1", Mode.EXCLUSIVE)).toCompletableFuture().soon()
		val work = Call.detached(emptyList(), Enclosing.NONE).apply { begin(listOf(lease)) }
		val abandoned = CompletableFuture<Unit>()
		val first = work.parts().add { true }
		val second = work.parts().add(abandoned::isDone)
		work.end(lease::closeAsync)
		abandoned.complete(Unit)
		first.end()
		assertHeldUntil(application, second::end)
	}

	@Test
	fun adviceInsideTheLockCleansUpIfACanceledFunctionIsNotStarted() = with { application, _ ->
		val lease = application.registry.acquireAsync(application.request("1", Mode.EXCLUSIVE)).toCompletableFuture().soon()
		val work = Call.detached(emptyList(), Enclosing.NONE).apply { begin(listOf(lease)) }
		val events = CopyOnWriteArrayList<String>()
		val function = mono(Dispatchers.Unconfined) { events += "function" }.doFinally { events += "cleanup" }
		work.cancel()
		assertThat(guarded(function, work).toFuture()).isCompletedExceptionally()
		assertThat(events).containsExactly("cleanup")
		lease.close()
	}

	@Test
	fun adviceInsideTheLockHasTheReactorContextIfACanceledFunctionIsNotStarted() = with { application, _ ->
		val lease = application.registry.acquireAsync(application.request("1", Mode.EXCLUSIVE)).toCompletableFuture().soon()
		val work = Call.detached(emptyList(), Enclosing.NONE).apply { begin(listOf(lease)) }
		val events = CopyOnWriteArrayList<String>()
		val function = Mono.deferContextual { context ->
			events += context.getOrEmpty<String>("tenant").orElse("no tenant")
			mono(Dispatchers.Unconfined) { events += "function" }
		}
		work.cancel()
		assertThat(guarded(function, work).contextWrite { it.put("tenant", "acme") }.toFuture()).isCompletedExceptionally()
		assertThat(events).containsExactly("acme")
		lease.close()
	}

	@Test
	fun timeoutOfAdviceInsideTheLockWaitsForAFunctionThatIsStarting() = with { application, _ ->
		val lease = application.registry.acquireAsync(application.request("1", Mode.EXCLUSIVE)).toCompletableFuture().soon()
		val work = Call.detached(emptyList(), Enclosing.NONE).apply { begin(listOf(lease)) }
		gates.execute { guarded(Mono.fromCallable { gates.block("start") }, work).subscribe() }
		val start = nextGate()
		work.parts().cutShort()
		work.end(lease::closeAsync)
		assertHeldUntil(application) { gates.open(start) }
	}

	private fun guarded(function: Mono<*>, work: Call) =
		CoroutineCall.guardStart(function, Continuation<Unit>(CoroutineLeases(work)) {}) as Mono<*>

	private fun assertHeldUntil(application: Application, end: () -> Unit) {
		await().during(Duration.ofMillis(200)).pollInterval(Duration.ofMillis(10))
			.until { application.monitor.held().any { it.key().value() == "$LOCK_NAME:1" } }
		end()
		eventually { application.monitor.held().isEmpty() }
	}

	private fun nextGate(): Gates.Gate {
		eventually { gates.closed().isNotEmpty() }
		return gates.closed().single()
	}

	private fun eventually(condition: () -> Boolean) =
		await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(1)).until { gates.settle(); condition() }

	private fun with(test: (Application, Methods) -> Unit) = Application.run(time, "1h", database.threadManager, database.reactiveManager) {
		test(it, it.locked(Mode.EXCLUSIVE, Propagation.NONE))
	}

	/** Stands for a thread that is descheduled while it starts the coroutine of a locked call that follows the `skipped` ones. */
	private inner class PauseBeforeFirstLine(private val application: Application, private val skipped: Int) : ThreadContextElement<Unit> {

		private val started = CopyOnWriteArrayList<Job>()

		private val ranWithoutLock = AtomicBoolean()

		override val key = object : CoroutineContext.Key<PauseBeforeFirstLine> {}

		override fun updateThreadContext(context: CoroutineContext) {
			if (CoroutineLeases.of(context).call() != null && started.addIfAbsent(context.job) && started.indexOf(context.job) == skipped) {
				gates.block("start")
			}
		}

		override fun restoreThreadContext(context: CoroutineContext, oldState: Unit) = Unit

		fun firstLine() = ranWithoutLock.set(application.monitor.held().isEmpty())

		fun assertThatCancellationIsSafe(call: Job) {
			val start = nextGate()
			call.cancel()
			// Leaves time for an early release.
			await().during(Duration.ofMillis(200)).pollInterval(Duration.ofMillis(10)).until { gates.settle(); true }
			gates.open(start)
			eventually { started.all { it.isCompleted } && application.monitor.held().isEmpty() }
			assertThat(ranWithoutLock).isFalse()
		}
	}
}
