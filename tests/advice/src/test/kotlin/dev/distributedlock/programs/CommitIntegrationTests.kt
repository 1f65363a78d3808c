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

import dev.distributedlock.LockKey
import dev.distributedlock.Ticker
import dev.distributedlock.testsupport.DatabaseServer
import io.r2dbc.spi.ConnectionFactories
import io.r2dbc.spi.ConnectionFactoryOptions
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.flow.collect
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.reactor.awaitSingleOrNull
import kotlinx.coroutines.reactor.mono
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.awaitility.Awaitility.await
import org.junit.jupiter.api.Test
import org.springframework.jdbc.core.JdbcTemplate
import org.springframework.jdbc.datasource.DriverManagerDataSource
import org.springframework.jdbc.support.JdbcTransactionManager
import org.springframework.r2dbc.connection.R2dbcTransactionManager
import org.springframework.r2dbc.core.DatabaseClient
import org.springframework.transaction.reactive.TransactionContext
import org.springframework.transaction.reactive.TransactionContextManager
import org.springframework.transaction.reactive.TransactionalOperator
import org.springframework.transaction.support.TransactionTemplate
import reactor.core.publisher.Flux
import reactor.core.publisher.Mono
import java.lang.ref.Reference
import java.time.Duration
import java.util.concurrent.CompletableFuture
import java.util.concurrent.atomic.AtomicInteger

/** Cancels callers during their commits on PostgreSQL, through JDBC and R2DBC, while another caller deposits as well. */
internal class CommitIntegrationTests {

	private val server = DatabaseServer.POSTGRESQL.also { it.assumePresent() }

	private val password = server.url().substringAfter("password=", "").substringBefore('&')

	private val dataSource = DriverManagerDataSource(server.url(), server.user(), password)

	private val jdbc = JdbcTemplate(dataSource)

	private val connections = ConnectionFactories.get(
		ConnectionFactoryOptions.parse(server.url().substringBefore('?').replace("jdbc:", "r2dbc:")).mutate()
			.option(ConnectionFactoryOptions.USER, server.user())
			.option(ConnectionFactoryOptions.PASSWORD, password)
			.build()
	)

	private val r2dbc = DatabaseClient.create(connections)

	private val accounts = AtomicInteger()

	@Test
	fun noDepositIsLostIfItsCallerIsCanceledDuringTheCommit() = withDatabase { application ->
		val plain = application.locked(Mode.EXCLUSIVE, Propagation.NONE)
		val joining = application.locked(Mode.EXCLUSIVE, Propagation.REQUIRED)
		val suspending = application.locked(Mode.EXCLUSIVE, Propagation.REQUIRES_NEW)
		val callee = application.unlocked(Propagation.REQUIRED)
		val transaction = TransactionalOperator.create(application.reactiveManager)
		val calls = mutableMapOf<String, (List<String>) -> Mono<*>>(
			"Mono" to { key -> joining.mono(key, deposit(key)) },
			"Flux" to { key -> joining.flux(key, deposit(key).thenReturn(true).flux()).then() },
			"Flux with a callee on another thread" to { key ->
				plain.flux(key, Flux.interval(Duration.ofMillis(1)).take(1).concatMap { callee.mono(key, deposit(key)) }.map { true }).then()
			},
			"Mono in a transaction" to { key -> transaction.transactional(plain.mono(key, deposit(key))) },
			"Mono with its own transaction in another" to { key -> transaction.transactional(suspending.mono(key, deposit(key))) },
			"suspending function" to { key -> mono { joining.suspending(key) { deposit(key).awaitSingleOrNull() } } },
			"suspending callee" to { key -> mono { plain.suspending(key) { callee.suspending(key) { deposit(key).awaitSingleOrNull() } } } },
			"Flow" to { key -> mono { joining.flow(key, flow { deposit(key).awaitSingleOrNull() }).collect() } },
			"JDBC callee" to { key -> mono { plain.suspending(key) { blockingCallee(application, key) } } },
		)
		if (HAS_WITH_LOCK) {
			fun locked(key: List<String>, body: suspend () -> Unit) =
				mono { application.registry.withAll(listOf(application.request(key.single(), Mode.EXCLUSIVE)), body) }
			calls["withLock"] = { key -> locked(key) { callee.suspending(key) { deposit(key).awaitSingleOrNull() } } }
			calls["withLock and JDBC"] = { key -> locked(key) { blockingCallee(application, key) } }
		}
		calls.forEach { (name, call) -> cancelDuringTheCommit(application, name, call = call) }
	}

	@Test
	fun noDepositIsLostIfItsOwnCallTimesOutDuringTheCommit() = withDatabase { application ->
		val callee = application.unlocked(Propagation.REQUIRED)
		val timeout = CompletableFuture<Unit>()
		cancelDuringTheCommit(application, "timeout", stop = { timeout.complete(Unit) }) { key ->
			val work = Mono.delay(Duration.ofMillis(1)).then(callee.mono(key, deposit(key)))
			application.locked(Mode.EXCLUSIVE, Propagation.NONE).mono(key, work.timeout(Mono.fromFuture(timeout)))
		}
	}

	@Test
	fun lockIsReleasedIfItsTransactionIsCanceledWhileAnotherOneCommits() = withDatabase { application ->
		val plain = application.locked(Mode.EXCLUSIVE, Propagation.NONE)
		val callee = application.unlocked(Propagation.REQUIRES_NEW)
		val calls = mapOf<String, (List<String>) -> Mono<*>>(
			"Mono" to { key -> plain.mono(key, callee.mono(key, deposit(key))) },
			"suspending" to { key -> mono { plain.suspending(key) { callee.suspending(key) { deposit(key).awaitSingleOrNull() } } } },
		)
		calls.forEach { (name, call) ->
			// Stays reachable, so that the garbage collector does not end the transaction.
			val context = CompletableFuture<TransactionContext>()
			cancelDuringTheCommit(application, name, canceled = { context.join().resources.isEmpty() }) { key ->
				TransactionalOperator.create(application.reactiveManager)
					.transactional(TransactionContextManager.currentContext().doOnNext(context::complete).then(call(key)))
			}
			Reference.reachabilityFence(context)
		}
	}

	@Test
	fun futuresOfOneTransactionDepositOneAfterAnother() = withDatabase { application ->
		val key = newAccount()
		val bean = application.locked(Mode.EXCLUSIVE, Propagation.NONE)
		val futures = ArrayList<CompletableFuture<Unit>>()
		TransactionTemplate(application.threadManager).executeWithoutResult {
			repeat(10) { futures += bean.future(key) { CompletableFuture.supplyAsync({ depositBlocking(key) }, Application.THREADS) } }
		}
		futures.forEach { it.soon() }
		assertThat(balance(key)).isEqualTo(10)
	}

	private fun cancelDuringTheCommit(
		application: Application,
		name: String,
		stop: (() -> Unit)? = null,
		canceled: () -> Boolean = { true },
		call: (List<String>) -> Mono<*>,
	) {
		val key = newAccount()
		val second = dataSource.connection.use { gate ->
			gate.createStatement().use { it.execute("select pg_advisory_lock($GATE)") }
			val first = call(key).toFuture()
			eventually().until { waiting("advisory") }
			if (stop != null) stop() else first.cancel(false)
			eventually().until(canceled)
			CompletableFuture.runAsync({
				application.locked(Mode.EXCLUSIVE, Propagation.NONE).method(key) { depositBlocking(key) }
			}, Application.THREADS).also {
				// Without the lock, it reads the old balance and waits for the row.
				eventually().during(Duration.ofMillis(150)).until { application.monitor.waiting().isNotEmpty() || waiting("transactionid") }
			}
		}
		second.soon()
		assertThat(balance(key)).describedAs(name).isEqualTo(2)
		eventually().until { application.monitor.findHolder(LockKey.of(LOCK_NAME, key.single())).isEmpty }
	}

	/** The first call also starts the driver, which takes seconds on a busy machine. */
	private fun eventually() = await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(10))

	private fun waiting(event: String) =
		jdbc.queryForList("select 1 from pg_stat_activity where wait_event = ? and query !~ 'pg_stat'", event).isNotEmpty()

	private suspend fun blockingCallee(application: Application, key: List<String>) = application.unlocked(Propagation.NONE).suspending(key) {
		withContext(Dispatchers.IO) { application.unlocked(Propagation.REQUIRED).method(key) { depositBlocking(key) } }
	}

	private fun deposit(key: List<String>): Mono<Unit> = r2dbc.sql("select cents from commit_account where id = ${key.single()}")
		.map { row -> row.get(0) as Int }
		.one()
		.flatMap { cents -> r2dbc.sql("update commit_account set cents = ${cents + 1} where id = ${key.single()}").then() }
		.thenReturn(Unit)

	private fun depositBlocking(key: List<String>) {
		jdbc.update("update commit_account set cents = ${balance(key) + 1} where id = ${key.single()}")
	}

	private fun balance(key: List<String>): Int =
		jdbc.queryForObject("select cents from commit_account where id = ${key.single()}", Int::class.java)!!

	private fun newAccount() = listOf("${accounts.incrementAndGet()}").also { jdbc.update("insert into commit_account values (${it.single()}, 0)") }

	/** A commit waits in the database for as long as the test holds an advisory lock. */
	private fun withDatabase(test: (Application) -> Unit) {
		jdbc.execute(
			"""
			drop table if exists commit_account;
			create table commit_account (id int primary key, cents int not null);
			create or replace function commit_gate() returns trigger language plpgsql
				as 'begin perform pg_advisory_xact_lock_shared($GATE); return null; end';
			create constraint trigger commit_gate after update on commit_account initially deferred
				for each row execute function commit_gate()
			"""
		)
		Application.run(Ticker.system(), "30s", JdbcTransactionManager(dataSource), R2dbcTransactionManager(connections), test)
	}

	private companion object {
		const val GATE = 113
	}
}
