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

/** A generated application: callers that run concurrently, and what goes wrong meanwhile. */
internal data class Program(val callers: List<Caller>, val fault: Fault, val remoteStore: Boolean) {
	override fun toString() = "fault: $fault, remote store: $remoteStore\n" + callers.joinToString("\n")
}

internal enum class Fault { NONE, CANCELLATION, LOSS }

/** One request, which does not hold a lock at first. */
internal data class Caller(val number: Int, val code: Code, val steps: List<Step>) {
	override fun toString() = "caller $number, $code: $steps"
}

/** How code waits. */
enum class Code { BLOCKING, REACTIVE, COROUTINE }

/** How a call is locked, and the kind of code in its body. */
enum class Style(val code: Code) {
	METHOD(Code.BLOCKING),
	OPERATIONS(Code.BLOCKING),
	FUTURE(Code.BLOCKING),
	MONO(Code.REACTIVE),
	FLUX(Code.REACTIVE),
	SUSPENDING(Code.COROUTINE),
	FLOW(Code.COROUTINE),
	WITH_LOCK(Code.COROUTINE);

	/** Whether it is a method that can have `@Transactional`. */
	val declaresTransactions get() = this != OPERATIONS && this != FUTURE && this != WITH_LOCK

	companion object {
		val ALL = values().filter { it != WITH_LOCK || HAS_WITH_LOCK }
	}
}

enum class Mode(val holders: Int, val holdSeconds: Long = 0) {
	EXCLUSIVE(1), THROTTLED(1, 1), SHARED(Int.MAX_VALUE), PERMITS(2), THROTTLED_PERMITS(2, 1)
}

enum class Propagation { NONE, REQUIRED, REQUIRES_NEW }

internal enum class Dispatcher { DEFAULT, UNCONFINED, IO }

internal sealed interface Step

/** Waits until the schedule lets it continue. In a coroutine, a blocking pause ignores a cancellation. */
internal data class Pause(val blocks: Boolean = false) : Step {
	override fun toString() = if (blocks) "block" else "pause"
}

/**
 * Reads a balance, pauses and writes it.
 * @property slow whether it has an asynchronous callback before its commit
 * @property checked whether its reactive transaction must be rolled back after a loss
 * @property sent whether it is a statement without a transaction, which a cancellation does not stop
 */
internal data class Deposit(val key: Int, val slow: Boolean, val checked: Boolean, val sent: Boolean) : Step {
	override fun toString() = (if (slow) "slow " else if (sent) "sent " else "") + "deposit $key"
}

/** Takes a `Mutex` that all coroutines share, so that they resume each other. */
internal data class SharedMutex(val pauses: Boolean) : Step {
	override fun toString() = if (pauses) "pause in mutex" else "mutex"
}

/** A function of another bean that has a proxy, but no lock. */
internal data class Callee(val propagation: Propagation, val steps: List<Step>) : Step {
	override fun toString() = "callee $propagation $steps"
}

internal data class Dispatch(val dispatcher: Dispatcher, val steps: List<Step>) : Step {
	override fun toString() = "on $dispatcher $steps"
}

/** Cancels a step if the schedule says so, and continues. */
internal data class Timeout(val step: Step) : Step {
	override fun toString() = "timeout($step)"
}

/** Begins calls without waiting in between. If it does not await them, its caller does so at its end. */
internal data class Parallel(val calls: List<Call>, val awaited: Boolean) : Step {
	override fun toString() = (if (awaited) "parallel " else "background ") + calls
}

/** A locked call, which runs at most once. */
internal class Call(
	val number: Int,
	val caller: Int,
	val parent: Call?,
	val style: Style,
	val mode: Mode,
	val keys: List<Int>,
	val propagation: Propagation,
) : Step {

	var steps: List<Step> = emptyList()

	/** This call and those that enclose it, innermost first. */
	val chain: List<Call> = listOf(this) + parent?.chain.orEmpty()

	/** Returns the outermost call that has a key, whose lock this one shares. */
	fun holderOf(key: Int): Call = chain.last { key in it.keys }

	val label = "#$number $style $mode$keys" + if (propagation != Propagation.NONE) " $propagation" else ""

	override fun toString() = "$label $steps"
}
