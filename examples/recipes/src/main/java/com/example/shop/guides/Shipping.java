package com.example.shop.guides;

import dev.distributedlock.annotation.DistributedLock;

import org.springframework.stereotype.Service;

@Service
public class Shipping {

	private final Warehouse warehouse;

	Shipping(Warehouse warehouse) {
		this.warehouse = warehouse;
	}

	@DistributedLock(name = "orders", key = "#orderId")
	public String ship(long orderId) {
		return this.warehouse.send(orderId);
	}

}
