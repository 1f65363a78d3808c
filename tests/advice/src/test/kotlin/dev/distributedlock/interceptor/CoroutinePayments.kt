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

import dev.distributedlock.LockContext
import dev.distributedlock.annotation.WhenBusy
import dev.distributedlock.annotation.DistributedLock
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.flowOf
import kotlinx.coroutines.reactor.asFlux
import kotlinx.coroutines.withContext
import reactor.core.publisher.Flux
import reactor.core.publisher.Mono
import java.util.concurrent.CompletableFuture
import java.util.concurrent.atomic.AtomicInteger

@JvmInline
value class OrderId(val value: String)

data class Order(val id: String)

/** What an application writes in Kotlin. */
open class CoroutinePayments {

	open val runs = AtomicInteger()

	@DistributedLock(name = "orders", key = "#order.id")
	open suspend fun pay(order: Order, body: suspend () -> String?): String? {
		runs.incrementAndGet()
		return body()
	}

	@DistributedLock(name = "orders", key = "#id", waitTime = "0")
	open suspend fun atOnce(id: String): String = "at once $id"

	@DistributedLock(name = "orders", key = "#id", waitTime = "500ms")
	open suspend fun briefly(id: String): String = "briefly $id"

	@DistributedLock(name = "orders", key = "#id", waitTime = "0")
	open fun blocking(id: String): Long = LockContext.current().token()

	@DistributedLock(name = "orders", key = "#id", waitTime = "1m")
	open fun patient(id: String): Long = LockContext.current().token()

	@DistributedLock(name = "orders", key = "#id", waitTime = "0")
	open fun mono(id: String): Mono<String> = Mono.just(id)

	@DistributedLock(name = "orders", key = "#id")
	open fun future(id: String, work: CompletableFuture<Unit>): CompletableFuture<Unit> = work

	@DistributedLock(name = "orders", key = "#id")
	open fun flux(id: String): Flux<Long> = flow { emit(LockContext.current().token()) }.asFlux()

	/** Has no advice, but is called through the proxy. */
	open suspend fun unlocked(body: () -> Unit) = body()

	@DistributedLock(name = "orders", key = "#id")
	open suspend fun tokenOnEachThread(id: String): List<Long> {
		val tokens = mutableListOf(LockContext.current().token())
		delay(1)
		tokens += LockContext.current().token()
		withContext(Dispatchers.IO) { tokens += LockContext.current().token() }
		tokens += LockContext.current().token()
		return tokens
	}

	@DistributedLock(name = "orders", key = "#id")
	open suspend fun count(id: String): Int = id.length

	@DistributedLock(name = "orders", key = "#id")
	open suspend fun nothing(id: String) {
		delay(1)
		runs.incrementAndGet()
	}

	@DistributedLock(name = "orders", key = "#id")
	open suspend fun ofValueClass(id: OrderId): OrderId = OrderId(id.value + " paid by " + LockContext.current().key())

	@DistributedLock(name = "orders", key = "#root.args.length + '-' + #p0")
	open suspend fun arguments(id: String): String = LockContext.current().key().toString()

	@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "orders", key = "#id")
	open suspend fun skipped(id: String): String? = "ran $id"

	@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "orders", key = "#id")
	open suspend fun skippedCount(id: String): Int = runs.incrementAndGet()

	@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "orders", key = "#id")
	open suspend fun skippedUnit(id: String) {
		runs.incrementAndGet()
	}

	@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "orders", key = "#id")
	open fun skippedLines(id: String): Flow<String> = flowOf("ran $id")

	@DistributedLock(name = "orders", key = "#id")
	open fun lines(id: String, body: Flow<String?>): Flow<String?> = body

	@DistributedLock(name = "lost")
	open suspend fun lostAndThrown(): String = untilLost()

	@DistributedLock(name = "lost")
	open suspend fun lostAfter(body: () -> Unit): String {
		body()
		return untilLost()
	}

	@DistributedLock(name = "lost")
	open fun lostLines(stopped: () -> Unit): Flow<String> = flow {
		try {
			while (true) emit(untilLost())
		} finally {
			stopped()
		}
	}

	private suspend fun untilLost(): String {
		while (LockContext.current().isValid) {
			delay(5)
		}
		return "late"
	}

}
