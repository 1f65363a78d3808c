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

import dev.distributedlock.fencing.FencingToken;
import dev.distributedlock.idempotency.Idempotent;
import dev.distributedlock.sample.Work;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * The steps of a sale, with or without the caller's lock.
 */
@Service
public class Checkout {

	private final Inventory inventory;

	private final Work work;

	Checkout(Inventory inventory, Work work) {
		this.inventory = inventory;
		this.work = work;
	}

	/**
	 * Sells one item.
	 * @param sku the product
	 * @param token the fencing token of the caller, {@code null} if it has no lock
	 * @return the purchase
	 */
	public Purchase sell(String sku, @Nullable FencingToken token) {
		int left = this.inventory.available(sku, token) - 1;
		this.work.perform();
		Sale sale = this.inventory.sell(sku, left, token);
		return new Purchase(sku, left, sale.instance(), sale.token());
	}

	/**
	 * Sells one item for each order, no matter how often the order arrives. The sale and
	 * its response are committed together.
	 * @param order identifies the order
	 * @param sku the product
	 * @return the purchase, which is always the same for a given order
	 */
	@Transactional
	@Idempotent(name = "purchases", key = "#order")
	public Purchase sellOnce(UUID order, String sku) {
		// Not an argument, because two clicks have different tokens.
		return sell(sku, FencingToken.current("stock"));
	}

}
