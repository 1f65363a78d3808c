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
package dev.distributedlock.interceptor

import dev.distributedlock.annotation.DistributedLock
import kotlinx.coroutines.Deferred
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.map
import kotlinx.coroutines.launch
import kotlinx.coroutines.withContext
import kotlinx.coroutines.yield
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.extension.ExtendWith
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.ValueSource
import org.springframework.boot.test.system.CapturedOutput
import org.springframework.boot.test.system.OutputCaptureExtension
import java.util.concurrent.Executor

/** Self-invocation through the methods and classes that the Kotlin compiler generates. */
@ExtendWith(OutputCaptureExtension::class)
internal class KotlinSelfInvocationTests {

	@ParameterizedTest
	@ValueSource(
		classes = [
			Direct::class, InLoop::class, InLambda::class, ByReference::class, WithScopeFunction::class, WithDefaultArgument::class,
			ThroughPrivateFunction::class, Suspending::class, AfterASuspendingArgument::class, InCoroutine::class, InFlow::class, InInterface::class,
		],
	)
	fun callWithoutAnyLockFailsAtStartup(bean: Class<*>) {
		LockedBeans.startFails(LockedBeans.context(), bean, "all() calls pay", "another bean")
	}

	@ParameterizedTest
	@ValueSource(classes = [Orders::class, ThroughProxy::class, UnderTheSameLock::class])
	fun correctCallIsAccepted(bean: Class<*>, output: CapturedOutput) {
		LockedBeans.context().withUserConfiguration(bean).run { assertThat(it.startupFailure).isNull() }
		assertThat(output.all).doesNotContain("WARN")
	}

	interface Batch {

		fun all() = pay(1)

		fun pay(id: Long)

	}

	open class Orders {

		@DistributedLock(name = "orders", key = "#id")
		open fun pay(id: Long) {
		}

		@DistributedLock(name = "orders", key = "#id")
		open fun payWithNote(id: Long, note: String = "none") {
		}

		@DistributedLock(name = "orders", key = "#id")
		open suspend fun payLater(id: Long) {
			yield()
			yield()
		}

	}

	open class InInterface : Orders(), Batch

	open class Direct : Orders() {

		open fun all() = pay(1)

	}

	open class InLoop : Orders() {

		open fun all(ids: List<Long>) = ids.filter { it > 0 }.forEach { pay(it) }

	}

	open class InLambda : Orders() {

		open fun all(ids: Sequence<Long>) = ids.map { pay(it) }.toList()

	}

	open class ByReference : Orders() {

		open fun all(ids: Sequence<Long>) = ids.map(::pay).toList()

	}

	open class WithScopeFunction : Orders() {

		open fun all() = apply { pay(1) }.hashCode()

	}

	open class WithDefaultArgument : Orders() {

		open fun all() = payWithNote(1)

	}

	open class ThroughPrivateFunction : Orders() {

		open fun all(threads: Executor) = threads.execute { step() }

		private fun step() = pay(1)

	}

	open class Suspending : Orders() {

		open suspend fun all(ids: List<Long>) {
			for (id in ids) {
				yield()
				payLater(id)
			}
		}

	}

	open class AfterASuspendingArgument : Orders() {

		open suspend fun all(id: Deferred<Long>) = payLater(id.await())

	}

	open class InCoroutine : Orders() {

		open suspend fun all() {
			coroutineScope { launch { step() } }
		}

		private suspend fun step() = payLater(1)

	}

	open class InFlow : Orders() {

		open fun all(ids: Flow<Long>) = ids.map { payLater(it) }

	}

	open class ThroughProxy : Orders() {

		open suspend fun all(proxy: Orders) {
			proxy.payWithNote(1)
			coroutineScope { launch { proxy.payLater(1) } }
		}

	}

	open class UnderTheSameLock : Orders() {

		@DistributedLock(name = "orders", key = "#id")
		open suspend fun checkOut(id: Long) {
			yield()
			withContext(Dispatchers.IO) { payLater(id) }
			payWithNote(id)
		}

	}

}
