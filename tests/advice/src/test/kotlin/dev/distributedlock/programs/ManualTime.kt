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

import dev.distributedlock.internal.concurrent.Timeline
import java.util.TreeMap
import java.util.concurrent.CompletableFuture

/** A clock that moves only when the test advances it. */
internal class ManualTime : Timeline {

	private val tasks = TreeMap<Pair<Long, Long>, Runnable>(compareBy({ it.first }, { it.second }))

	private var number = 0L

	@Volatile
	private var now = 0L

	override fun nanos() = now

	@Synchronized
	override fun after(delayNanos: Long, task: Runnable): Runnable {
		if (delayNanos <= 0) {
			Application.THREADS.execute(task)
			return Timeline.NO_TASK
		}
		val key = now + delayNanos to number++
		tasks[key] = task
		return Runnable { synchronized(this) { tasks.remove(key) } }
	}

	/** Whether a wait ends at once, because nobody advances the clock during a shutdown. */
	@Volatile
	var skipsWaits = false

	override fun await(result: CompletableFuture<*>, nanos: Long): Boolean {
		if (skipsWaits) {
			advance(nanos)
			return result.isDone
		}
		val end = CompletableFuture<Unit>()
		val cancel = after(nanos) { end.complete(Unit) }
		result.whenComplete { _, _ -> end.complete(Unit) }
		end.get()
		cancel.run()
		return result.isDone
	}

	fun advanceOneSecond() = advance(SECOND)

	private fun advance(nanos: Long) {
		val end = now + nanos
		while (true) {
			(next(end) ?: return).run()
		}
	}

	@Synchronized
	private fun next(end: Long): Runnable? {
		val due = tasks.firstEntry()?.takeIf { it.key.first <= end }
		now = due?.key?.first ?: end
		return due?.let { tasks.remove(it.key) }
	}

	companion object {
		const val SECOND = 1_000_000_000L
	}
}
