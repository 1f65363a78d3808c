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
import kotlinx.coroutines.TimeoutCancellationException
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitAll
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.future.await
import kotlinx.coroutines.reactor.awaitSingleOrNull
import kotlinx.coroutines.reactor.mono
import kotlinx.coroutines.withTimeout
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CopyOnWriteArrayList

/** Follows the upgrade steps in `CHANGELOG.md` for coroutines and reactive commits. The others are in `tests/comparison`. */
internal class UpgradeStepsTests {

	private val stored = CopyOnWriteArrayList<String>()

	/** The clock of the locks does not advance, so the work cannot have continued for its 4.75 seconds. */
	@Test
	fun timeoutInsideTheLockStopsTheWork() = scenario {
		val call = mono { runCatching { plain.suspending(key) { withTimeout(10) { awaitCancellation() } } }.exceptionOrNull() }.toFuture()
		assertThat(call.result()).isInstanceOf(TimeoutCancellationException::class.java)
		eventually { !isHeld() }
	}

	/** Without the lock, the lookup finds nothing, because the canceled call has not committed yet. */
	@Test
	fun retryLooksUpTheOutcomeOfACanceledCallUnderTheLock() = scenario {
		val deposit = mono {
			plain.suspending(key) {
				if ("deposit" !in stored) {
					gates.await("work")
					callee.mono(key, write("deposit")).awaitSingleOrNull()
				}
			}
		}
		val canceled = deposit.toFuture()
		val work = gate("work")
		canceled.cancel(true)
		val retry = deposit.toFuture()
		eventually { application.monitor.waiting().isNotEmpty() }
		assertThat(stored).isEmpty()
		gates.open(work)
		gates.open(gate("commit"))
		retry.result()
		assertThat(stored).containsExactly("deposit")
	}

	@Test
	fun failureIsRecordedAfterTheLossHasBeenCaught() = scenario {
		val call = transactional.mono(key, write("deposit").then(gates.mono("work")))
			.onErrorResume(LockLostException::class.java) { callee.mono(key, write("failure")) }
			.toFuture()
		gate("work")
		revoke()
		eventually {
			gates.closed().forEach(gates::open)
			call.isDone
		}
		assertThat(call.failure()).isNull()
		assertThat(stored).containsExactly("failure")
	}

	@Test
	fun failedBranchOfACoroutineScopeWaitsForTheCommitOfAnotherOne() = scenario {
		val failure = CompletableFuture<Unit>()
		val deposit = gates.mono("thread switch").then(callee.mono(key, write("deposit")))
		val call = mono {
			plain.suspending(key) {
				coroutineScope { awaitAll(async { deposit.awaitSingleOrNull() }, async { failure.await() }) }
			}
		}.toFuture()
		gates.open(gate("thread switch"))
		val commit = gate("commit")
		failure.completeExceptionally(IllegalStateException("sold out"))
		eventually {
			pass(1)
			call.isDone
		}
		remains { isHeld() }
		gates.open(commit)
		eventually { !isHeld() }
		assertThat(stored).containsExactly("deposit")
	}

	private fun Scenario.write(label: String) = database.write(Update(label, gates) { stored += label }, false)
}
