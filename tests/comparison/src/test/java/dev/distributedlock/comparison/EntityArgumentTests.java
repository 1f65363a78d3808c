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

import java.util.Collections;
import java.util.List;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.comparison.Shop.Customer;
import dev.distributedlock.comparison.Shop.Customers;
import dev.distributedlock.comparison.Shop.Payment;
import dev.distributedlock.comparison.Shop.Purchase;
import dev.distributedlock.comparison.Shop.Purchases;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/** Callers that use JPA. No method writes data that was read before its lock. */
class EntityArgumentTests extends Comparison {

	private Orders orders;

	@BeforeEach
	void findService() {
		this.orders = shared(Orders.class);
	}

	@Test
	void idWithOpenSessionInViewCausesNoWarning() {
		shared(Requests.class).run(() -> this.orders.pay(11));
		assertPaid(11);
	}

	@Test
	void newEntityWithAVersionAttributeCausesNoWarning() {
		Purchase order = new Purchase();
		order.setId(999L);
		assertThat(this.orders.draft(order)).isEqualTo(999);
	}

	@Test
	void lazyCollectionAndItsViewAreNotLoaded() {
		expectWarning(Difference.ENTITY_READ_BEFORE_LOCK);
		shared(Requests.class).run(() -> {
			List<Purchase> lazy = shared(Customers.class).currentUser().getPurchases();
			this.orders.review(List.of(lazy, Collections.unmodifiableList(lazy)));
			assertThat(Hibernate.isInitialized(lazy)).isFalse();
		});
	}

	@Test
	void newEntityWithAnAssignedIdCausesAWarning() {
		expectWarning(Difference.ENTITY_READ_BEFORE_LOCK);
		Payment payment = new Payment();
		this.orders.create(payment);
		assertThat(shared(EntityManager.class).find(Payment.class, payment.getId())).isNotNull();
	}

	@Test
	void entityThatTheMethodReloadsCausesAWarning() {
		expectWarning(Difference.ENTITY_READ_BEFORE_LOCK);
		this.orders.reloadAndPay(shared(Purchases.class).load(12));
		assertPaid(12);
	}

	@Test
	void currentUserAsAnArgumentCausesAWarning() {
		expectWarning(Difference.ENTITY_READ_BEFORE_LOCK);
		this.orders.payFor(shared(Customers.class).currentUser(), 13);
		assertPaid(13);
	}

	@Test
	void currentUserThatTheRequestHasReadCausesAWarning() {
		expectWarning(Difference.ENTITY_READ_BEFORE_LOCK);
		shared(Requests.class).run(() -> {
			shared(Customers.class).currentUser();
			this.orders.payAfterLogin(14);
		});
		assertPaid(14);
	}

	@Test
	void entityOfTheKeyShowsTheNewValueUnlikeAVariable() {
		shared(Requests.class).run(() -> {
			Customer customer = loadAndLetARivalRename(2);
			String before = customer.getName();
			assertThat(this.orders.nameOf(customer)).isEqualTo(usesLibrary() ? "theirs" : "old");
			assertThat(before).isEqualTo("old");
		});
	}

	@Test
	void blindWriteIsRefusedUnlessTheEntityIsRefreshed() {
		expectWarning(Difference.ENTITY_READ_BEFORE_LOCK);
		shared(Requests.class).run(() -> {
			Customer customer = loadAndLetARivalRename(3);
			assertOnlyLibraryFails(Difference.BLIND_WRITE, () -> this.orders.rename(customer, false));
			Customer other = loadAndLetARivalRename(4);
			this.orders.rename(other, true);
		});
		assertThat(shared(Customers.class).findById(4L).orElseThrow().getName()).isEqualTo("mine");
	}

	private Customer loadAndLetARivalRename(long id) {
		shared(JdbcTemplate.class).update("insert into customer (id, name) values (?, 'old')", id);
		Customer customer = shared(Customers.class).findById(id).orElseThrow();
		shared(JdbcTemplate.class).update("update customer set name = 'theirs' where id = ?", id);
		return customer;
	}

	private void assertPaid(long id) {
		assertThat(shared(Purchases.class).load(id).getPaid()).isOne();
	}

	static class Orders {

		@PersistenceContext
		private EntityManager entities;

		@DistributedLock(name = "orders", key = "#order.id")
		long draft(Purchase order) {
			HeldLocks.assertAny();
			return order.getId();
		}

		@DistributedLock(name = "reviews")
		void review(Object purchases) {
			HeldLocks.assertAny();
		}

		@Transactional
		@DistributedLock(name = "payments", key = "#payment.id")
		void create(Payment payment) {
			this.entities.persist(payment);
		}

		@Transactional
		@DistributedLock(name = "orders", key = "#id")
		void pay(long id) {
			update(id);
		}

		@Transactional
		@DistributedLock(name = "orders", key = "#order.id")
		void reloadAndPay(Purchase order) {
			update(order.getId());
		}

		@Transactional
		@DistributedLock(name = "orders", key = "#id")
		void payFor(Customer user, long id) {
			update(id);
		}

		@Transactional
		@DistributedLock(name = "orders", key = "#id")
		void payAfterLogin(long id) {
			update(id);
		}

		@DistributedLock(name = "customers", key = "#customer.id")
		String nameOf(Customer customer) {
			HeldLocks.assertAny();
			return customer.getName();
		}

		@Transactional
		@DistributedLock(name = "names")
		void rename(Customer customer, boolean refresh) {
			if (refresh) {
				this.entities.refresh(customer);
			}
			customer.setName("mine");
		}

		private void update(long id) {
			HeldLocks.assertAny();
			this.entities.find(Purchase.class, id).pay();
		}

	}

}
