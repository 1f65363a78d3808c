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

import java.util.ArrayList;
import java.util.List;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.hibernate.proxy.HibernateProxy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("merge")
class HibernateArgumentsTests {

	@Test
	void lazyProxyAndCollectionAreComparedByTheirData() {
		try (SessionFactory sessions = new Configuration().addAnnotatedClass(Customer.class)
			.setProperty("jakarta.persistence.jdbc.url", "jdbc:h2:mem:proxies")
			.setProperty("hibernate.hbm2ddl.auto", "create")
			.buildSessionFactory()) {
			sessions.inTransaction((session) -> session.persist(customer("4111")));
			sessions.inTransaction((session) -> {
				Customer proxy = session.getReference(Customer.class, 1L);
				assertThat(proxy).isInstanceOf(HibernateProxy.class);
				assertThat(request(proxy)).isEqualTo(request(customer("4111"))).isNotEqualTo(request(customer("4222")));
			});
		}
	}

	private static Customer customer(String card) {
		Customer customer = new Customer();
		customer.cards.add(card);
		return customer;
	}

	private static String request(Object argument) {
		return RequestDigests.of(ClassUtils.getMethod(Choices.class, "describe", Object.class), "7",
				new Object[] { argument });
	}

	@Entity(name = "customer")
	static class Customer {

		@Id
		long id = 1;

		@ElementCollection
		List<String> cards = new ArrayList<>();

	}

}
