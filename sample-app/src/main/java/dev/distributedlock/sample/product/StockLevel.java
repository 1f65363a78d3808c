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

/**
 * The stock of a product, compared with its sales.
 *
 * @param sku the product
 * @param name its name
 * @param initialStock the stock before the first sale
 * @param remaining the remaining stock, as written by the last purchase
 * @param sold the number of sales
 * @param oversold the number of sales that exceed the initial stock
 * @param lostUpdates the number of sales that are missing from the written stock
 */
public record StockLevel(String sku, String name, int initialStock, int remaining, int sold, int oversold,
		int lostUpdates) {

	static StockLevel of(Product product, int sold) {
		int initial = product.initialStock();
		return new StockLevel(product.sku(), product.name(), initial, product.stock(), sold,
				Math.max(0, sold - initial), Math.max(0, sold - (initial - product.stock())));
	}

}
