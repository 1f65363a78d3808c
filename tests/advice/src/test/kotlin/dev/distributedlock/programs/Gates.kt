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

import kotlinx.coroutines.future.await
import reactor.core.publisher.Mono
import java.util.concurrent.CompletableFuture
import java.util.concurrent.ConcurrentHashMap
import java.util.concurrent.atomic.AtomicInteger
import java.util.concurrent.locks.LockSupport

/** The places at which a program waits for its schedule. */
internal class Gates {

	class Gate(val label: String) : CompletableFuture<Unit>()

	private val closed = ConcurrentHashMap.newKeySet<Gate>()

	/** The tasks whose threads have not started yet. */
	private val starting = AtomicInteger()

	fun add(label: String): CompletableFuture<Unit> {
		val gate = Gate(label)
		closed += gate
		return gate
	}

	fun block(label: String) {
		add(label).join()
	}

	fun mono(label: String): Mono<Unit> = Mono.fromFuture { add(label) }

	suspend fun await(label: String) {
		add(label).await()
	}

	/** Returns the closed gates in an order that does not depend on the threads. */
	fun closed(): List<Gate> {
		closed.removeIf { it.isDone }
		return closed.sortedBy { it.label }
	}

	fun open(gate: Gate) {
		closed -= gate
		execute { gate.complete(Unit) }
	}

	fun execute(task: () -> Unit) {
		starting.incrementAndGet()
		Application.THREADS.execute {
			starting.decrementAndGet()
			task()
		}
	}

	/**
	 * Waits until the program has come to rest, so that a seed usually repeats its schedule. No check relies on this: if it
	 * returns early, the next event is only concurrent with the previous one.
	 */
	fun settle() {
		val threads = arrayOfNulls<Thread>(2 * Thread.activeCount() + 16)
		var quiet = 0
		for (attempt in 0 until 2_000) {
			LockSupport.parkNanos(20_000)
			val busy = starting.get() > 0 || threads.take(Thread.enumerate(threads)).any { it != null && isWorking(it) }
			quiet = if (busy) 0 else quiet + 1
			if (quiet == 3) {
				return
			}
		}
	}

	private fun isWorking(thread: Thread) = thread.state == Thread.State.RUNNABLE && WORKERS.any(thread.name::startsWith)

	private companion object {
		val WORKERS = listOf("program", "distributed-lock", "DefaultDispatcher")
	}
}
