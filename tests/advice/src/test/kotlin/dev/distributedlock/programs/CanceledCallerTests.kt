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

import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.Job
import kotlinx.coroutines.launch
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.EnumSource

/** What becomes of a locked coroutine whose caller gives up. */
internal class CanceledCallerTests {

	@ParameterizedTest
	@EnumSource(names = ["SUSPENDING", "WITH_LOCK"])
	fun startedWorkContinuesUnderItsLock(style: Style) = scenario {
		val caller = start {
			locked(style) {
				gates.await("write")
				gates.await("next write")
			}
		}
		val write = gate("write")
		caller.cancel()
		pass(4)
		remains { isHeld() && !write.isCancelled }
		// Only withLock is a child of its caller.
		assertThat(caller.isCompleted).isEqualTo(style == Style.SUSPENDING || !HAS_WITH_LOCK)
		gates.open(write)
		gates.open(gate("next write"))
		eventually { !isHeld() && caller.isCompleted }
	}

	@ParameterizedTest
	@EnumSource(names = ["SUSPENDING", "WITH_LOCK"])
	fun endlessWorkIsCanceledWithinFiveSeconds(style: Style) = scenario {
		val caller = start { locked(style) { gates.await("endless") } }
		val endless = gate("endless")
		pass(10)
		caller.cancel()
		pass(5)
		eventually { endless.isCancelled && !isHeld() && caller.isCompleted }
	}

	@ParameterizedTest
	@EnumSource(names = ["SUSPENDING", "WITH_LOCK"])
	fun workIsCanceledAsSoonAsItAlsoLosesItsLock(style: Style) = scenario {
		val caller = start { locked(style) { gates.await("write") } }
		val write = gate("write")
		caller.cancel()
		revoke()
		eventually { write.isCancelled && caller.isCompleted }
	}

	/** That transaction is rolled back, so further statements would be auto-committed. */
	@ParameterizedTest
	@EnumSource(names = ["SUSPENDING", "WITH_LOCK"])
	fun workInTheTransactionOfItsCallerIsCanceledAtOnce(style: Style) = scenario {
		val caller = start { callee.suspending(key) { locked(style) { gates.await("write") } } }
		val write = gate("write")
		caller.cancel()
		eventually { write.isCancelled && !isHeld() }
	}

	@ParameterizedTest
	@EnumSource(names = ["SUSPENDING", "WITH_LOCK"])
	fun canceledCallerDoesNotGoOnAfterTheWork(style: Style) = scenario {
		var wentOn = false
		val caller = start {
			locked(style) { gates.await("write") }
			wentOn = true
		}
		val write = gate("write")
		caller.cancel()
		gates.open(write)
		eventually { caller.isCompleted && !isHeld() }
		assertThat(wentOn).isFalse()
	}

	private fun start(code: suspend () -> Unit): Job = CoroutineScope(Dispatchers.Unconfined).launch { code() }

	private suspend fun Scenario.locked(style: Style, body: suspend () -> Unit) =
		if (style == Style.WITH_LOCK && HAS_WITH_LOCK) application.registry.withAll(listOf(request), body) else plain.suspending(key, body)
}
