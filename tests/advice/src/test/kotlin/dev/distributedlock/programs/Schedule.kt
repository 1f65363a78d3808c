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

import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.future.future
import kotlinx.coroutines.sync.Mutex
import java.util.concurrent.CompletableFuture
import java.util.concurrent.locks.LockSupport
import kotlin.random.Random

/** Runs the program of a seed, and chooses each of its events: which gate opens, who is canceled, which lock is lost. */
internal class Schedule(
	private val seed: Long,
	private val application: Application,
	private val database: Database,
	private val time: ManualTime,
) {

	private val program = Generator(seed).program()

	private val random = Random(seed)

	private val checker = Checker("seed-$seed", time)

	private val gates = Gates()

	private val mutex = Mutex()

	private val events = ArrayList<String>()

	/** Returns the broken promises, each with a description of the run. */
	fun run(): Map<Broken, String> {
		application.store.remote = program.remoteStore
		val callers = program.callers.map(::start)
		var idle = 0
		while (idle < PATIENCE) {
			gates.settle()
			val closed = gates.closed()
			if (closed.isEmpty() && callers.all { it.isDone } && isUnlocked()) {
				break
			}
			if (closed.isEmpty()) {
				// A minimum hold time must pass, or the machine is busy.
				LockSupport.parkNanos(100_000L shl idle++)
				if (idle == 10) {
					// Spring abandons a transaction that is canceled while another one suspends it.
					System.gc()
				}
				time.advanceOneSecond()
			} else {
				idle = 0
				next(closed, callers)
			}
		}
		if (idle == PATIENCE) {
			val held = "held: ${application.monitor.held().filter { it.key() in Generator.KEYS.map(checker::lockKey) }}"
			checker.report(if (callers.all { it.isDone }) Broken.STILL_LOCKED else Broken.STUCK, held)
		}
		return synchronized(checker) { checker.violations.mapValues { "seed $seed: ${it.value}\n$program\nevents: $events" } }
	}

	private fun isUnlocked() = Generator.KEYS.none { application.monitor.findHolder(checker.lockKey(it)).isPresent }

	private fun start(caller: Caller): CompletableFuture<Unit> {
		val code = Interpreter(caller.number, application, database, checker, gates, mutex)
		val result = CompletableFuture<Unit>()
		gates.add("start ${caller.number}").thenRun {
			val running = when (caller.code) {
				Code.BLOCKING -> CompletableFuture.supplyAsync({ code.blocking(caller.steps, null) }, Application.THREADS)
				Code.REACTIVE -> code.reactive(caller.steps, null).toFuture()
				Code.COROUTINE -> CoroutineScope(Dispatchers.Unconfined).future { code.suspending(caller.steps, null) }
			}
			result.whenComplete { _, _ -> running.cancel(false) }
			running.whenComplete { _, failure ->
				failure?.let { checker.failed("caller ${caller.number}", it) }
				CompletableFuture.allOf(*code.background.toTypedArray()).whenComplete { _, _ -> result.complete(Unit) }
			}
		}
		return result
	}

	private fun next(closed: List<Gates.Gate>, callers: List<CompletableFuture<Unit>>) {
		// A commit is the shortest step of a real program, and the most dangerous one.
		val committing = closed.filter { "commit" in it.label }
		val strikes = random.nextInt(if (committing.isEmpty()) 16 else 2) == 0
		when {
			strikes && program.fault == Fault.CANCELLATION -> cancel(callers, committing)
			strikes && program.fault == Fault.LOSS -> revoke(Generator.KEYS.random(random))
			random.nextInt(20) == 0 -> time.advanceOneSecond().also { events += "a second passes" }
			else -> {
				// Other callers get the chance to enter while a commit is in flight.
				val gate = (closed - committing.toSet()).takeIf { random.nextInt(4) > 0 }?.randomOrNull(random) ?: closed.random(random)
				events += "open ${gate.label}"
				gates.open(gate)
			}
		}
	}

	private fun cancel(callers: List<CompletableFuture<Unit>>, committing: List<Gates.Gate>) {
		val caller = program.callers
			.filter { caller -> committing.isEmpty() || committing.any { "of ${caller.number}" in it.label } }
			.filter { it.code != Code.BLOCKING && !callers[it.number].isDone }
			.randomOrNull(random) ?: return
		events += "cancel ${caller.number}"
		checker.cancel()
		gates.execute { callers[caller.number].cancel(false) }
	}

	private fun revoke(key: Int) {
		application.monitor.findHolder(checker.lockKey(key)).ifPresent { holder ->
			events += "revoke $key"
			checker.revoke(key) { application.monitor.revokeGrant(checker.lockKey(key), holder.token()) }
		}
	}

	private companion object {
		/** How often the wait for a program without events is doubled: about 13 seconds in all. */
		val PATIENCE: Int = Integer.getInteger("test.program.patience", 17)
	}
}
