package com.example.shop

import dev.distributedlock.LockRegistry
import dev.distributedlock.LockRequest
import dev.distributedlock.annotation.DistributedLock
import dev.distributedlock.kotlin.withLock
import kotlinx.coroutines.delay
import org.springframework.stereotype.Service

@Service
class Baskets(private val locks: LockRegistry) {

	/** Declarative: the lock is held until the coroutine completes. */
	@DistributedLock(name = "baskets", key = "#id", waitTime = "2s")
	suspend fun checkOut(id: Long): String {
		delay(10)
		return "order of $id"
	}

	/** Programmatic: locks only part of a function. */
	suspend fun pack(id: Long): String {
		val label = "label of $id"
		return locks.withLock(LockRequest.of("baskets", id)) { lease ->
			delay(10)
			lease.ensureValid()
			label
		}
	}

}
