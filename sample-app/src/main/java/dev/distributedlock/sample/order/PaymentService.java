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
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.sample.RejectedException;
import dev.distributedlock.sample.ShopProperties;
import dev.distributedlock.sample.Work;

import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Service;

/**
 * Charges orders. Checking whether an order is paid and charging it happen as one step
 * under the lock, so that a repeated request finds the first charge.
 */
@Service
public class PaymentService {

	private final ChargeBook charges;

	private final Work work;

	private final String instance;

	PaymentService(ChargeBook charges, Work work, ShopProperties properties) {
		this.charges = charges;
		this.work = work;
		this.instance = properties.instance();
	}

	/**
	 * Charges an order, unless it has already been charged.
	 * @param id the order
	 * @param amount the amount
	 * @return the only charge of the order
	 * @throws RejectedException if the order was charged with a different amount
	 */
	@DistributedLock(name = "payment", key = "#id")
	public Charge pay(long id, BigDecimal amount) {
		Optional<Charge> earlier = this.charges.find(id);
		if (earlier.isEmpty()) {
			this.work.perform();
			return this.charges.write(new Charge(null, id, amount, this.instance, Instant.now()));
		}
		Charge charge = earlier.get();
		if (charge.amount().compareTo(amount) != 0) {
			throw new RejectedException(HttpStatus.CONFLICT, "Already paid",
					"Order " + id + " was charged with " + charge.amount() + ", not " + amount);
		}
		return charge;
	}

	/**
	 * Returns the charges of an order.
	 * @param id the order
	 * @return the charges, at most one
	 */
	public List<Charge> charges(long id) {
		return this.charges.all(id);
	}

}
