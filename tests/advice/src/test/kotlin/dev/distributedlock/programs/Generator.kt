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

import kotlin.random.Random

/**
 * Generates correct programs, in which each call must succeed. They acquire keys in ascending order, and stay within the
 * limits that `docs/reference/asynchronous.md` states. Each restriction below is one of those limits.
 */
internal class Generator(seed: Long) {

	private val random = Random(seed)

	/** The keys that are semaphores. The others are read-write locks. */
	private val semaphores = KEYS.filter { random.nextInt(5) == 0 }.toSet()

	/** Programs that use few styles make their rare combinations likely. */
	private val styles = Style.ALL.shuffled(random).take(1 + random.nextInt(1 + random.nextInt(Style.ALL.size)))

	/** So do programs that repeat one kind of step. */
	private val favorite = random.nextInt(KINDS)

	private var calls = 0

	private var caller = 0

	/** The highest key that the current caller may hold. */
	private var highest = -1

	fun program() = Program(List(2 + random.nextInt(3)) { caller(it) }, FAULTS.random(random), random.nextBoolean())

	private fun caller(number: Int): Caller {
		caller = number
		highest = -1
		val place = Place(styles.random(random).code)
		val steps = when {
			place.code == Code.COROUTINE -> listOf(Dispatch(dispatcher(), maybeWithMutex() + maybeInTransaction(place)))
			else -> maybeInTransaction(place)
		}
		return Caller(number, place.code, steps)
	}

	private fun maybeWithMutex(): List<Step> = if (random.nextBoolean()) listOf(SharedMutex(pauses = false)) else emptyList()

	private fun maybeInTransaction(place: Place) =
		if (random.nextInt(3) == 0) listOf(callee(place, Propagation.REQUIRED)) else steps(place)

	private fun dispatcher() = if (random.nextBoolean()) Dispatcher.UNCONFINED else Dispatcher.values().random(random)

	private fun steps(place: Place): List<Step> = List(1 + random.nextInt(3)) { step(place.copy(depth = place.depth + 1)) }

	private fun step(place: Place): Step {
		val nests = !place.leaf && place.depth < 4 && calls < MAX_CALLS * (caller + 1)
		val coroutine = place.code == Code.COROUTINE && !place.inThreadTransaction
		val any = if (place.call == null) random.nextInt(6) else random.nextInt(KINDS)
		return when (if (random.nextInt(4) == 0) favorite else any) {
			0, 1, 2 -> if (nests) call(place) else null
			3 -> if (nests) parallel(place) else null
			4 -> if (coroutine) SharedMutex(pauses = place.call != null && random.nextInt(4) > 0) else null
			5, 6 -> if (place.depth < 5 && place.mayBeginTransaction) callee(place, Propagation.values().random(random)) else null
			7 -> if (coroutine && place.depth < 5) Dispatch(dispatcher(), steps(place)) else null
			8 -> if (coroutine && nests) timeout(place) else null
			9 -> Pause(blocks = coroutine)
			else -> deposit(place)
		} ?: Pause()
	}

	private fun deposit(place: Place): Step? = place.call
		?.let { call -> call.keys.filter { call.holderOf(it).mode.holders == 1 && place.protectsCommit(call.holderOf(it)) }.randomOrNull(random) }
		?.let {
			val known = place.transaction?.known == true
			Deposit(it, slow = known && random.nextInt(3) == 0, checked = known || place.transaction?.watched == true, sent = place.outlivesItsCaller())
		}

	private fun callee(place: Place, propagation: Propagation): Step = holding(place) {
		// The call of a publisher is not known after it has switched threads.
		Callee(propagation, steps(place.begin(propagation, known = place.code == Code.COROUTINE)))
	}

	// A blocking call ends when it returns, and the work of one reactive transaction must not overlap.
	private fun timeout(place: Place): Step? {
		if (place.inTransaction || place.call?.chain.orEmpty().any { it.style.code == Code.BLOCKING }) {
			return null
		}
		val leaf = place.copy(leaf = true)
		return (if (random.nextBoolean()) call(leaf) else callee(leaf.copy(inTimeout = true), Propagation.values().random(random)))?.let(::Timeout)
	}

	private fun parallel(place: Place): Step? {
		val first = call(place.copy(leaf = true, mayBeginTransaction = false), parallel = true) ?: return null
		val further = List(1 + random.nextInt(3)) {
			Call(++calls, caller, place.call, first.style, first.mode, first.keys, Propagation.NONE)
				.also { it.steps = listOf(Pause()) }
		}
		return Parallel(listOf(first) + further, awaited = place.call != null || place.code != Code.BLOCKING || random.nextBoolean())
	}

	private fun call(place: Place, parallel: Boolean = false): Call? {
		val style = styles.filter { place.mayCall(it, parallel) }.randomOrNull(random) ?: return null
		// A transaction of the thread rejects coroutines, unless it has their locks.
		val confined = place.inThreadTransaction && style.code == Code.COROUTINE
		val wanted = KEYS.filter { place.hasAccess(it, style) || (it > highest && !confined) }
		val first = wanted.minByOrNull { random.nextInt(2 + 3 * it) } ?: return null
		val mode = modesOf(first, place).random(random)
		// Parallel calls with several permits each could wait for each other.
		val second = wanted.filter { it != first && mode in modesOf(it, place) && !parallel && random.nextInt(6) == 0 }.take(1)
		val propagation = when {
			style.declaresTransactions && place.mayBeginTransaction && !confined -> Propagation.values().random(random)
			else -> Propagation.NONE
		}
		val call = Call(++calls, caller, place.call, style, mode, listOf(first) + second, propagation)
		holding(place) {
			highest = maxOf(highest, call.keys.maxOf { it })
			if (place.keeps(style) && propagation != Propagation.REQUIRES_NEW) {
				call.keys.forEach { place.transaction?.kept?.putIfAbsent(it, call.holderOf(it).mode) }
			}
			call.steps = steps(place.inside(call, confined).begin(propagation, known = true))
		}
		return call
	}

	/** A reader cannot become a writer, not even in a later call of its transaction. */
	private fun modesOf(key: Int, place: Place): List<Mode> = when {
		key in semaphores -> listOf(Mode.PERMITS, Mode.PERMITS, Mode.THROTTLED_PERMITS)
		place.transaction?.kept?.get(key) == Mode.SHARED -> listOf(Mode.SHARED)
		place.call?.chain.orEmpty().lastOrNull { key in it.keys }?.mode == Mode.SHARED -> listOf(Mode.SHARED)
		else -> listOf(Mode.EXCLUSIVE, Mode.EXCLUSIVE, Mode.EXCLUSIVE, Mode.EXCLUSIVE, Mode.THROTTLED, Mode.SHARED)
	}

	private fun <T> holding(place: Place, generate: () -> T): T {
		val before = highest
		return generate().also { if (!place.inTransaction) highest = before }
	}

	/**
	 * A transaction, with the modes of the keys that it keeps.
	 * @property known whether the library knows which call has begun it
	 * @property watched whether it begins in the Reactor context of a locked publisher, which no coroutine has copied
	 * @property suspends whether it has suspended another one
	 */
	private class Transaction(
		val ofThread: Boolean,
		val begunBy: Call?,
		val known: Boolean,
		val watched: Boolean,
		val suspends: Boolean,
		val kept: MutableMap<Int, Mode>,
	)

	/**
	 * A place in a program.
	 * @property shared the keys of enclosing calls that a call at this place shares
	 * @property transaction the transaction that the code at this place runs in
	 * @property inTransaction whether any enclosing code has a transaction
	 * @property inTimeout whether the innermost call itself may cancel the code at this place
	 */
	private data class Place(
		val code: Code,
		val call: Call? = null,
		val shared: Set<Int> = emptySet(),
		val transaction: Transaction? = null,
		val inTransaction: Boolean = false,
		val inThreadTransaction: Boolean = false,
		val mayBeginTransaction: Boolean = true,
		val inTimeout: Boolean = false,
		val leaf: Boolean = false,
		val depth: Int = 0,
	) {

		fun mayCall(style: Style, parallel: Boolean) = when {
			code == Code.REACTIVE && style.code == Code.BLOCKING -> false
			style == Style.WITH_LOCK && transaction?.ofThread == false -> false
			parallel && code == Code.BLOCKING -> style == Style.FUTURE
			else -> !parallel || style.code != Code.BLOCKING
		}

		/** After a cancellation, Spring completes two reactive transactions at once, and releases what both keep. */
		fun protectsCommit(holder: Call) =
			transaction == null || transaction.ofThread || !transaction.suspends || holder in transaction.begunBy?.chain.orEmpty()

		fun outlivesItsCaller() = !inTransaction && !inTimeout && call?.style in setOf(Style.MONO, Style.SUSPENDING, Style.WITH_LOCK)

		fun keeps(style: Style) = transaction?.ofThread == (style.code == Code.BLOCKING)

		fun hasAccess(key: Int, style: Style) = when {
			style == Style.WITH_LOCK && code == Code.BLOCKING -> false
			call?.chain.orEmpty().any { key in it.keys } -> key in shared
			else -> transaction != null && key in transaction.kept && (transaction.ofThread || keeps(style))
		}

		fun inside(callee: Call, confined: Boolean): Place {
			// Other threads do not hold the locks of a thread, and runBlocking is a separate caller.
			val continues = (code == Code.BLOCKING) == (callee.style.code == Code.BLOCKING) && callee.style != Style.FUTURE
			return copy(
				code = callee.style.code,
				call = callee,
				shared = (if (continues) shared else emptySet()) + callee.keys,
				transaction = transaction.takeIf { continues },
				inThreadTransaction = confined || (inThreadTransaction && continues),
				mayBeginTransaction = mayBeginTransaction && !confined,
				inTimeout = false,
				leaf = leaf || confined,
			)
		}

		fun begin(propagation: Propagation, known: Boolean): Place {
			if (propagation == Propagation.NONE || (propagation == Propagation.REQUIRED && transaction != null)) {
				return this
			}
			val ofThread = code == Code.BLOCKING
			val watched = code == Code.REACTIVE && call != null && (transaction == null || (transaction.watched && transaction.begunBy == call))
			val begun = Transaction(ofThread, call, known && !ofThread, watched, transaction != null, transaction?.kept.orEmpty().toMutableMap())
			return copy(transaction = begun, inTransaction = true, inThreadTransaction = ofThread)
		}
	}

	companion object {
		val KEYS = 0..2

		private val FAULTS = listOf(Fault.NONE, Fault.CANCELLATION, Fault.CANCELLATION, Fault.LOSS)

		private const val KINDS = 14

		/** For each caller. */
		private const val MAX_CALLS = 4
	}
}
