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

import java.time.Instant;
import java.util.List;

import dev.distributedlock.StaleTokenException;
import dev.distributedlock.fencing.FencingToken;
import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;
import dev.distributedlock.sample.RejectedException;
import dev.distributedlock.sample.ShopProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * The stock in the database, in short transactions. The transactions of a lock holder
 * begin with a check of its fencing token. Once a later holder has begun, the database
 * rejects the earlier one, even if that one still considers itself the holder.
 */
@Service
public class Inventory {

	private final Products products;

	private final Sales sales;

	private final JdbcFencingGuard guard;

	private final String instance;

	Inventory(Products products, Sales sales, JdbcFencingGuard guard, ShopProperties properties) {
		this.products = products;
		this.sales = sales;
		this.guard = guard;
		this.instance = properties.instance();
	}

	/**
	 * Returns the SKU of a product as the database spells it, which is the key of its
	 * lock. The database may accept other spellings, but they would be different lock
	 * keys.
	 * @param spelling the SKU as a request spells it
	 * @return the SKU
	 * @throws RejectedException if the product is unknown
	 */
	public String skuOf(String spelling) {
		return this.products.findSku(spelling).orElseThrow(() -> unknown(spelling));
	}

	/**
	 * Returns how many items of a product are left. After this call, no earlier holder
	 * can change the stock.
	 * @param sku the product
	 * @param token the fencing token of the seller, {@code null} if it has no lock
	 * @return the number, more than zero
	 * @throws RejectedException if it is sold out or unknown
	 * @throws StaleTokenException if a later holder of the lock has begun
	 */
	@Transactional
	public int available(String sku, @Nullable FencingToken token) {
		fence(token);
		Product product = find(sku);
		if (product.stock() <= 0) {
			throw new RejectedException(HttpStatus.CONFLICT, "Sold out",
					"'" + sku + "' is sold out: all " + product.initialStock() + " are gone");
		}
		return product.stock();
	}

	/**
	 * Writes a sale and the remaining stock.
	 * @param sku the product
	 * @param left how many are left
	 * @param token the fencing token of the seller, {@code null} if it has no lock
	 * @return the sale
	 * @throws StaleTokenException if a later holder of the lock has begun; in that case
	 * nothing is written
	 */
	@Transactional
	public Sale sell(String sku, int left, @Nullable FencingToken token) {
		fence(token);
		this.products.writeStock(sku, left);
		return this.sales
			.save(new Sale(null, sku, this.instance, (token != null) ? token.value() : null, Instant.now()));
	}

	/**
	 * Refills the stock and deletes the sales.
	 * @param sku the product
	 * @param token the fencing token of the caller
	 * @return the stock
	 */
	@Transactional
	public StockLevel refill(String sku, FencingToken token) {
		fence(token);
		this.products.writeStock(sku, find(sku).initialStock());
		this.sales.deleteAllOf(sku);
		return level(sku);
	}

	/**
	 * Returns the stock of a product.
	 * @param sku the product
	 * @return the stock
	 */
	@Transactional(readOnly = true)
	public StockLevel level(String sku) {
		return StockLevel.of(find(sku), this.sales.countBySku(sku));
	}

	/**
	 * Returns the stock of all products.
	 * @return the stock, by product
	 */
	@Transactional(readOnly = true)
	public List<StockLevel> levels() {
		return this.products.findAll()
			.stream()
			.map((product) -> StockLevel.of(product, this.sales.countBySku(product.sku())))
			.toList();
	}

	private Product find(String sku) {
		return this.products.findById(sku).orElseThrow(() -> unknown(sku));
	}

	private static RejectedException unknown(String sku) {
		return new RejectedException(HttpStatus.NOT_FOUND, "Unknown product", "There is no product '" + sku + "'");
	}

	private void fence(@Nullable FencingToken token) {
		if (token != null) {
			this.guard.check(token);
		}
	}

}
