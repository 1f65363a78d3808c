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
package dev.distributedlock.sample.demo;

import java.net.URI;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.distributedlock.sample.RejectedException;
import dev.distributedlock.sample.product.Inventory;
import dev.distributedlock.sample.product.PurchaseService;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * <strong>Demo only.</strong> Refills the stock and sends many concurrent purchase
 * requests over HTTP, spread across all instances.
 */
@RestController
final class RaceController {

	private static final int MAX_PURCHASES = 1000;

	private final Instances instances;

	private final PurchaseService service;

	private final Inventory inventory;

	RaceController(Instances instances, PurchaseService service, Inventory inventory) {
		this.instances = instances;
		this.service = service;
		this.inventory = inventory;
	}

	@PostMapping("/api/products/{sku}/races")
	Race race(@PathVariable String sku, @RequestParam(defaultValue = "200") int purchases,
			@RequestParam(defaultValue = "true") boolean locked) {
		if (purchases < 1 || purchases > MAX_PURCHASES) {
			throw new RejectedException(HttpStatus.BAD_REQUEST, "Invalid number of purchases",
					"'purchases' must be between 1 and " + MAX_PURCHASES + " but was " + purchases);
		}
		this.service.refill(this.inventory.skuOf(sku));
		List<URI> sellers = this.instances.all();
		String path = (locked ? "/api" : "/api/unlocked") + "/products/" + sku + "/purchases";
		long start = System.nanoTime();
		List<CompletableFuture<Integer>> responses = IntStream.range(0, purchases)
			.mapToObj((buyer) -> buy(sellers.get(buyer % sellers.size()).resolve(path)))
			.toList();
		List<Integer> statuses = responses.stream().map(CompletableFuture::join).toList();
		long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
		long bought = statuses.stream().filter((status) -> status == HttpStatus.CREATED.value()).count();
		long rejected = statuses.stream().filter((status) -> status == HttpStatus.CONFLICT.value()).count();
		return new Race(locked, purchases, bought, rejected, purchases - bought - rejected, millis, sellers,
				this.inventory.level(sku));
	}

	private CompletableFuture<Integer> buy(URI uri) {
		return this.instances.post(uri).handle((response, failure) -> (failure != null) ? 0 : status(response));
	}

	/**
	 * Returns the status, or 0 for a busy lock. A busy lock is a 409 just like "sold
	 * out", but the purchase was not processed and can be retried.
	 */
	private static int status(HttpResponse<?> response) {
		return response.headers().firstValue(HttpHeaders.RETRY_AFTER).isPresent() ? 0 : response.statusCode();
	}

}
