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
package dev.distributedlock.comparison

import dev.distributedlock.annotation.DistributedLock
import dev.distributedlock.idempotency.Idempotent
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Tag
import org.junit.jupiter.api.Test
import org.springframework.transaction.annotation.Transactional
import java.util.UUID

/** Kotlin's types as keys, arguments and results. */
internal class KotlinBeanTests : Comparison() {

	private val carts get() = shared(Carts::class.java)

	@Test
	fun dataClassIsAnArgumentAndAResult() {
		assertThat(carts.pay(Cart(1))).isEqualTo(Cart(1, isPaid = true))
	}

	@Test
	fun valueClassIsAKeyBesideADefaultArgument() {
		assertThat(carts.clear(CartId(1))).isEqualTo("expired")
	}

	@Test
	fun resultIsReturned() {
		assertThat(carts.attempt(1).getOrThrow()).isEqualTo(Cart(1))
	}

	@Test
	fun pairIsAKeyAndAResult() {
		assertThat(carts.locked("eu" to 7) { Cart(1) to (1..3) }).isEqualTo(Cart(1) to (1..3))
	}

	@Test
	fun lazyPropertyIsNotComputed() {
		assertThat(carts.summarize(Summary {}).computed).isFalse()
	}

	@Test
	@Tag("boot4") // Needs Jackson 3 as the mapper of the application.
	fun dataClassIsReplayed() {
		val checkout = shared(Checkout::class.java)
		val key = UUID.randomUUID()
		val first = checkout.pay(key, Cart(1))
		assertThat(first.isPaid).isTrue()
		assertThat(checkout.pay(key, Cart(1))).isEqualTo(first)
	}

	@JvmInline
	value class CartId(val value: Long)

	data class Cart(val id: Long, val items: List<String> = listOf("tea"), val note: String? = null, val isPaid: Boolean = false)

	class Summary(val undo: () -> Unit) {

		var computed = false

		val total by lazy {
			computed = true
			42
		}

	}

	open class Carts {

		@DistributedLock(name = "carts", key = "#cart.id")
		open fun pay(cart: Cart) = underLock(cart.copy(isPaid = true))

		@DistributedLock(name = "carts", key = "#id")
		open fun clear(id: CartId, reason: String = "expired") = underLock(reason)

		@DistributedLock(name = "carts", key = "#id")
		open fun attempt(id: Long): Result<Cart> = runCatching { underLock(Cart(id)) }

		@DistributedLock(name = "carts", key = "#id")
		open fun <T> locked(id: Any, body: () -> T): T = underLock(body())

		@DistributedLock(name = "carts")
		open fun summarize(summary: Summary) = underLock(summary)

		private fun <T> underLock(result: T) = result.also { HeldLocks.assertAny() }

	}

	open class Checkout {

		@Transactional
		@Idempotent(name = "checkout", key = "#key")
		open fun pay(key: UUID, cart: Cart) = cart.copy(isPaid = true, note = UUID.randomUUID().toString())

	}

}
