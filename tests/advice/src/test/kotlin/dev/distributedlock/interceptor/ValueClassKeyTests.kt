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

import dev.distributedlock.LockRegistry
import dev.distributedlock.annotation.DistributedLock
import dev.distributedlock.testsupport.RecordingLockRegistry
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test

/** Keys from properties and parameters whose types the compiler replaces. */
internal class ValueClassKeyTests {

	@JvmInline
	value class Id(val value: String)

	data class Basket(val id: Id, val number: Long)

	open class Shop {

		@DistributedLock(name = "baskets", key = "#basket.id")
		open fun ofValueClass(basket: Basket) = Unit

		@DistributedLock(name = "baskets", key = "#basket.number")
		open fun plain(basket: Basket) = Unit

		@DistributedLock(name = "baskets", key = "#id")
		open fun parameter(id: Id) = Unit

	}

	private fun key(call: (Shop) -> Unit): String {
		var key = ""
		LockedBeans.context().withBean(Shop::class.java).run { context ->
			call(context.getBean(Shop::class.java))
			key = (context.getBean(LockRegistry::class.java) as RecordingLockRegistry).last().key().value()
		}
		return key
	}

	@Test
	fun plain() {
		assertThat(key { it.plain(Basket(Id("7"), 7)) }).isEqualTo("baskets:7")
	}

	@Test
	fun parameter() {
		assertThat(key { it.parameter(Id("7")) }).isEqualTo("baskets:7")
	}

	@Test
	fun ofValueClass() {
		assertThat(key { it.ofValueClass(Basket(Id("7"), 7)) }).isEqualTo("baskets:7")
	}

}
