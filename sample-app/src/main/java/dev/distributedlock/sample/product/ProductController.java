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

import java.util.List;
import java.util.UUID;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Products and purchases over HTTP. */
@RestController
final class ProductController {

	private final Inventory inventory;

	private final PurchaseService purchases;

	ProductController(Inventory inventory, PurchaseService purchases) {
		this.inventory = inventory;
		this.purchases = purchases;
	}

	@GetMapping("/api/products")
	List<StockLevel> products() {
		return this.inventory.levels();
	}

	@GetMapping("/api/products/{sku}")
	StockLevel product(@PathVariable String sku) {
		return this.inventory.level(sku);
	}

	@PostMapping("/api/products/{sku}/purchases")
	@ResponseStatus(HttpStatus.CREATED)
	Purchase purchase(@PathVariable String sku) {
		return this.purchases.purchase(this.inventory.skuOf(sku));
	}

	@PostMapping(path = "/api/products/{sku}/purchases", headers = "Idempotency-Key")
	@ResponseStatus(HttpStatus.CREATED)
	Purchase purchaseOnce(@PathVariable String sku, @RequestHeader("Idempotency-Key") UUID order) {
		return this.purchases.purchaseOnce(this.inventory.skuOf(sku), order);
	}

	@PostMapping("/api/unlocked/products/{sku}/purchases")
	@ResponseStatus(HttpStatus.CREATED)
	Purchase purchaseUnlocked(@PathVariable String sku) {
		return this.purchases.purchaseUnlocked(sku);
	}

	@PostMapping("/api/products/{sku}/reset")
	StockLevel reset(@PathVariable String sku) {
		return this.purchases.refill(this.inventory.skuOf(sku));
	}

}
