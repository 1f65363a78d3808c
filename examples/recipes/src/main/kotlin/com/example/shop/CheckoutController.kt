package com.example.shop

import dev.distributedlock.LockContext
import dev.distributedlock.annotation.DistributedLock
import org.springframework.web.bind.annotation.PathVariable
import org.springframework.web.bind.annotation.PostMapping
import org.springframework.web.bind.annotation.RestController
import java.time.LocalTime

@RestController
class CheckoutController {

	@PostMapping("/carts/{id}/checkout")
	@DistributedLock(name = "carts", key = "#id")
	fun checkOut(@PathVariable id: Long): String {
		val begin = LocalTime.now()
		Thread.sleep(2000)
		return "cart $id from $begin to ${LocalTime.now()}, token ${LockContext.current().token()}\n"
	}

}
