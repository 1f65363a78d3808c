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
package dev.distributedlock.sample.order;

import java.math.BigDecimal;
import java.util.List;

import dev.distributedlock.sample.RejectedException;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Payments over HTTP. */
@RestController
final class OrderController {

	private final PaymentService payments;

	OrderController(PaymentService payments) {
		this.payments = payments;
	}

	@PostMapping("/api/orders/{id}/payment")
	Charge pay(@PathVariable long id, @RequestBody PaymentRequest request) {
		BigDecimal amount = request.amount();
		if (amount == null || amount.signum() <= 0 || amount.stripTrailingZeros().scale() > 2) {
			throw new RejectedException(HttpStatus.BAD_REQUEST, "Invalid amount",
					"'amount' must be positive, with two decimals at most, but was " + amount);
		}
		return this.payments.pay(id, amount);
	}

	@GetMapping("/api/orders/{id}/charges")
	List<Charge> charges(@PathVariable long id) {
		return this.payments.charges(id);
	}

	/**
	 * The body of a payment request.
	 *
	 * @param amount the amount to pay
	 */
	record PaymentRequest(@Nullable BigDecimal amount) {
	}

}
