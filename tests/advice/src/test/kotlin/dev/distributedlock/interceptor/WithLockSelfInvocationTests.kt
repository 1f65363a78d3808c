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

import dev.distributedlock.LockOperations
import dev.distributedlock.LockRegistry
import dev.distributedlock.LockRequest
import dev.distributedlock.interceptor.KotlinSelfInvocationTests.Orders
import dev.distributedlock.kotlin.withLock
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.extension.ExtendWith
import org.junit.jupiter.params.ParameterizedTest
import org.junit.jupiter.params.provider.ValueSource
import org.springframework.boot.test.system.CapturedOutput
import org.springframework.boot.test.system.OutputCaptureExtension

/** Self-invocation within `withLock`. A class of its own, because Kotlin 1.9 cannot read `lock-kotlin`. */
@ExtendWith(OutputCaptureExtension::class)
internal class WithLockSelfInvocationTests {

	@ParameterizedTest
	@ValueSource(classes = [InCode::class, SuspendingInCode::class])
	fun callIsAccepted(bean: Class<*>, output: CapturedOutput) {
		LockedBeans.context().withUserConfiguration(bean).run { assertThat(it.startupFailure).isNull() }
		assertThat(output.all).doesNotContain("WARN")
	}

	open class InCode : Orders() {

		open fun all(locks: LockOperations) = locks.withLock(LockRequest.of("orders", 1)) { pay(1) }

	}

	open class SuspendingInCode : Orders() {

		open suspend fun all(locks: LockRegistry, ids: List<Long>) {
			for (id in ids) {
				locks.withLock(LockRequest.of("orders", id)) { payLater(id) }
			}
		}

	}

}
