package com.example.shop.recipes;

import dev.distributedlock.annotation.DistributedLock;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.stereotype.Service;

@Service
public class Seats {

	private final SeatPlan plan;

	Seats(SeatPlan plan) {
		this.plan = plan;
	}

	// tag::book[]
	/** Acquired on subscription and held until the booking completes; no thread blocks. */
	@DistributedLock(name = "seats", key = "#seat", waitTime = "1s")
	public Mono<String> book(long seat, String guest) {
		return this.plan.guest(seat)
			.switchIfEmpty(Mono.defer(() -> this.plan.assign(seat, guest)))
			.filter(guest::equals);
	}
	// end::book[]

	@DistributedLock(name = "seats", key = "#seat", waitTime = "1s")
	public Flux<String> waitingList(long seat) {
		return this.plan.waitingList(seat);
	}

}
