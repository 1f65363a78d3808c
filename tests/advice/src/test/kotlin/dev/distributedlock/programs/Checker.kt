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

import dev.distributedlock.LockBusyException
import dev.distributedlock.LockContext
import dev.distributedlock.LockDeadlockException
import dev.distributedlock.LockKey
import dev.distributedlock.LockLease
import dev.distributedlock.LockLostException
import dev.distributedlock.Ticker
import org.springframework.transaction.IllegalTransactionStateException
import org.springframework.transaction.reactive.TransactionSynchronizationManager
import java.util.concurrent.CancellationException
import java.util.concurrent.CompletionException

/** The promises that a program can find broken. */
internal enum class Broken {
	TOO_MANY_HOLDERS, MINIMUM_HOLD_TIME, LOST_UPDATE, CURRENT_LEASE, FOREIGN_LEASE, CLOSED_LEASE, ELEMENT_AFTER_LOSS,
	UNREPORTED_LOSS, COMMIT_AFTER_LOSS, UNEXPECTED_EXCEPTION, NOT_RUN, STUCK, STILL_LOCKED
}

/** Judges one run of a program by what its code can see. Thread-safe. */
internal class Checker(private val prefix: String, private val time: Ticker) {

	val violations = LinkedHashMap<Broken, String>()

	private val requestedAt = HashMap<Call, Long>()

	private val leases = HashMap<Call, List<LockLease>>()

	/** One element for each piece of work in progress. */
	private val working = ArrayList<Call>()

	/** The holders whose key was taken away, and which therefore exclude nobody. */
	private val excused = HashSet<Pair<Call, Int>>()

	private val revoking = HashSet<Int>()

	private var anyLoss = false

	private var anyCancellation = false

	private val endedAfterLoss = HashSet<Call>()

	/** The caller of each stored update, by key. */
	private val stored = Generator.KEYS.associateWith { ArrayList<Int>() }

	fun name(key: Int) = "$prefix-$key"

	fun lockKey(key: Int): LockKey = LockKey.of(LOCK_NAME, name(key))

	@Synchronized
	fun report(broken: Broken, what: String) {
		violations.putIfAbsent(broken, what)
	}

	@Synchronized
	fun request(call: Call) {
		requestedAt[call] = time.nanos()
		revoking.forEach { excused += call to it }
	}

	/** Called before a call's first line, with the leases that it sees. */
	@Synchronized
	fun enter(call: Call, visible: List<LockLease>) {
		val own = call.keys.mapNotNull { key -> visible.firstOrNull { it.key() == lockKey(key) } }
		if (own.size < call.keys.size) {
			report(Broken.CURRENT_LEASE, "${call.label} sees only $visible")
		}
		call.keys.filter { call.holderOf(it) == call }.forEach { checkMinimumHoldTime(call, it) }
		leases[call] = own
		beginWork(call)
	}

	private fun checkMinimumHoldTime(call: Call, key: Int) {
		val holding = leases.keys
			.filter { key in it.keys && requestedAt.getValue(it) + it.mode.holdSeconds * ManualTime.SECOND > time.nanos() }
			.map { it.holderOf(key) }
		if (tooMany((holding + call).toSet(), key)) {
			report(Broken.MINIMUM_HOLD_TIME, "${call.label} follows ${holding.map { it.label }}")
		}
	}

	/** Work also counts for the enclosing calls, even if they have ended. */
	@Synchronized
	fun beginWork(call: Call?) {
		working += call ?: return
		for (key in Generator.KEYS) {
			val holders = working.filter { work -> work.chain.any { key in it.keys } }.map { it.holderOf(key) }.toSet()
			if (tooMany(holders, key)) {
				report(Broken.TOO_MANY_HOLDERS, "key $key: ${holders.map { it.label }}")
			}
		}
	}

	private fun tooMany(holders: Set<Call>, key: Int): Boolean {
		val counted = holders.filter { (it to key) !in excused }
		return counted.any { counted.size > it.mode.holders }
	}

	@Synchronized
	fun endWork(call: Call?) {
		working -= call ?: return
	}

	@Synchronized
	fun leave(call: Call) {
		endWork(call)
		if (hasLost(call)) {
			endedAfterLoss += call
		}
	}

	@Synchronized
	fun hasLost(call: Call) = leases.getValue(call).any { !it.isValid }

	/** Checks the `LockContext` between two steps. */
	@Synchronized
	fun observe(caller: Int, call: Call?) {
		val foreign = leases.filter { (other, own) -> other.caller != caller && LockContext.leases().any(own::contains) }
		if (foreign.isNotEmpty()) {
			report(Broken.FOREIGN_LEASE, "caller $caller sees the leases of ${foreign.keys.map { it.label }}")
		}
		if (call != null) {
			if (LockContext.find().orElse(null) !in leases.getValue(call)) {
				report(Broken.CURRENT_LEASE, "${call.label} has ${LockContext.leases()}")
			}
			if (leases.getValue(call).any { runCatching { it.ensureValid() }.exceptionOrNull() is IllegalStateException }) {
				report(Broken.CLOSED_LEASE, call.label)
			}
		}
	}

	/** Receives an element, which says whether its stream had lost a lock. */
	fun element(call: Call, afterLoss: Boolean) {
		if (afterLoss) {
			report(Broken.ELEMENT_AFTER_LOSS, call.label)
		}
	}

	@Synchronized
	fun returned(call: Call) {
		when (call) {
			!in leases -> report(Broken.NOT_RUN, call.label)
			in endedAfterLoss -> report(Broken.UNREPORTED_LOSS, call.label)
			else -> Unit
		}
	}

	@Synchronized
	fun failed(what: String, thrown: Throwable) {
		val failure = generateSequence(thrown) { it.cause }.first { it !is CompletionException }
		// The transaction of a thread rejects a coroutine whose lock it no longer has. A call that acquires a lost key again
		// may do so out of order.
		val ofLoss = failure is LockLostException || failure is LockBusyException ||
			(failure is LockDeadlockException && "waits for the next one" in failure.message.orEmpty())
		// Spring fails if a stream is canceled while its transaction is suspended. A loss cancels a stream, too.
		val ofCancellation = failure is IllegalTransactionStateException ||
			failure.stackTrace.firstOrNull()?.className == TransactionSynchronizationManager::class.java.name
		if (failure !is CancellationException && !(anyLoss && ofLoss) && !(anyCancellation && ofCancellation)) {
			report(Broken.UNEXPECTED_EXCEPTION, "$what: ${thrown.stackTraceToString().take(3_000)}")
		}
	}

	/** Reads a balance, and returns what stores the new one. */
	@Synchronized
	fun read(call: Call, deposit: Deposit, gates: Gates): () -> Update {
		val version = stored.getValue(deposit.key).size
		return {
			val afterLoss = hasLost(call)
			Update("of ${call.caller} ${call.label}", gates) { ofThread ->
				if (!deposit.sent || !mayHaveBeenCanceled(call)) {
					store(call, deposit.key, version, afterLoss && (ofThread || deposit.checked))
				}
			}
		}
	}

	/** A coroutine is canceled just under five seconds after its caller has left. */
	@Synchronized
	private fun mayHaveBeenCanceled(call: Call) = time.nanos() - requestedAt.getValue(call) > 4 * ManualTime.SECOND

	@Synchronized
	private fun store(call: Call, key: Int, version: Int, mustRollBack: Boolean) {
		val updates = stored.getValue(key)
		if (updates.drop(version).any { it != call.caller } && excused.none { it.second == key }) {
			report(Broken.LOST_UPDATE, "key $key: ${call.label} overwrites the update of another caller")
		}
		if (mustRollBack) {
			report(Broken.COMMIT_AFTER_LOSS, call.label)
		}
		updates += call.caller
	}

	@Synchronized
	fun cancel() {
		anyCancellation = true
	}

	/** Takes a lock away from the calls that may have it by now. */
	fun revoke(key: Int, revoke: () -> Unit) {
		synchronized(this) {
			anyLoss = true
			anyCancellation = true
			revoking += key
			requestedAt.keys.forEach { excused += it to key }
		}
		revoke()
		synchronized(this) { revoking -= key }
	}
}
