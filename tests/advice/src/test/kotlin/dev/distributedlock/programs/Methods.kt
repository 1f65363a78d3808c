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

import dev.distributedlock.annotation.DistributedLock
import dev.distributedlock.annotation.LockMode
import kotlinx.coroutines.flow.Flow
import org.springframework.transaction.annotation.Propagation.REQUIRES_NEW
import org.springframework.transaction.annotation.Transactional
import reactor.core.publisher.Flux
import reactor.core.publisher.Mono
import java.util.concurrent.CompletableFuture

/** A method of each style. The interfaces below add a lock, and the classes add a transaction. */
interface Methods {
	fun method(keys: List<String>, body: () -> Unit)
	fun future(keys: List<String>, body: () -> CompletableFuture<Unit>): CompletableFuture<Unit>
	fun <T> generic(keys: List<String>, body: () -> T): T
	fun mono(keys: List<String>, body: Mono<Unit>): Mono<Unit>
	fun flux(keys: List<String>, body: Flux<Boolean>): Flux<Boolean>
	suspend fun suspending(keys: List<String>, body: suspend () -> Unit)
	fun flow(keys: List<String>, body: Flow<Boolean>): Flow<Boolean>
}

@DistributedLock(name = LOCK_NAME, key = "#p0")
annotation class ExclusiveLock

@DistributedLock(name = LOCK_NAME, key = "#p0", holdAtLeast = "1s")
annotation class ThrottledLock

@DistributedLock(name = LOCK_NAME, key = "#p0", mode = LockMode.SHARED)
annotation class SharedLock

@DistributedLock(name = LOCK_NAME, key = "#p0", permits = 2)
annotation class PermitsLock

@DistributedLock(name = LOCK_NAME, key = "#p0", permits = 2, holdAtLeast = "1s")
annotation class ThrottledPermitsLock

interface Exclusive : Methods {
	@ExclusiveLock override fun method(keys: List<String>, body: () -> Unit)
	@ExclusiveLock override fun future(keys: List<String>, body: () -> CompletableFuture<Unit>): CompletableFuture<Unit>
	@ExclusiveLock override fun <T> generic(keys: List<String>, body: () -> T): T
	@ExclusiveLock override fun mono(keys: List<String>, body: Mono<Unit>): Mono<Unit>
	@ExclusiveLock override fun flux(keys: List<String>, body: Flux<Boolean>): Flux<Boolean>
	@ExclusiveLock override suspend fun suspending(keys: List<String>, body: suspend () -> Unit)
	@ExclusiveLock override fun flow(keys: List<String>, body: Flow<Boolean>): Flow<Boolean>
}

interface Throttled : Methods {
	@ThrottledLock override fun method(keys: List<String>, body: () -> Unit)
	@ThrottledLock override fun future(keys: List<String>, body: () -> CompletableFuture<Unit>): CompletableFuture<Unit>
	@ThrottledLock override fun <T> generic(keys: List<String>, body: () -> T): T
	@ThrottledLock override fun mono(keys: List<String>, body: Mono<Unit>): Mono<Unit>
	@ThrottledLock override fun flux(keys: List<String>, body: Flux<Boolean>): Flux<Boolean>
	@ThrottledLock override suspend fun suspending(keys: List<String>, body: suspend () -> Unit)
	@ThrottledLock override fun flow(keys: List<String>, body: Flow<Boolean>): Flow<Boolean>
}

interface Shared : Methods {
	@SharedLock override fun method(keys: List<String>, body: () -> Unit)
	@SharedLock override fun future(keys: List<String>, body: () -> CompletableFuture<Unit>): CompletableFuture<Unit>
	@SharedLock override fun <T> generic(keys: List<String>, body: () -> T): T
	@SharedLock override fun mono(keys: List<String>, body: Mono<Unit>): Mono<Unit>
	@SharedLock override fun flux(keys: List<String>, body: Flux<Boolean>): Flux<Boolean>
	@SharedLock override suspend fun suspending(keys: List<String>, body: suspend () -> Unit)
	@SharedLock override fun flow(keys: List<String>, body: Flow<Boolean>): Flow<Boolean>
}

interface Permits : Methods {
	@PermitsLock override fun method(keys: List<String>, body: () -> Unit)
	@PermitsLock override fun future(keys: List<String>, body: () -> CompletableFuture<Unit>): CompletableFuture<Unit>
	@PermitsLock override fun <T> generic(keys: List<String>, body: () -> T): T
	@PermitsLock override fun mono(keys: List<String>, body: Mono<Unit>): Mono<Unit>
	@PermitsLock override fun flux(keys: List<String>, body: Flux<Boolean>): Flux<Boolean>
	@PermitsLock override suspend fun suspending(keys: List<String>, body: suspend () -> Unit)
	@PermitsLock override fun flow(keys: List<String>, body: Flow<Boolean>): Flow<Boolean>
}

interface ThrottledPermits : Methods {
	@ThrottledPermitsLock override fun method(keys: List<String>, body: () -> Unit)
	@ThrottledPermitsLock override fun future(keys: List<String>, body: () -> CompletableFuture<Unit>): CompletableFuture<Unit>
	@ThrottledPermitsLock override fun <T> generic(keys: List<String>, body: () -> T): T
	@ThrottledPermitsLock override fun mono(keys: List<String>, body: Mono<Unit>): Mono<Unit>
	@ThrottledPermitsLock override fun flux(keys: List<String>, body: Flux<Boolean>): Flux<Boolean>
	@ThrottledPermitsLock override suspend fun suspending(keys: List<String>, body: suspend () -> Unit)
	@ThrottledPermitsLock override fun flow(keys: List<String>, body: Flow<Boolean>): Flow<Boolean>
}

open class Plain : Methods {
	override fun method(keys: List<String>, body: () -> Unit) = body()
	override fun future(keys: List<String>, body: () -> CompletableFuture<Unit>) = body()
	override fun <T> generic(keys: List<String>, body: () -> T) = body()
	override fun mono(keys: List<String>, body: Mono<Unit>) = body
	override fun flux(keys: List<String>, body: Flux<Boolean>) = body
	@Intercepted
	override suspend fun suspending(keys: List<String>, body: suspend () -> Unit) = body()
	override fun flow(keys: List<String>, body: Flow<Boolean>) = body
}

open class Joining : Methods {
	@Transactional("threadManager")
	override fun method(keys: List<String>, body: () -> Unit) = body()
	override fun future(keys: List<String>, body: () -> CompletableFuture<Unit>) = body()
	override fun <T> generic(keys: List<String>, body: () -> T) = body()
	@Transactional("reactiveManager")
	override fun mono(keys: List<String>, body: Mono<Unit>) = body
	@Transactional("reactiveManager")
	override fun flux(keys: List<String>, body: Flux<Boolean>) = body
	@Transactional("reactiveManager")
	override suspend fun suspending(keys: List<String>, body: suspend () -> Unit) = body()
	@Transactional("reactiveManager")
	override fun flow(keys: List<String>, body: Flow<Boolean>) = body
}

open class Suspending : Methods {
	@Transactional("threadManager", propagation = REQUIRES_NEW)
	override fun method(keys: List<String>, body: () -> Unit) = body()
	override fun future(keys: List<String>, body: () -> CompletableFuture<Unit>) = body()
	override fun <T> generic(keys: List<String>, body: () -> T) = body()
	@Transactional("reactiveManager", propagation = REQUIRES_NEW)
	override fun mono(keys: List<String>, body: Mono<Unit>) = body
	@Transactional("reactiveManager", propagation = REQUIRES_NEW)
	override fun flux(keys: List<String>, body: Flux<Boolean>) = body
	@Transactional("reactiveManager", propagation = REQUIRES_NEW)
	override suspend fun suspending(keys: List<String>, body: suspend () -> Unit) = body()
	@Transactional("reactiveManager", propagation = REQUIRES_NEW)
	override fun flow(keys: List<String>, body: Flow<Boolean>) = body
}

/** Gives a function a proxy, and does nothing else. */
annotation class Intercepted

open class ExclusivePlain : Plain(), Exclusive
open class ExclusiveJoining : Joining(), Exclusive
open class ExclusiveSuspending : Suspending(), Exclusive
open class ThrottledPlain : Plain(), Throttled
open class ThrottledJoining : Joining(), Throttled
open class ThrottledSuspending : Suspending(), Throttled
open class SharedPlain : Plain(), Shared
open class SharedJoining : Joining(), Shared
open class SharedSuspending : Suspending(), Shared
open class PermitsPlain : Plain(), Permits
open class PermitsJoining : Joining(), Permits
open class PermitsSuspending : Suspending(), Permits
open class ThrottledPermitsPlain : Plain(), ThrottledPermits
open class ThrottledPermitsJoining : Joining(), ThrottledPermits
open class ThrottledPermitsSuspending : Suspending(), ThrottledPermits

const val LOCK_NAME = "accounts"

/** The beans of each [Mode], and then those without a lock, each in the order of [Propagation]. */
internal val BEANS: List<List<Class<out Methods>>> = listOf(
	listOf(ExclusivePlain::class.java, ExclusiveJoining::class.java, ExclusiveSuspending::class.java),
	listOf(ThrottledPlain::class.java, ThrottledJoining::class.java, ThrottledSuspending::class.java),
	listOf(SharedPlain::class.java, SharedJoining::class.java, SharedSuspending::class.java),
	listOf(PermitsPlain::class.java, PermitsJoining::class.java, PermitsSuspending::class.java),
	listOf(ThrottledPermitsPlain::class.java, ThrottledPermitsJoining::class.java, ThrottledPermitsSuspending::class.java),
	listOf(Plain::class.java, Joining::class.java, Suspending::class.java),
)
