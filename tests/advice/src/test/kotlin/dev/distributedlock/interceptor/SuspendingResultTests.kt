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

import dev.distributedlock.LockMonitor
import dev.distributedlock.annotation.DistributedLock
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import java.time.Duration
import java.util.concurrent.CompletableFuture

/** A suspending function whose type variable stands for a future. */
internal class SuspendingResultTests {

	@Test
	fun futureKeepsTheLockUntilItCompletes() {
		LockedBeans.engine().withBean(Orders::class.java).run { context ->
			val monitor = context.getBean(LockMonitor::class.java)
			val work = CompletableFuture<String>()
			val result = runBlocking { context.getBean(Orders::class.java).locked { work } }
			assertThat(monitor.held()).hasSize(1)
			work.complete("paid")
			assertThat(result).succeedsWithin(Duration.ofSeconds(20)).isEqualTo("paid")
			assertThat(monitor.held()).isEmpty()
		}
	}

	open class Orders {
		@DistributedLock(name = "orders")
		open suspend fun <T> locked(body: suspend () -> T): T = body()
	}
}
