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
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatExceptionOfType
import org.junit.jupiter.api.Test
import java.io.IOException

internal class BlockingLocksTests {

	private val request = LockRequest.of("orders", 42)

	@Test
	fun lockIsHeldWhileTheBodyRuns() = TestLocks().use { world ->
		val locks = world.operations()
		val paid: String = locks.withLock(request) { lease ->
			world.assertThat().isHeld("orders", 42)
			"paid with ${lease.name()}"
		}
		assertThat(paid).isEqualTo("paid with orders")
		assertThat(locks.withLock<String?>(request) { null }).isNull()
		world.assertThat().holdsNothing()
		Unit
	}

	@Test
	fun failuresAndLossesPropagate() = TestLocks().use { world ->
		val locks = world.operations()
		assertThatExceptionOfType(IOException::class.java).isThrownBy { locks.withLock(request) { throw IOException() } }
		assertThatExceptionOfType(LockLostException::class.java)
			.isThrownBy { locks.withLock(request) { world.expire("orders", 42) } }
		Unit
	}

}
