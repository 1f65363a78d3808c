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

import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.springframework.transaction.reactive.TransactionSynchronization
import org.springframework.transaction.reactive.TransactionSynchronizationManager
import reactor.core.publisher.Mono
import reactor.util.context.Context
import java.util.concurrent.CompletableFuture
import java.util.concurrent.TimeoutException

/** Which transactions a failed publisher waits for, if the library does not know who has begun them. */
internal class FailedCallTests {

	private val failure = CompletableFuture<Unit>()

	private val failing = Mono.fromFuture(failure)

	@Test
	fun failureDoesNotWaitForTheCallbackOfAnotherRequest() = scenario {
		assertReleasedBesideACallback(plain.mono(key, failing))
	}

	@Test
	fun failureOfItsOwnTransactionDoesNotWaitEither() = scenario {
		assertReleasedBesideACallback(transactional.mono(key, failing))
	}

	@Test
	fun failureAfterItsOwnCommitDoesNotWaitEither() = scenario {
		assertReleasedBesideACallback(plain.mono(key, callee.mono(key, Mono.just(Unit)).then(failing)))
	}

	@Test
	fun failureInTheTransactionOfItsCallerDoesNotWaitEither() = scenario {
		assertReleasedBesideACallback(callee.mono(key, transactional.mono(key, failing)))
	}

	@Test
	fun failedBranchWaitsForTheCommitOfAnotherOne() = scenario {
		assertHeldDuringTheCommit(IllegalStateException("sold out")) { it }
	}

	@Test
	fun timeoutWaitsForTheCommitEvenIfTheContextWasReplaced() = scenario {
		assertHeldDuringTheCommit(IllegalStateException(TimeoutException())) { write -> write.contextWrite { Context.empty() } }
	}

	private fun Scenario.assertReleasedBesideACallback(locked: Mono<Unit>) {
		val call = locked.toFuture()
		eventually { failure.numberOfDependents > 0 }
		val withCallback = TransactionSynchronizationManager.forCurrentTransaction().map {
			it.registerSynchronization(object : TransactionSynchronization {
				override fun afterCommit() = gates.mono("webhook").then()
			})
		}
		callee.mono(key, withCallback).subscribe()
		val webhook = gate("webhook")
		failure.completeExceptionally(IllegalStateException("sold out"))
		eventually { !isHeld() }
		assertThat(call.failure()).hasMessage("sold out")
		gates.open(webhook)
	}

	private fun Scenario.assertHeldDuringTheCommit(cause: Exception, decorate: (Mono<Unit>) -> Mono<Unit>) {
		val write = gates.mono("thread switch").then(decorate(callee.mono(key, database.write(Update("deposit", gates) {}, false))))
		val call = plain.mono(key, Mono.zip(write, failing).thenReturn(Unit)).toFuture()
		eventually { failure.numberOfDependents > 0 }
		gates.open(gate("thread switch"))
		val commit = gate("commit")
		failure.completeExceptionally(cause)
		eventually {
			pass(1)
			call.isDone
		}
		remains { isHeld() }
		gates.open(commit)
		eventually { !isHeld() }
	}
}
