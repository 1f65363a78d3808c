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
package dev.distributedlock.benchmarks.interfaces

import dev.distributedlock.LockRegistry
import dev.distributedlock.LockRequest
import dev.distributedlock.kotlin.withLock
import kotlinx.coroutines.flow.count
import kotlinx.coroutines.runBlocking

/** Runs the coroutines of this library for a Java caller. */
class OurCoroutines(
	private val orders: SuspendingOrders,
	private val registry: LockRegistry,
	private val work: Runnable,
) {

	fun call(key: Any): Any = runBlocking { orders.call(key) }

	fun callWithLock(key: Any): Any = runBlocking {
		registry.withLock(LockRequest.of("with-lock", key)) {
			work.run()
			key
		}
	}

	fun count(key: Any, elements: Int): Int = runBlocking { orders.elements(key, elements).count() }
}
