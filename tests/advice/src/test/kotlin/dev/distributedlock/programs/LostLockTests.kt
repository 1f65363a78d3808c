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
import kotlinx.coroutines.reactor.awaitSingleOrNull
import kotlinx.coroutines.reactor.mono
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.EnumSource
import org.junit.jupiter.params.provider.ValueSource
import reactor.core.publisher.Mono
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CopyOnWriteArrayList

/** Reactive transactions that begin under a lock, which is lost before they commit. */
internal class LostLockTests {

	private val stored = CopyOnWriteArrayList<String>()

	@ParameterizedTest
	@EnumSource(names = ["MONO", "FLUX", "SUSPENDING", "METHOD"])
	fun transactionIsRolledBack(style: Style) = scenario {
		val work = write("deposit").then(gates.mono("work"))
		val call = when (style) {
			Style.MONO -> transactional.mono(key, work).toFuture()
			Style.FLUX -> transactional.flux(key, work.then(Mono.empty<Boolean>()).flux()).then().toFuture()
			Style.SUSPENDING -> mono { plain.suspending(key) { callee.suspending(key) { work.awaitSingleOrNull() } } }.toFuture()
			else -> CompletableFuture.runAsync({ plain.method(key) { callee.mono(key, work).block() } }, Application.THREADS)
		}
		assertThat(lossOf(call).workMayHaveTakenEffect()).isFalse()
		assertThat(stored).isEmpty()
	}

	@ParameterizedTest
	@ValueSource(booleans = [false, true])
	fun transactionThatBeginsAfterAThreadSwitchIsRolledBack(beginsAfterTheLoss: Boolean) = scenario {
		val rest = if (beginsAfterTheLoss) {
			gates.mono("work").then(callee.mono(key, write("deposit")))
		} else {
			callee.mono(key, write("deposit").then(gates.mono("work")))
		}
		val call = plain.mono(key, gates.mono("thread switch").then(rest)).toFuture()
		gates.open(gate("thread switch"))
		assertThat(lossOf(call).workMayHaveTakenEffect()).isFalse()
		assertThat(stored).isEmpty()
	}

	@Test
	fun earlierCommitOfTheCallIsReported() = scenario {
		val call = mono {
			plain.suspending(key) {
				callee.mono(key, write("first")).awaitSingleOrNull()
				callee.mono(key, write("second").then(gates.mono("work"))).awaitSingleOrNull()
			}
		}.toFuture()
		gates.open(gate("commit first"))
		assertThat(lossOf(call).workMayHaveTakenEffect()).isTrue()
		assertThat(stored).containsExactly("first")
	}

	@Test
	fun earlierCommitAfterAThreadSwitchIsReported() = scenario {
		val first = application.unlocked(Propagation.REQUIRES_NEW).mono(key, write("first"))
		val call = transactional.mono(key, gates.mono("thread switch").then(first).then(write("second")).then(gates.mono("work"))).toFuture()
		gates.open(gate("thread switch"))
		gates.open(gate("commit first"))
		assertThat(lossOf(call).workMayHaveTakenEffect()).isTrue()
		assertThat(stored).containsExactly("first")
	}

	@Test
	fun transactionThatOutlivesItsCallIsCommitted() = scenario {
		plain.method(key) { callee.mono(key, write("audit").then(gates.mono("work"))).subscribe() }
		gates.open(gate("work"))
		gates.open(gate("commit"))
		eventually { "audit" in stored }
	}

	private fun Scenario.write(label: String) = database.write(Update(label, gates) { stored += label }, false)

	private fun Scenario.lossOf(call: CompletableFuture<*>): LockLostException {
		val work = gate("work")
		revoke()
		gates.open(work)
		eventually {
			gates.closed().forEach(gates::open)
			call.isDone
		}
		assertThat(call.failure()).isInstanceOf(LockLostException::class.java).hasMessageContaining("is rolled back instead of being committed")
		return call.failure() as LockLostException
	}
}
