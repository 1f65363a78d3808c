package com.example.shop.recipes;

import dev.distributedlock.annotation.DistributedLock;
import reactor.core.publisher.Mono;

import org.springframework.stereotype.Service;

@Service
public class Seats {

	private final SeatPlan plan;

	Seats(SeatPlan plan) {
		this.plan = plan;
	}

	/** Taken when somebody subscribes, held until the booking is complete; no thread waits. */
	@DistributedLock(name = "seats", key = "#seat", waitTime = "1s")
	public Mono<String> book(long seat, String guest) {
		return this.plan.guest(seat)
			.switchIfEmpty(Mono.defer(() -> this.plan.assign(seat, guest)))
			.filter(guest::equals);
	}

}
