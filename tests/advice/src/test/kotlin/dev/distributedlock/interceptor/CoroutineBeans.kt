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

import dev.distributedlock.LockLease
import dev.distributedlock.LockMonitor
import dev.distributedlock.LockRegistry
import dev.distributedlock.LockRequest
import dev.distributedlock.Ticker
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.runBlocking
import org.springframework.context.ApplicationContext

internal fun with(test: suspend CoroutineScope.(CoroutinePayments, ApplicationContext) -> Unit) {
	LockedBeans.engine()
		.withPropertyValues("distributed-lock.locks.lost.lease-time=50ms", "distributed-lock.locks.lost.renew=false",
			"distributed-lock.shutdown-timeout=10ms",
			// The renewal after a third of this time detects that a lock was taken away.
			"distributed-lock.defaults.lease-time=9s")
		.withBean(CoroutinePayments::class.java)
		.run { context ->
			context.startupFailure?.let { throw AssertionError("Context did not start", it) }
			runBlocking { test(context.getBean(CoroutinePayments::class.java), context) }
		}
}

/** For tests that wait for the delayed cancellation of a function. */
internal fun withFastTime(test: suspend CoroutineScope.(CoroutinePayments, ApplicationContext) -> Unit) {
	LockedBeans.engine()
		.withPropertyValues("distributed-lock.defaults.lease-time=1h", "distributed-lock.defaults.wait-time=1h",
			"distributed-lock.command-timeout=5m")
		.withBean(Ticker::class.java, { FastTime() })
		.withBean(CoroutinePayments::class.java)
		.run { context -> runBlocking { test(context.getBean(CoroutinePayments::class.java), context) } }
}

internal fun monitor(context: ApplicationContext): LockMonitor = context.getBean(LockMonitor::class.java)

internal fun held(context: ApplicationContext): Int = monitor(context).held().size

internal fun holdElsewhere(context: ApplicationContext, id: String): LockLease = context.getBean(LockRegistry::class.java)
	.acquireAsync(LockRequest.of("orders", id))
	.toCompletableFuture()
	.join()

/** Wait without blocking the thread that the coroutines of a test share. */
internal suspend fun until(what: String, condition: () -> Boolean) {
	val deadline = System.nanoTime() + 10_000_000_000
	while (!condition()) {
		check(System.nanoTime() < deadline) { "Timed out: $what" }
		delay(2)
	}
}
