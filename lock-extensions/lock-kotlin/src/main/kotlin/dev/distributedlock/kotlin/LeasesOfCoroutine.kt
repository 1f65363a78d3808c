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

import dev.distributedlock.LockContext
import dev.distributedlock.LockLease
import dev.distributedlock.internal.call.CallContext
import kotlinx.coroutines.ThreadContextElement
import kotlin.coroutines.AbstractCoroutineContextElement
import kotlin.coroutines.CoroutineContext

/**
 * The leases that a coroutine has acquired with [withLock], innermost first. The thread's [LockContext] contains them
 * while the coroutine runs on it, but not while the coroutine is suspended.
 */
internal class LeasesOfCoroutine(private val leases: List<LockLease>) :
	AbstractCoroutineContextElement(LeasesOfCoroutine), ThreadContextElement<LockContext.Scope> {

	/** Returns an element with one more lease. */
	fun with(lease: LockLease): LeasesOfCoroutine = LeasesOfCoroutine(listOf(lease) + leases)

	override fun updateThreadContext(context: CoroutineContext): LockContext.Scope = CallContext.runCoroutine(leases)

	override fun restoreThreadContext(context: CoroutineContext, oldState: LockContext.Scope) = oldState.close()

	companion object Key : CoroutineContext.Key<LeasesOfCoroutine> {

		val NONE = LeasesOfCoroutine(emptyList())

	}

}
