package com.example.shop.guides;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;

import org.springframework.stereotype.Service;

@Service
public class Courier {

	private final LockRegistry registry;

	private final Warehouse warehouse;

	Courier(LockRegistry registry, Warehouse warehouse) {
		this.registry = registry;
		this.warehouse = warehouse;
	}

	// tag::detach[]
	public void shipLater(long orderId, Executor executor) {
		LockLease lease = this.registry.acquire(LockRequest.of("orders", orderId)).detach();
		try {
			executor.execute(() -> {
				try (lease) {
					this.warehouse.send(orderId);
				}
			});
		}
		catch (RejectedExecutionException ex) {
			lease.close();
			throw ex;
		}
	}
	// end::detach[]

}
