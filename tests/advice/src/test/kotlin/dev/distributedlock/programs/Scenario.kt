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

import org.awaitility.Awaitility.await
import java.time.Duration
import java.util.concurrent.CompletableFuture
import java.util.concurrent.TimeUnit

/** A handwritten program, whose test opens the gates and advances the clock. */
internal class Scenario(val application: Application, val database: Database, private val time: ManualTime) {

	val gates = Gates()

	val key = listOf("1")

	val request = application.request("1", Mode.EXCLUSIVE)

	val plain = application.locked(Mode.EXCLUSIVE, Propagation.NONE)

	val transactional = application.locked(Mode.EXCLUSIVE, Propagation.REQUIRED)

	/** Has a transaction, and no lock. */
	val callee = application.unlocked(Propagation.REQUIRED)

	fun isHeld() = application.monitor.held().any { it.key() == request.key() }

	fun revoke() {
		val held = application.monitor.held().single { it.key() == request.key() }
		application.monitor.revokeGrant(held.key(), held.token())
	}

	fun pass(seconds: Int) = repeat(seconds) {
		gates.settle()
		time.advanceOneSecond()
	}

	fun gate(label: String): Gates.Gate {
		eventually { gates.closed().any { it.label.startsWith(label) } }
		return gates.closed().single { it.label.startsWith(label) }
	}

	fun eventually(condition: () -> Boolean) =
		await().atMost(PATIENCE).pollInterval(Duration.ofMillis(1)).until {
			gates.settle()
			condition()
		}

	fun remains(condition: () -> Boolean) =
		await().during(Duration.ofMillis(200)).atMost(PATIENCE).pollInterval(Duration.ofMillis(10)).until { condition() }

	fun <T> CompletableFuture<T>.result(): T = get(PATIENCE.seconds, TimeUnit.SECONDS)

	fun CompletableFuture<*>.failure(): Throwable? = runCatching { result() }.exceptionOrNull()?.cause

	private companion object {
		val PATIENCE: Duration = Duration.ofSeconds(20)
	}
}

internal fun scenario(test: Scenario.() -> Unit) {
	val time = ManualTime()
	val database = Database()
	Application.run(time, "1h", database.threadManager, database.reactiveManager) { Scenario(it, database, time).test() }
}
