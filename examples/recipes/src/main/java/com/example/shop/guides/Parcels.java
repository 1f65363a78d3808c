package com.example.shop.guides;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockContext;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.WhenBusy;

import org.springframework.stereotype.Service;

/**
 * Variants of {@link Shipping} with other keys and options.
 */
@Service
public class Parcels {

	private final Warehouse warehouse;

	Parcels(Warehouse warehouse) {
		this.warehouse = warehouse;
	}

	// tag::composite[]
	@DistributedLock(name = "parcels", key = "#{#parcel.country}/#{#parcel.number}")
	public String resend(Parcel parcel) {
		return this.warehouse.send(parcel.number());
	}
	// end::composite[]

	// tag::times[]
	@DistributedLock(name = "orders", key = "#orderId", waitTime = "2s", leaseTime = "10s")
	public String ship(long orderId) {
		return this.warehouse.send(orderId);
	}
	// end::times[]

	// tag::skip[]
	@DistributedLock(name = "orders", key = "#orderId", waitTime = "0", whenBusy = WhenBusy.SKIP)
	public Optional<String> tryToShip(long orderId) {
		return Optional.of(this.warehouse.send(orderId));
	}
	// end::skip[]

	// tag::future[]
	@DistributedLock(name = "orders", key = "#orderId")
	public CompletableFuture<String> shipAsync(long orderId) {
		return this.warehouse.sendAsync(orderId);
	}
	// end::future[]

	// tag::steps[]
	@DistributedLock(name = "backlog")
	public void shipBacklog(List<Long> orderIds) {
		for (long orderId : orderIds) {
			LockContext.current().ensureValid();
			this.warehouse.send(orderId);
		}
	}
	// end::steps[]

	public record Parcel(String country, long number) {
	}

}
