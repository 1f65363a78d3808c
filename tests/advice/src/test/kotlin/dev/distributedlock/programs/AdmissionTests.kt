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

import dev.distributedlock.LockBusyException
import kotlinx.coroutines.flow.collect
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.future.await
import kotlinx.coroutines.reactor.mono
import org.assertj.core.api.Assertions.assertThat
import org.awaitility.Awaitility.await
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test
import org.springframework.transaction.reactive.TransactionalOperator
import org.springframework.transaction.support.TransactionTemplate
import reactor.core.publisher.Mono
import reactor.util.context.Context
import reactor.util.context.ContextView
import java.time.Duration
import java.util.concurrent.CompletableFuture
import java.util.concurrent.TimeUnit
import kotlin.random.Random

/**
 * One caller makes calls that do not wait, ends them, and lets time pass. The same calls must be admitted in each style,
 * and with or without a transaction.
 */
internal class AdmissionTests {

	@Test
	fun someSequencesAdmitTheSameCalls() = check(0L until 40)

	@Test
	@Tag("proof")
	fun manySequencesAdmitTheSameCalls() = check(40L until 1_500)

	/** Each of the later calls seems to hold the lock that the other one waits for. */
	@Test
	fun callsThatWaitForTheirTurnsAreNotInADeadlock() {
		val time = ManualTime()
		val database = Database()
		Application.run(time, "1h", database.threadManager, database.reactiveManager) { application ->
			val bean = application.locked(Mode.EXCLUSIVE, Propagation.NONE)
			val keys = listOf("1", "2")
			val (begun, work, later) = List(3) { CompletableFuture<Unit>() }
			val first = bean.mono(keys, Mono.fromFuture { begun.complete(Unit); work })
			val others = Mono.fromFuture(later).flatMapIterable { keys }.flatMap { bean.mono(listOf(it), Mono.just(Unit)) }
			val transaction = TransactionalOperator.create(application.reactiveManager).transactional(first.and(others)).toFuture()
			begun.soon()
			later.complete(Unit)
			await().until { application.monitor.waiting().size == 2 }
			repeat(10) { time.advanceOneSecond() }
			work.complete(Unit)
			assertThat(transaction).succeedsWithin(Duration.ofSeconds(30))
		}
	}

	private fun check(seeds: LongRange) {
		val time = ManualTime()
		val database = Database()
		Application.run(time, "0", database.threadManager, database.reactiveManager) { application ->
			for (seed in seeds) {
				for (style in Style.ALL) {
					Sequence(seed, style, application, time, "without a transaction").run(Context.empty())
					inTransaction(style, application, Sequence(seed, style, application, time, "in a transaction"))
				}
			}
			assertThat(application.monitor.held()).isEmpty()
		}
	}

	private fun inTransaction(style: Style, application: Application, sequence: Sequence) {
		if (style.code == Code.BLOCKING) {
			TransactionTemplate(application.threadManager).executeWithoutResult { sequence.run(Context.empty()) }
			return
		}
		val context = CompletableFuture<ContextView>()
		val end = CompletableFuture<Unit>()
		val transaction = TransactionalOperator.create(application.reactiveManager)
			.transactional(Mono.deferContextual { context.complete(it); Mono.fromFuture(end) })
			.toFuture()
		sequence.run(context.soon())
		end.complete(Unit)
		transaction.soon()
	}

	private class Sequence(seed: Long, val style: Style, val application: Application, val time: ManualTime, how: String) {

		private val random = Random(seed)

		private val key = "seed $seed, $style $how"

		private val modes = when (random.nextInt(4)) {
			0 -> listOf(Mode.PERMITS, Mode.THROTTLED_PERMITS)
			1 -> listOf(Mode.EXCLUSIVE, Mode.SHARED, Mode.SHARED, Mode.THROTTLED)
			else -> listOf(Mode.EXCLUSIVE, Mode.THROTTLED)
		}

		private val admitted = ArrayList<Admitted>()

		private val events = ArrayList<String>()

		fun run(context: ContextView) {
			// A reader cannot become a writer within a transaction.
			call(modes.first(), context)
			repeat(14) {
				when (random.nextInt(5)) {
					0 -> time.advanceOneSecond().also { events += "a second passes" }
					1, 2 -> admitted.filter { !it.work.isDone }.randomOrNull(random)?.let(::end)
					else -> call(modes.random(random), context)
				}
			}
			admitted.forEach(::end)
		}

		private fun call(mode: Mode, context: ContextView) {
			val holders = admitted.filter { !it.work.isDone || it.heldUntil > time.nanos() }.map { it.mode }
			val expected = (holders + mode).all { holders.size < it.holders }
			val begun = CompletableFuture<Unit>()
			val work = CompletableFuture<Unit>()
			val result = start(mode, context) { begun.complete(Unit); work }
			CompletableFuture.anyOf(begun, result).exceptionally { assertThat(it).hasCauseInstanceOf(LockBusyException::class.java) }.soon()
			events += "call $mode"
			assertThat(begun.isDone).describedAs("$key: $events").isEqualTo(expected)
			if (expected) {
				admitted += Admitted(mode, time.nanos() + mode.holdSeconds * ManualTime.SECOND, work, result)
			}
		}

		private fun end(call: Admitted) {
			events += "end ${admitted.indexOf(call)}"
			call.work.complete(Unit)
			call.result.soon()
		}

		private fun start(mode: Mode, context: ContextView, work: () -> CompletableFuture<Unit>): CompletableFuture<*> {
			val bean = application.locked(mode, Propagation.NONE)
			val keys = listOf(key)
			val request = application.request(key, mode)
			// Blocking work has ended when its caller continues.
			val atOnce: () -> Unit = { work().complete(Unit) }
			val call: Mono<*> = when (style) {
				Style.METHOD -> Mono.fromCallable { bean.method(keys, atOnce) }
				Style.OPERATIONS -> Mono.fromCallable { application.operations.run(request) { atOnce() } }
				Style.FUTURE -> Mono.fromFuture(bean.future(keys, work))
				Style.MONO -> bean.mono(keys, Mono.fromFuture(work))
				Style.FLUX -> bean.flux(keys, Mono.fromFuture(work).thenReturn(true).flux()).then()
				Style.SUSPENDING -> mono { bean.suspending(keys) { work().await() } }
				Style.FLOW -> mono { bean.flow(keys, flow { work().await() }).collect() }
				Style.WITH_LOCK -> mono { application.registry.withAll(listOf(request)) { work().await() } }
			}
			return call.contextWrite(context).toFuture()
		}
	}

	private class Admitted(val mode: Mode, val heldUntil: Long, val work: CompletableFuture<Unit>, val result: CompletableFuture<*>)
}

internal fun <T> CompletableFuture<T>.soon(): T = get(30, TimeUnit.SECONDS)
