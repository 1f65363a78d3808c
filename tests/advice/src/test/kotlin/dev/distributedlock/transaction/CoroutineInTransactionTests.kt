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
package dev.distributedlock.transaction

import dev.distributedlock.annotation.DistributedLock
import kotlinx.coroutines.yield
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flowOf
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatExceptionOfType
import org.junit.jupiter.api.Test
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.transaction.IllegalTransactionStateException
import org.springframework.transaction.annotation.Propagation
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.reactive.TransactionalOperator
import org.springframework.transaction.reactive.executeAndAwait
import org.springframework.transaction.support.TransactionTemplate

/**
 * Locked functions that `runBlocking` calls in the transaction of its thread, on a real database.
 */
internal class CoroutineInTransactionTests {

	@Test
	fun lockThatWouldBeReleasedBeforeTheCommitIsRejected() = with { payments, transaction ->
		transaction.executeWithoutResult {
			assertThatExceptionOfType(IllegalTransactionStateException::class.java)
				.isThrownBy { runBlocking { payments.pay("a") } }
				.withMessageContaining("no lock was taken")
			assertThatExceptionOfType(IllegalTransactionStateException::class.java)
				.isThrownBy { runBlocking { payments.lines("a").toList() } }
		}
		assertThat(payments.payers()).isEmpty()
	}

	@Test
	fun functionThatRunsOutsideTheTransactionIsAccepted() = with { payments, transaction ->
		transaction.executeWithoutResult { runBlocking(Dispatchers.IO) { payments.pay("a") } }
		assertThat(payments.payers()).containsExactly("a")
	}

	/** It may be another request that this thread has resumed, so it is not rejected. */
	@Test
	fun unconfinedFunctionWritesOutsideTheTransaction() = with { payments, transaction ->
		transaction.executeWithoutResult { status ->
			repeat(100) { runBlocking(Dispatchers.Unconfined) { payments.pay("a") } }
			status.setRollbackOnly()
		}
		assertThat(payments.payers()).hasSize(100)
	}

	/** Nothing is written that the next holder could miss. */
	@Test
	fun readOnlyTransactionIsAccepted() = with { payments, transaction ->
		transaction.isReadOnly = true
		transaction.executeWithoutResult {
			assertThat(runBlocking { payments.lines("a").toList() }).containsExactly("a")
		}
	}

	@Test
	fun lockThatTheTransactionKeepsIsAccepted() = with { payments, transaction ->
		transaction.executeWithoutResult {
			payments.prepare("a")
			runBlocking { payments.pay("a") }
		}
		assertThat(payments.payers()).containsExactly("a")
	}

	@Test
	fun functionWithItsOwnReactiveTransactionReleasesAfterItsCommit() {
		ReactiveDatabase.context().withBean(OwnPayments::class.java).run { context ->
			val payments = context.getBean(OwnPayments::class.java)
			val database = context.getBean(ReactiveDatabase::class.java)
			runBlocking {
				context.getBean(TransactionalOperator::class.java).executeAndAwait {
					payments.own("own")
					payments.lines("lines").toList()
					payments.joining("joining")
					assertThat(listOf("own", "lines", "joining").filter { database.locked("payments", it) })
						.containsExactly("joining")
				}
			}
			assertThat(database.held()).isZero()
		}
	}

	private fun with(test: (SuspendingPayments, TransactionTemplate) -> Unit) {
		Database.context()
			.withBean(SuspendingPayments::class.java)
			.run { context ->
				context.startupFailure?.let { throw AssertionError("Context did not start", it) }
				test(context.getBean(SuspendingPayments::class.java), context.getBean(TransactionTemplate::class.java))
			}
	}

}

open class SuspendingPayments(private val jdbc: JdbcTemplate) {

	@DistributedLock(name = "payments", key = "#id")
	open suspend fun pay(id: String) {
		this.jdbc.update("insert into payment values (?)", id)
	}

	@DistributedLock(name = "payments", key = "#id")
	open fun lines(id: String): Flow<String> = flowOf(id)

	@DistributedLock(name = "payments", key = "#id")
	open fun prepare(id: String) {
	}

	open fun payers(): List<String?> = this.jdbc.queryForList("select payer from payment", String::class.java)

}

open class OwnPayments {

	@Transactional(propagation = Propagation.REQUIRES_NEW)
	@DistributedLock(name = "payments", key = "#id")
	open suspend fun own(id: String) = yield()

	@Transactional(propagation = Propagation.REQUIRES_NEW)
	@DistributedLock(name = "payments", key = "#id")
	open fun lines(id: String): Flow<String> = flowOf(id)

	@Transactional
	@DistributedLock(name = "payments", key = "#id")
	open suspend fun joining(id: String) = yield()

}
