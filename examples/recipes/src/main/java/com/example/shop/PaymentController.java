package com.example.shop;

import java.time.LocalTime;

import dev.distributedlock.LockContext;
import dev.distributedlock.annotation.DistributedLock;

import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PaymentController {

	@PostMapping("/orders/{id}/payment")
	@DistributedLock(name = "orders", key = "#id")
	public String pay(@PathVariable long id) throws InterruptedException {
		LocalTime begin = LocalTime.now();
		Thread.sleep(2000);
		return "order %s from %s to %s, token %d%n".formatted(id, begin, LocalTime.now(),
				LockContext.current().token());
	}

}
