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
package dev.distributedlock.comparison

import dev.distributedlock.annotation.DistributedLock
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.springframework.transaction.support.TransactionTemplate
import reactor.core.publisher.Mono
import java.util.concurrent.CompletableFuture

/** Calls that resemble a second holder, but are part of the first one or follow it. None of them may wait. */
internal class NestedCallTests : Comparison() {

	private val wallets get() = shared(Wallets::class.java)

	@Test
	fun blockingMethodWaitsForOtherStylesWithItsLock() {
		val results = wallets.blocking {
			listOf(runBlocking { wallets.suspending { 1 } }, wallets.mono(2).block(), wallets.future(3).join())
		}
		assertThat(results).containsExactly(1, 2, 3)
	}

	@Test
	fun blockingMethodIsReenteredThroughAnUnconfinedCoroutine() {
		assertThat(wallets.blocking { runBlocking(Dispatchers.Unconfined) { wallets.blocking { 1 } } }).isOne()
	}

	@Test
	fun coroutineCallsOtherStylesWithItsLock() {
		for (dispatcher in listOf(Dispatchers.IO, Dispatchers.Unconfined)) {
			val results = runBlocking(dispatcher) {
				wallets.suspending { listOf(wallets.blocking { 1 }, wallets.mono(2).block(), wallets.future(3).join()) }
			}
			assertThat(results).containsExactly(1, 2, 3)
		}
	}

	@Test
	fun transactionMakesManyCallsWithOneKey() {
		expectWarning(Difference.LOCK_INSIDE_TRANSACTION)
		val context = start(Setup.JDBC, Wallets::class.java)
		val wallets = context.getBean(Wallets::class.java)
		var calls = 0
		context.getBean(TransactionTemplate::class.java).executeWithoutResult {
			repeat(100) { calls += wallets.blocking { 1 } + wallets.future(1).join() + (wallets.mono(1).block() ?: 0) }
		}
		assertThat(calls).isEqualTo(300)
	}

	open class Wallets {

		@DistributedLock(name = "wallets", waitTime = "0")
		open fun <T> blocking(body: () -> T): T = body()

		@DistributedLock(name = "wallets", waitTime = "0")
		open fun future(result: Int): CompletableFuture<Int> = CompletableFuture.completedFuture(result)

		@DistributedLock(name = "wallets", waitTime = "0")
		open fun mono(result: Int): Mono<Int> = Mono.just(result)

		@DistributedLock(name = "wallets", waitTime = "0")
		open suspend fun <T> suspending(body: () -> T): T = body()
	}
}
