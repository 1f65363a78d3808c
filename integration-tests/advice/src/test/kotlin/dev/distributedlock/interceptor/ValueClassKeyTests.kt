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
