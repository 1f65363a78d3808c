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

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.sample.RejectedException;
import dev.distributedlock.sample.demo.Scenarios.Result;
import dev.distributedlock.sample.demo.Scenarios.Scenario;
import dev.distributedlock.sample.product.Inventory;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * <strong>Demo only.</strong> The {@link Scenarios} over HTTP. The library's own problem
 * details are meant for any client, so they do not say what a failure means for a
 * scenario.
 */
@RestController
final class ScenarioController {

	private static final int MAX_PURCHASES = 1000;

	private final Scenarios scenarios;

	private final Inventory inventory;

	ScenarioController(Scenarios scenarios, Inventory inventory) {
		this.scenarios = scenarios;
		this.inventory = inventory;
	}

	@PostMapping("/api/products/{sku}/races")
	Race race(@PathVariable String sku, @RequestParam(defaultValue = "200") int purchases,
			@RequestParam(defaultValue = "true") boolean locked) {
		if (purchases < 1 || purchases > MAX_PURCHASES) {
			throw new RejectedException(HttpStatus.BAD_REQUEST, "Invalid number of purchases",
					"'purchases' must be between 1 and " + MAX_PURCHASES + " but was " + purchases);
		}
		return this.scenarios.race(this.inventory.skuOf(sku), purchases, locked);
	}

	@PostMapping("/api/products/{sku}/scenarios/{scenario}")
	Result play(@PathVariable String sku, @PathVariable Scenario scenario) {
		return this.scenarios.play(this.inventory.skuOf(sku), scenario);
	}

	@ExceptionHandler
	ProblemDetail busy(LockBusyException ex) {
		// After a restart, a store grants nothing for a while, although there is no
		// holder.
		String reason = !ex.lockName().orElse("").equals(Scenarios.LOCK) ? "A buyer holds the lock of the stock"
				: ex.holder()
					.map((holder) -> "Another scenario is running on " + holder.instance())
					.orElse("Another scenario is running, or the lock store is still recovering from a restart");
		return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, reason + ". Try again in a few seconds.");
	}

	@ExceptionHandler(LockStoreException.class)
	ProblemDetail storeUnavailable() {
		return ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE,
				"The lock store does not respond, so there is no result. Try again when it is up.");
	}

	@ExceptionHandler(LockLostException.class)
	ProblemDetail lost() {
		return ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE,
				"There is no reliable result: the scenario lost its lock, because the lock store was unavailable "
						+ "or this instance was paused, so another scenario may have run at the same time.");
	}

}
