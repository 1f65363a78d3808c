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

import dev.distributedlock.LockKey
import dev.distributedlock.LockRegistry
import dev.distributedlock.annotation.DistributedLock
import dev.distributedlock.testsupport.RecordingLockRegistry
import kotlinx.coroutines.runBlocking
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test

/**
 * Keys and names in Kotlin, where the compiler renames members and changes the types of values.
 */
internal class KotlinKeyTests {

	@Test
	fun valueClassHasTheSameKeyBoxedAndUnboxed() = with<Values> { bean, locks ->
		bean.text(OrderId("7"))
		bean.textOrNull(OrderId("7"))
		bean.texts(listOf(OrderId("7")))
		bean.any(OrderId("7"))
		runBlocking { bean.suspended(OrderId("7")) }
		bean.number(UserId(7))
		bean.numberOrNull(UserId(7))
		bean.numbers(setOf(UserId(7)))
		bean.any(UserId(7))
		bean.template(UserId(7))
		bean.joined(listOf(UserId(7)))
		bean.unsigned(7u)
		bean.unsignedList(listOf(7u))
		assertThat(locks.keys()).containsOnly(LockKey.of("values", "7")).hasSize(13)
		bean.unsigned(UInt.MAX_VALUE)
		bean.unsignedList(listOf(UInt.MAX_VALUE))
		assertThat(locks.keys().takeLast(2).toSet()).hasSize(1)
	}

	@Test
	fun overloadsForJavaAreLockedByTheFunctionThatTheyCall() = with<Overloads> { bean, locks ->
		bean.pay("1")
		bean.pay("2", "us")
		Overloads::class.java.getMethod("pay", String::class.java).invoke(bean, "3")
		Overloads::class.java.getMethod("unnamed", String::class.java).invoke(bean, "4")
		assertThat(locks.keys()).containsExactly(LockKey.of("orders", "eu-1"), LockKey.of("orders", "us-2"),
			LockKey.of("orders", "eu-3"), LockKey.of(Overloads::class.java.name + ".unnamed"))
	}

	/** The compiler makes its parameter a primitive one. */
	@Test
	fun functionOfAGenericSuperclassIsLockedForNumbers() = with<NumberedPayments> { bean, locks ->
		bean.pay(7)
		assertThat(locks.keys()).containsExactly(LockKey.of("payments", 7))
	}

	@Test
	fun finalFunctionThatDoesMoreThanAnOverloadIsRejected() {
		refuses(OwnOverload::class.java, "OwnOverload.pay(String)", "is final")
	}

	@Test
	fun unnamedLocksUseTheSourceName() = with<Unnamed> { bean, locks ->
		bean.pay("1")
		bean.typed(OrderId("1"))
		bean.same(OrderId("1"))
		bean.same(CustomerId("1"))
		bean.key("1")
		val type = Unnamed::class.java.name
		assertThat(locks.keys().subList(0, 2)).containsExactly(LockKey.of("$type.pay"), LockKey.of("$type.typed"))
		assertThat(locks.keys().subList(2, 4).toSet()).hasSize(2)
		assertThat(locks.last().key()).isEqualTo(LockKey.of("key"))
		assertThat(locks.requests()[0].name()).isEqualTo("Unnamed.pay")
	}

	private inline fun <reified T : Any> with(crossinline test: (T, RecordingLockRegistry) -> Unit) {
		LockedBeans.context().withBean(T::class.java).run { context ->
			context.startupFailure?.let { throw AssertionError("Context did not start", it) }
			test(context.getBean(T::class.java), context.getBean(LockRegistry::class.java) as RecordingLockRegistry)
		}
	}

	private fun refuses(type: Class<*>, vararg parts: String) {
		LockedBeans.context().withBean(type).run { context ->
			assertThat(context.startupFailure)
				.isInstanceOf(InvalidLockDeclarationException::class.java)
				.message()
				.contains(*parts)
		}
	}

	@JvmInline
	value class OrderId(val value: String)

	@JvmInline
	value class CustomerId(val value: String)

	@JvmInline
	value class UserId(val value: Long)

	/** The compiler keeps it on a synthetic method that has nearly the name of the getter. */
	@Target(AnnotationTarget.PROPERTY)
	annotation class Documented

	data class Order(
		@property:Documented val id: OrderId,
		val user: UserId? = null,
		internal val hidden: String = "secret"
	)

	open class Values {

		@DistributedLock(name = "values", key = "#id")
		open fun text(id: OrderId) = Unit

		@DistributedLock(name = "values", key = "#id")
		open fun textOrNull(id: OrderId?) = Unit

		@DistributedLock(name = "values", key = "#ids")
		open fun texts(ids: List<OrderId>) = Unit

		@DistributedLock(name = "values", key = "#id")
		open fun number(id: UserId) = Unit

		@DistributedLock(name = "values", key = "#id")
		open fun numberOrNull(id: UserId?) = Unit

		@DistributedLock(name = "values", key = "#ids")
		open fun numbers(ids: Set<UserId>) = Unit

		@DistributedLock(name = "values", key = "#id")
		open fun any(id: Any) = Unit

		@DistributedLock(name = "values", key = "#{#id}")
		open fun template(id: UserId?) = Unit

		@DistributedLock(name = "values", key = "#id")
		open suspend fun suspended(id: OrderId) = Unit

		@DistributedLock(name = "values", key = "#ids.!['' + #this]")
		open fun joined(ids: List<UserId>) = Unit

		@DistributedLock(name = "values", key = "#n")
		open fun unsigned(n: UInt) = Unit

		@DistributedLock(name = "values", key = "#ns")
		open fun unsignedList(ns: List<UInt>) = Unit

	}

	open class Overloads {

		@JvmOverloads
		@DistributedLock(name = "orders", key = "#region + '-' + #id")
		open fun pay(id: String, region: String = "eu"): String = "$id $region"

		@JvmOverloads
		@DistributedLock
		open fun unnamed(id: String, region: String = "eu"): String = "$id $region"

	}

	abstract class GenericPayments<T> {

		@DistributedLock(name = "payments", key = "#id")
		abstract fun pay(id: T): String

	}

	open class NumberedPayments : GenericPayments<Long>() {

		override fun pay(id: Long): String = "$id"

	}

	open class OwnOverload {

		@DistributedLock(name = "orders", key = "#id")
		open fun pay(id: String, region: String = "eu"): String = "$id $region"

		@DistributedLock(name = "orders", key = "#id")
		fun pay(id: String): String = pay(id.trim(), "us")

	}

	open class Unnamed {

		@DistributedLock
		internal open fun pay(id: String): String = id

		@DistributedLock
		open fun typed(id: OrderId): String = id.value

		@DistributedLock
		open fun same(id: OrderId): String = id.value

		@DistributedLock
		open fun same(id: CustomerId): String = id.value

		@DistributedLock(key = "#root.methodName")
		internal open fun key(id: String): String = id

	}

}
