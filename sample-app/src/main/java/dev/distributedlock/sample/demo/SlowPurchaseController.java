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

import java.time.Duration;
import java.util.Map;

import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.StaleTokenException;
import dev.distributedlock.fencing.FencingToken;
import dev.distributedlock.sample.RejectedException;
import dev.distributedlock.sample.ShopProperties;
import dev.distributedlock.sample.Work;
import dev.distributedlock.sample.product.Inventory;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.annotation.DurationFormat.Style;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * <strong>Demo only.</strong> A purchase that holds the lock for a requested time, for
 * experiments: this instance may have an {@linkplain Accident accident} while it holds
 * the lock. If it is killed, another one takes over. If it is paused, or Redis is
 * stopped, the lease is lost and the late write is rejected because of its fencing token.
 * <p>
 * It also shows how to lock without the annotation. Unlike production code, it does not
 * call {@link LockLease#ensureValid()} before it writes. It simulates a holder that is
 * paused at the worst moment, which only fencing can stop.
 */
@RestController
@ConditionalOnBooleanProperty(name = "distributed-lock.enabled", matchIfMissing = true)
final class SlowPurchaseController {

	private static final Duration LONGEST = Duration.ofMinutes(2);

	private final LockRegistry locks;

	private final Inventory inventory;

	private final Work work;

	private final String instance;

	SlowPurchaseController(LockRegistry locks, Inventory inventory, Work work, ShopProperties properties) {
		this.locks = locks;
		this.inventory = inventory;
		this.work = work;
		this.instance = properties.instance();
	}

	@PostMapping(path = "/api/products/{sku}/purchases", params = "holdFor")
	SlowPurchase purchase(@PathVariable String sku,
			@RequestParam @DurationFormat(style = Style.SIMPLE) Duration holdFor,
			@RequestParam(defaultValue = "NONE") Accident accident) {
		if (holdFor.isNegative() || holdFor.compareTo(LONGEST) > 0) {
			throw new RejectedException(HttpStatus.BAD_REQUEST, "Invalid hold",
					"'holdFor' must be between 0s and " + LONGEST + " but was " + holdFor);
		}
		// Same name and key as PurchaseService.purchase, so this is the same lock.
		LockLease lease = this.locks.acquire(LockRequest.of("stock", this.inventory.skuOf(sku)));
		SlowPurchase purchase;
		try (lease) {
			purchase = sell(sku, holdFor, accident, lease);
		}
		catch (LockLostException ex) {
			throw lost(sku, lease, true, "the write was accepted because no holder with a larger token had started yet",
					ex);
		}
		catch (StaleTokenException ex) {
			throw lost(sku, lease, false, "nothing was written. " + ex.getMessage(), ex);
		}
		return purchase;
	}

	private SlowPurchase sell(String sku, Duration holdFor, Accident accident, LockLease lease) {
		FencingToken token = FencingToken.of(lease);
		int left = this.inventory.available(sku, token) - 1;
		accident.happen();
		this.work.perform(holdFor);
		this.inventory.sell(sku, left, token);
		return new SlowPurchase(sku, left, this.instance, lease.token(), holdFor);
	}

	private RejectedException lost(String sku, LockLease lease, boolean written, String outcome, Exception cause) {
		RejectedException rejected = new RejectedException(HttpStatus.CONFLICT, "Lock lost",
				"The lock of '" + sku + "' was lost while it was held; " + outcome, cause);
		Map.of("seller", this.instance, "token", lease.token(), "leaseLost", true, "written", written)
			.forEach((name, value) -> rejected.getBody().setProperty(name, value));
		return rejected;
	}

	/**
	 * The response to a slow purchase during which the lock was never lost.
	 *
	 * @param sku the product
	 * @param left how many were left after the purchase
	 * @param instance the instance that sold it
	 * @param token the fencing token
	 * @param held how long the lock was held
	 */
	record SlowPurchase(String sku, int left, String instance, long token, Duration held) {
	}

}
