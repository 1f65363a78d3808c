package com.example.shop.recipes;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.stereotype.Component;

/**
 * Stands in for a reactive repository or another service.
 */
@Component
public class SeatPlan {

	private final Map<Long, String> guests = new ConcurrentHashMap<>();

	public Mono<String> guest(long seat) {
		return Mono.justOrEmpty(this.guests.get(seat));
	}

	public Flux<String> waitingList(long seat) {
		return Flux.just("Ann", "Bob", "Cy");
	}

	public Mono<String> assign(long seat, String guest) {
		return Mono.fromSupplier(() -> {
			this.guests.put(seat, guest);
			return guest;
		});
	}

}
