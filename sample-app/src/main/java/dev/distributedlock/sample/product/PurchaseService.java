/*
 * Copyright 2026-present the original author or authors.
 *
 * Licensed under the Apache License, Version 2.0 (the "License");
 * you may not use this file except in compliance with the License.
 * You may obtain a copy of the License at
 *
 *      https://www.apache.org/licenses/LICENSE-2.0
 *
 * Unless required by applicable law or agreed to in writing, software
 * distributed under the License is distributed on an "AS IS" BASIS,
 * WITHOUT WARRANTIES OR CONDITIONS OF ANY KIND, either express or implied.
 * See the License for the specific language governing permissions and
 * limitations under the License.
 */
package dev.distributedlock.sample.product;

import java.util.UUID;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.fencing.FencingToken;

import org.springframework.stereotype.Service;

/**
 * Sells products. The lock is acquired before the stock is read, and released after the
 * sale is committed. Waiting buyers hold no database connection.
 */
@Service
public class PurchaseService {

	private final Inventory inventory;

	private final Checkout checkout;

	PurchaseService(Inventory inventory, Checkout checkout) {
		this.inventory = inventory;
		this.checkout = checkout;
	}

	/**
	 * Sells one item; only one purchase of a product runs at a time, across all
	 * instances.
	 * @param sku the product
	 * @return the purchase
	 */
	@DistributedLock(name = "stock", key = "#sku")
	public Purchase purchase(String sku) {
		return this.checkout.sell(sku, FencingToken.current());
	}

	/**
	 * Sells one item for each order. A second click waits for the lock rather than for
	 * the first click's transaction.
	 * @param sku the product
	 * @param order identifies the order
	 * @return the purchase, which is always the same for a given order
	 */
	@DistributedLock(name = "stock", key = "#sku")
	public Purchase purchaseOnce(String sku, UUID order) {
		return this.checkout.sellOnce(order, sku);
	}

	/**
	 * Sells one item without any protection against concurrent purchases.
	 * @param sku the product
	 * @return the purchase
	 */
	public Purchase purchaseUnlocked(String sku) {
		return this.checkout.sell(sku, null);
	}

	/**
	 * Refills the stock. Uses the same lock name and key as {@link #purchase}, so that
	 * the two exclude each other.
	 * @param sku the product
	 * @return the stock
	 */
	@DistributedLock(name = "stock", key = "#sku")
	public StockLevel refill(String sku) {
		return this.inventory.refill(sku, FencingToken.current());
	}

}
