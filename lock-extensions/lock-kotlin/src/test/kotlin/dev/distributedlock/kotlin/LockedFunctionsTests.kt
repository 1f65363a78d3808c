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
import dev.distributedlock.LockMonitor
import dev.distributedlock.LockRegistry
import dev.distributedlock.LockRequest
import dev.distributedlock.annotation.DistributedLock
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.delay
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.springframework.beans.factory.FactoryBean
import org.springframework.boot.autoconfigure.AutoConfigurations
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration
import org.springframework.boot.test.context.runner.ApplicationContextRunner
import java.lang.reflect.Proxy
import java.time.Duration

/** Programmatic and annotated locks, in one coroutine. */
internal class LockedFunctionsTests {

	open class Payments(private val locks: LockRegistry) {

		@DistributedLock(name = "orders", key = "#id", waitTime = "0")
		open suspend fun suspending(id: String): Long {
			delay(1)
			return LockContext.current().token()
		}

		@DistributedLock(name = "orders", key = "#id", waitTime = "0")
		open fun blocking(id: String): Long = LockContext.current().token()

		@DistributedLock(name = "orders", key = "#id")
		open suspend fun byHand(id: String): Boolean {
			val own = LockContext.current().token()
			delay(1)
			return locks.withLock(LockRequest.of("orders", id).waitTime(Duration.ZERO)) { it.token() == own }
		}

	}

	interface AnyClient<T> {

		fun call(id: T): Int

	}

	interface Client : AnyClient<Long> {

		@DistributedLock(name = "client", key = "#id")
		override fun call(id: Long): Int

	}

	interface Handler<T> {

		@DistributedLock(name = "handler", key = "#id")
		fun handle(id: T): Int

	}

	open class NumberHandler : Handler<Long> {

		override fun handle(id: Long): Int = LockContext.leases().size

	}

	/** Creates a client as Spring Data creates repositories: without a class that implements it. */
	class ClientFactory : FactoryBean<Client> {

		override fun getObject(): Client =
			Proxy.newProxyInstance(javaClass.classLoader, arrayOf(Client::class.java)) { proxy, method, args ->
				when (method.name) {
					"call" -> LockContext.leases().size
					"hashCode" -> 1
					"equals" -> proxy === args[0]
					else -> null
				}
			} as Client

		override fun getObjectType(): Class<*> = Client::class.java

	}

	/** The compiler generates no bridge in an interface. */
	@Test
	fun functionOfAnInterfaceIsLockedForCallersOfItsGenericInterface() {
		runner().withBean(ClientFactory::class.java).run { context ->
			val client: AnyClient<Long> = context.getBean(Client::class.java)
			assertThat(client.call(7)).isEqualTo(1)
		}
	}

	/** The compiler makes the parameter a primitive one. */
	@Test
	fun functionHasTheLockOfTheGenericFunctionThatItOverrides() {
		runner().withBean(NumberHandler::class.java).run { context ->
			val handler = context.getBean(NumberHandler::class.java)
			val generic: Handler<Long> = handler
			assertThat(handler.handle(7)).isEqualTo(1)
			assertThat(generic.handle(7)).isEqualTo(1)
		}
	}

	@Test
	fun lockedFunctionsAreReentrantInAManualLock() = with { payments, locks ->
		locks.withLock(LockRequest.of("orders", "1")) { lease ->
			assertThat(payments.suspending("1")).isEqualTo(lease.token())
			withContext(Dispatchers.IO) { assertThat(payments.blocking("1")).isEqualTo(lease.token()) }
			assertThat(LockContext.leases()).containsExactly(lease)
		}
	}

	@Test
	fun manualLockIsReentrantInALockedFunction() = with { payments, _ -> assertThat(payments.byHand("1")).isTrue() }

	private fun with(test: suspend (Payments, LockRegistry) -> Unit) {
		runner().withBean(Payments::class.java)
			.run { context ->
				context.startupFailure?.let { throw AssertionError("Context did not start", it) }
				runBlocking { test(context.getBean(Payments::class.java), context.getBean(LockRegistry::class.java)) }
				assertThat(context.getBean(LockMonitor::class.java).held()).isEmpty()
				assertThat(LockContext.leases()).isEmpty()
			}
	}

	private fun runner() = ApplicationContextRunner().withPropertyValues("distributed-lock.store=in-memory")
		.withConfiguration(
			AutoConfigurations.of(
				InMemoryLockStoreAutoConfiguration::class.java, DistributedLockAutoConfiguration::class.java,
				DistributedLockAopAutoConfiguration::class.java, AopAutoConfiguration::class.java
			)
		)

}
