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

import org.springframework.transaction.NoTransactionException
import org.springframework.transaction.TransactionDefinition
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager
import org.springframework.transaction.reactive.GenericReactiveTransaction
import org.springframework.transaction.reactive.TransactionSynchronization
import org.springframework.transaction.support.AbstractPlatformTransactionManager
import org.springframework.transaction.support.DefaultTransactionStatus
import org.springframework.transaction.support.ResourceHolderSupport
import org.springframework.transaction.support.TransactionSynchronizationManager
import reactor.core.publisher.Mono
import reactor.core.scheduler.Schedulers
import java.util.concurrent.CopyOnWriteArrayList
import org.springframework.transaction.reactive.TransactionSynchronizationManager as ReactiveResources

/** An update that becomes visible when it is stored. */
internal class Update(val label: String, val gates: Gates, val store: (ofThread: Boolean) -> Unit)

/**
 * Spring's two kinds of transaction managers on a database whose commits and rollbacks take as long as the schedule says.
 */
internal class Database {

	val threadManager = ThreadManager()

	val reactiveManager = ReactiveManager()

	/** Writes in the transaction of the thread, if there is one. */
	fun write(update: Update) {
		(TransactionSynchronizationManager.getResource(this) as Connection?)?.updates?.add(update) ?: update.store(false)
	}

	/** Writes in the transaction of the subscription, if there is one. */
	fun write(update: Update, slow: Boolean): Mono<Unit> = ReactiveResources.forCurrentTransaction()
		.onErrorResume(NoTransactionException::class.java) { Mono.empty() }
		.filter { it.hasResource(this) }
		.map { resources ->
			(resources.getResource(this) as Connection).updates += update
			if (slow && resources.isSynchronizationActive) {
				resources.registerSynchronization(object : TransactionSynchronization {
					override fun beforeCommit(readOnly: Boolean) = update.gates.mono("before commit ${update.label}").then()
				})
			}
		}
		.switchIfEmpty(Mono.fromCallable { update.store(false) })

	/** Sends a statement outside a transaction, which takes effect even if its subscriber has canceled. */
	fun send(update: Update): Mono<Unit> = Mono.fromFuture(update.gates.add("autocommit ${update.label}").thenApply { update.store(false) }, true)

	private class Connection : ResourceHolderSupport() {
		val updates = CopyOnWriteArrayList<Update>()

		init {
			isSynchronizedWithTransaction = true
		}

		fun roundTrip(command: String): Mono<Void> =
			updates.firstOrNull()?.let { it.gates.mono("$command ${it.label}").then() } ?: Mono.empty()
	}

	private class Handle(var connection: Connection?)

	inner class ThreadManager : AbstractPlatformTransactionManager() {

		override fun doGetTransaction(): Any = Handle(TransactionSynchronizationManager.getResource(this@Database) as Connection?)

		override fun isExistingTransaction(transaction: Any) = (transaction as Handle).connection != null

		override fun doBegin(transaction: Any, definition: TransactionDefinition) =
			doResume(transaction, Connection().also { (transaction as Handle).connection = it })

		override fun doSuspend(transaction: Any): Any = TransactionSynchronizationManager.unbindResource(this@Database)

		override fun doResume(transaction: Any?, suspended: Any) =
			TransactionSynchronizationManager.bindResource(this@Database, suspended)

		override fun doCommit(status: DefaultTransactionStatus) {
			val connection = (status.transaction as Handle).connection!!
			connection.roundTrip("commit").block()
			connection.updates.forEach { it.store(true) }
		}

		override fun doRollback(status: DefaultTransactionStatus) = Unit

		override fun doSetRollbackOnly(status: DefaultTransactionStatus) = Unit

		override fun doCleanupAfterCompletion(transaction: Any) {
			doSuspend(transaction)
		}
	}

	inner class ReactiveManager : AbstractReactiveTransactionManager() {

		private val network = Schedulers.fromExecutor(Application.THREADS)

		override fun doGetTransaction(resources: ReactiveResources): Any = Handle(resources.getResource(this@Database) as Connection?)

		override fun isExistingTransaction(transaction: Any) = (transaction as Handle).connection != null

		override fun doBegin(resources: ReactiveResources, transaction: Any, definition: TransactionDefinition) =
			doResume(resources, transaction, Connection().also { (transaction as Handle).connection = it }).publishOn(network)

		override fun doSuspend(resources: ReactiveResources, transaction: Any): Mono<Any> =
			Mono.fromCallable { resources.unbindResource(this@Database) }

		override fun doResume(resources: ReactiveResources, transaction: Any?, suspended: Any): Mono<Void> =
			Mono.fromRunnable { resources.bindResource(this@Database, suspended) }

		override fun doCommit(resources: ReactiveResources, status: GenericReactiveTransaction): Mono<Void> {
			val connection = (status.transaction as Handle).connection!!
			// Older versions of Reactor do not declare that the value can be null.
			return connection.roundTrip("commit").doOnSuccess { _: Void? -> connection.updates.forEach { it.store(false) } }
		}

		override fun doRollback(resources: ReactiveResources, status: GenericReactiveTransaction) =
			(status.transaction as Handle).connection!!.roundTrip("rollback")

		override fun doSetRollbackOnly(resources: ReactiveResources, status: GenericReactiveTransaction): Mono<Void> = Mono.empty()

		override fun doCleanupAfterCompletion(resources: ReactiveResources, transaction: Any): Mono<Void> = Mono.fromRunnable {
			resources.unbindResourceIfPossible(this@Database)
			(transaction as Handle).connection!!.clear()
		}
	}
}
