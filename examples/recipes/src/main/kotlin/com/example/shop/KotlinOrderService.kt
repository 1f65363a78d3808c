package com.example.shop

import dev.distributedlock.LockContext
import dev.distributedlock.LockOperations
import dev.distributedlock.LockRegistry
import dev.distributedlock.LockRequest
import dev.distributedlock.annotation.WhenBusy
import dev.distributedlock.annotation.DistributedLock
import dev.distributedlock.kotlin.withLock
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import org.springframework.stereotype.Service

data class Cart(val id: String, val customer: Customer?)

data class Customer(val number: Long)

@Service
class KotlinOrderService(private val locks: LockOperations, private val registry: LockRegistry) {

	@DistributedLock(name = "carts", key = "#cart.id")
	fun checkOut(cart: Cart): Long = LockContext.current().token()

	@DistributedLock(name = "customers", key = "#cart.customer.number", waitTime = "0")
	fun remind(cart: Cart): Long = LockContext.current().token()

	@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "carts", key = "#cart.id")
	fun tryCheckOut(cart: Cart): Long? = LockContext.current().token()

	@DistributedLock(name = "carts", key = "#cart.id", waitTime = "0")
	suspend fun checkOutLater(cart: Cart, payment: suspend () -> String): String {
		val token = LockContext.current().token()
		// Resumes on another thread.
		delay(1)
		val paid = payment()
		check(LockContext.current().token() == token)
		return paid
	}

	@DistributedLock(name = "carts", key = "#cart.id", waitTime = "0")
	fun lines(cart: Cart): Flow<String> = flow {
		emit("first of ${cart.id}")
		delay(1)
		emit("last of ${cart.id}")
	}

	/** Programmatic locking, without type arguments. */
	fun pack(cart: Cart): String = locks.execute(LockRequest.of("carts", cart.id)) { lease -> "packed ${lease.name()}" }

	fun label(cart: Cart): String = locks.withLock(LockRequest.of("carts", cart.id)) { lease -> "label of ${lease.name()}" }

	fun tryPack(cart: Cart): String? =
		locks.tryExecute(LockRequest.of("carts", cart.id)) { "packed ${it.name()}" }.orElse(null)

	/** Programmatic locking, across suspension points. */
	suspend fun packLater(cart: Cart, boxes: suspend () -> Int): String =
		registry.withLock(LockRequest.of("carts", cart.id)) { lease ->
			val count = boxes()
			lease.ensureValid()
			"packed into $count"
		}

}
