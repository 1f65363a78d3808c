package com.example.shop.recipes;

import reactor.core.publisher.Flux;

import org.springframework.stereotype.Service;

@Service
public class BoxOffice {

	private final Seats seats;

	BoxOffice(Seats seats) {
		this.seats = seats;
	}

	// tag::offer[]
	/** Both methods of {@code Seats} lock the seat. */
	public Flux<String> offer(long seat) {
		return this.seats.waitingList(seat)
			.collectList() // emits after the lock is released
			.flatMapMany(Flux::fromIterable)
			.concatMap((guest) -> this.seats.book(seat, guest));
	}
	// end::offer[]

}
