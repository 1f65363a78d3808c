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
package dev.distributedlock.idempotency;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.idempotency.IdempotencyAutoConfigurationTests.Application;
import jakarta.persistence.Entity;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for nested transactions, with JDBC because Spring has no savepoints for
 * Hibernate.
 */
class NestedFlushTests {

	@Test
	void nestedCallFlushesOnlyIfItBeganTheTransaction() {
		new ApplicationContextRunner().withUserConfiguration(Application.class)
			.withPropertyValues("distributed-lock.store=none", "spring.datasource.generate-unique-name=true")
			.withBean(Orders.class)
			.run((context) -> {
				Orders orders = context.getBean(Orders.class);
				context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> orders.place("a"));
				assertThat(orders.flushes()).isZero();
				orders.place("b");
				assertThat(orders.flushes()).isOne();
			});
	}

	static class Orders {

		private final AtomicInteger flushes = new AtomicInteger();

		@Transactional(propagation = Propagation.NESTED)
		@Idempotent(name = "orders", key = "#p0")
		public Object place(String key) {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void flush() {
					Orders.this.flushes.incrementAndGet();
				}

			});
			return List.of(new Order());
		}

		public int flushes() {
			return this.flushes.get();
		}

	}

	@Entity
	static class Order {

		public long id;

	}

}
