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
