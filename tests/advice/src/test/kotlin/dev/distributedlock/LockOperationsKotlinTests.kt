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
package dev.distributedlock

import dev.distributedlock.store.memory.InMemoryLockStore
import dev.distributedlock.engine.DefaultLockRegistry
import dev.distributedlock.support.LockTemplate
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatExceptionOfType
import org.junit.jupiter.api.AfterEach
import org.junit.jupiter.api.Test
import java.io.IOException
import java.util.Optional

/** The main point is that this compiles: Kotlin cannot infer an exception type. */
class LockOperationsKotlinTests {

	private val request = LockRequest.of("orders", 42)

	private val registry = DefaultLockRegistry.builder(InMemoryLockStore()).build()

	private val locks: LockOperations = LockTemplate(registry)

	@AfterEach
	fun close() = registry.close()

	@Test
	fun lambdaRunsUnderTheLock() {
		val name: String = locks.execute(request) { lease ->
			check(LockContext.current() === lease)
			lease.name()
		}
		assertThat(name).isEqualTo("orders")
		assertThat(locks.execute(request) { it.isValid }).isTrue()
		val nothing: String? = locks.execute(request) { null }
		assertThat(nothing).isNull()
		locks.execute(request) { println(it.name()) }
	}

	@Test
	fun lambdaOfATryRunsUnderTheLock() {
		locks.run(request) { lease -> lease.ensureValid() }
		assertThat(locks.tryRun(request) { lease -> lease.ensureValid() }).isTrue()
		val name: Optional<String> = locks.tryExecute(request) { lease -> lease.name() }
		assertThat(name).contains("orders")
	}

	@Test
	fun typesMayBeNamed() {
		assertThat(locks.execute<String, RuntimeException>(request) { lease -> lease.name() }).isEqualTo("orders")
		assertThat(locks.execute<String>(request) { lease -> lease.name() }).isEqualTo("orders")
		assertThat(locks.execute(request, LockOperations.Body<String, IOException> { it.name() })).isEqualTo("orders")
		assertThat(locks.execute(request, LockLease::name)).isEqualTo("orders")
	}

	@Test
	fun exceptionReachesTheCallerUnchanged() {
		assertThatExceptionOfType(IOException::class.java)
			.isThrownBy { locks.execute(request) { throw IOException(it.name()) } }
			.withMessage("orders")
	}

}
