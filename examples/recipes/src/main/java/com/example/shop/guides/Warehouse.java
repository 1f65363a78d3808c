package com.example.shop.guides;

import java.util.concurrent.CompletableFuture;

import org.springframework.stereotype.Component;

/**
 * Stands for the system that the examples of the guides call. Tests replace it with a mock.
 */
@Component
public class Warehouse {

	public String send(long orderId) {
		return "parcel-" + orderId;
	}

	public CompletableFuture<String> sendAsync(long orderId) {
		return CompletableFuture.completedFuture(send(orderId));
	}

	public void refresh() {
	}

}
