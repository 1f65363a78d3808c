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
package dev.distributedlock.comparison;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.comparison.Shop.Payment;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.function.ThrowingSupplier;

/** A service that writes to the database under a lock, and can return any result. */
class Payments {

	@PersistenceContext
	private EntityManager entities;

	@Transactional
	@DistributedLock(name = "orders", key = "#id")
	<T> T pay(long id, ThrowingSupplier<T> result) {
		HeldLocks.assertAny();
		this.entities.persist(new Payment());
		return result.get();
	}

}
