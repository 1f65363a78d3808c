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
package dev.distributedlock.kotlin

import dev.distributedlock.LockLostException
import dev.distributedlock.LockRequest
import dev.distributedlock.test.TestLocks
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatIllegalStateException
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.ValueSource
import java.time.Duration
import java.util.concurrent.CompletableFuture

/** Bodies of both kinds of `withLock` that return before their work is done. */
internal class AsynchronousResultTests {

	private val request = LockRequest.of("orders", 42)

	private val world = TestLocks()

	private val work = CompletableFuture<String>()

	@AfterEach
	fun nothingIsLeft() {
		world.use { it.assertThat().holdsNothing() }
	}

	@ParameterizedTest
	@ValueSource(booleans = [false, true])
	fun futureKeepsTheLockUntilItCompletes(suspending: Boolean) {
		val result = locked(suspending) { work }
		world.assertThat().isHeld("orders", 42)
		work.complete("paid")
		assertThat(result).succeedsWithin(Duration.ofSeconds(20)).isEqualTo("paid")
	}

	@ParameterizedTest
	@ValueSource(booleans = [false, true])
	fun lossFailsTheFuture(suspending: Boolean) {
		val result = locked(suspending) { work }
		world.expire("orders", 42)
		work.complete("paid")
		assertThat(result).failsWithin(Duration.ofSeconds(20)).withThrowableThat().withCauseInstanceOf(LockLostException::class.java)
	}

	@ParameterizedTest
	@ValueSource(booleans = [false, true])
	fun onlyAColdFlowIsRefused(suspending: Boolean) {
		assertThatIllegalStateException().isThrownBy { locked<Any>(suspending) { flow { emit(1) } } }
			.withMessageContainingAll("without the lock", "@DistributedLock")
		assertThat(locked(suspending) { MutableStateFlow(1) }.value).isOne()
	}

	private fun <T> locked(suspending: Boolean, body: () -> T): T =
		if (suspending) runBlocking { world.registry().withLock(request) { body() } } else world.operations().withLock(request) { body() }

}
