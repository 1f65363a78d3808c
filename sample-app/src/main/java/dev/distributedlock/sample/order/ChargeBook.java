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

import java.util.List;
import java.util.Optional;

import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * The charges in the database. Each step checks the fencing token of the caller's lock:
 * once a later holder has read the charges, an earlier one can no longer charge.
 */
@Service
class ChargeBook {

	private final Charges charges;

	private final JdbcFencingGuard guard;

	ChargeBook(Charges charges, JdbcFencingGuard guard) {
		this.charges = charges;
		this.guard = guard;
	}

	/**
	 * Returns the charge of an order, if there is one. Must be called while holding the
	 * order's lock.
	 */
	@Transactional
	public Optional<Charge> find(long orderId) {
		this.guard.check();
		return all(orderId).stream().findFirst();
	}

	/** Writes a charge. Must be called while holding the order's lock. */
	@Transactional
	public Charge write(Charge charge) {
		this.guard.check();
		return this.charges.save(charge);
	}

	/** Returns the charges of an order, with or without a lock. */
	public List<Charge> all(long orderId) {
		return this.charges.findByOrderIdOrderById(orderId);
	}

}
