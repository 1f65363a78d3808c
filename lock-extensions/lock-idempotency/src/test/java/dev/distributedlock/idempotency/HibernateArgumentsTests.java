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

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import dev.distributedlock.idempotency.StoredDigestsTests.Bean;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that entities are compared by the data that is already loaded, and has the
 * samples of their stored digests (see {@link StoredDigestsTests}).
 */
@Tag("merge")
class HibernateArgumentsTests {

	private static SessionFactory sessions;

	@BeforeAll
	static void start() {
		sessions = new Configuration().addAnnotatedClass(Customer.class)
			.setProperty("jakarta.persistence.jdbc.url", "jdbc:h2:mem:proxies")
			.setProperty("hibernate.hbm2ddl.auto", "create")
			.setProperty("hibernate.generate_statistics", "true")
			.buildSessionFactory();
		sessions.inTransaction((session) -> {
			session.persist(customer(2, "4222"));
			Customer first = customer(1, "4111");
			first.referrer = session.getReference(Customer.class, 2L);
			session.persist(first);
		});
	}

	@AfterAll
	static void stop() {
		sessions.close();
	}

	@Test
	void nothingIsLoaded() {
		sessions.inTransaction((session) -> {
			Customer customer = session.find(Customer.class, 1L);
			sessions.getStatistics().clear();
			request(List.of(customer, customer.referrer, customer.cards, new Cards(customer.cards)));
			assertThat(sessions.getStatistics().getPrepareStatementCount()).isZero();
		});
	}

	@Test
	void retryMatchesWhateverHasBeenLoadedMeanwhile() {
		String reference = request((session) -> session.getReference(Customer.class, 1L));
		Customer detached = sessions.fromTransaction((session) -> session.find(Customer.class, 1L));
		String complete = request((session) -> {
			Customer customer = session.getReference(Customer.class, 1L);
			assertThat(customer.getCards()).isNotEmpty();
			Hibernate.initialize(session.getReference(Customer.class, 2L));
			return customer;
		});
		assertThat(RequestDigests.isSame(reference, request(detached))).isTrue();
		assertThat(RequestDigests.isSame(reference, complete)).isTrue();
		assertThat(RequestDigests.isSame(complete, request(detached))).isTrue();
	}

	@Test
	void lazyValuesOfOtherEntitiesDiffer() {
		assertDiffer(request((session) -> session.getReference(Customer.class, 1L)),
				request((session) -> session.getReference(Customer.class, 2L)));
		assertDiffer(request((session) -> session.getReference(Customer.class, 1L)),
				request((session) -> session.find(Customer.class, 2L)));
		assertDiffer(request((session) -> session.find(Customer.class, 1L).cards),
				request((session) -> session.find(Customer.class, 2L).cards));
		assertDiffer(request((session) -> session.find(Customer.class, 1L).cards), request(List.of("4222")));
	}

	@Test
	void additionsToACollectionThatIsNotLoadedCount() {
		assertDiffer(request((session) -> referring(session, "4333")),
				request((session) -> referring(session, "4444")));
	}

	private static Customer referring(Session session, String card) {
		Customer customer = session.find(Customer.class, 2L);
		customer.referred.add(customer(3, card));
		assertThat(Hibernate.isInitialized(customer.referred)).isFalse();
		return customer;
	}

	@Test
	void viewsOfACollectionThatIsNotLoadedDifferInTheirOtherState() {
		assertDiffer(request((session) -> withCard(session, "4333")), request((session) -> withCard(session, "4444")));
		assertDiffer(request((session) -> Collections.unmodifiableList(session.find(Customer.class, 1L).cards)),
				request((session) -> Collections.unmodifiableList(session.find(Customer.class, 2L).cards)));
	}

	private static List<String> withCard(Session session, String card) {
		List<String> cards = session.find(Customer.class, 1L).cards;
		return Collections.unmodifiableList(new AbstractList<>() {

			@Override
			public String get(int index) {
				return (index > 0) ? cards.get(index - 1) : card;
			}

			@Override
			public int size() {
				return cards.size() + 1;
			}

		});
	}

	@Test
	void servicesInEnumsAndInFieldsThatAreNotDataAreNotSearched() {
		assertThat(LoadedEntities.findIn(new Command(Kind.PAY, Optional.of(customer(1, "4111"))), Set.of("service")))
			.isEmpty();
		assertThat(LoadedEntities.findIn(new Command(Kind.PAY, ""), Set.of())).isEmpty();
		assertThat(LoadedEntities.findIn(new Command(Kind.PAY, customer(1, "4111")), Set.of("service")))
			.contains(Customer.class);
	}

	/** A request body may be an entity, with or without an ID. */
	@Test
	void entitiesWithTheSameIdAndOtherDataDiffer() {
		assertDiffer(request(customer(1, "4111")), request(customer(1, "4222")));
	}

	@Test
	void digestsOfEntitiesDoNotChange() {
		assertDigests(lines((session) -> customer(1, "4111")), """
				value OYPu33ussyJBiHzd
				value.cards OSpp9LGLcuoqKKLi
				value.number cuKKk94I3rBtaL0y
				value.referred j35pBAqsfTY54qZr
				value.referrer 8FqPGDEBumkzLR7S""");
		assertDigests(lines((session) -> session.getReference(Customer.class, 1L)), """
				value OYPu33ussyJBiHzd
				value.number cuKKk94I3rBtaL0y""");
		assertDigests(lines((session) -> session.find(Customer.class, 1L)), """
				value OYPu33ussyJBiHzd
				value.cards@added j35pBAqsfTY54qZr
				value.cards@owner XKBqSgp4_h7kzZ1z
				value.number cuKKk94I3rBtaL0y
				value.referred@added j35pBAqsfTY54qZr
				value.referred@owner b-Aj04ra7XvWln6p
				value.referrer mpwhfoTqIPZ-N_8U
				value.referrer.number tfgPudyGChKxJ0sD""");
		assertDigests(lines((session) -> {
			Customer proxy = session.getReference(Customer.class, 2L);
			assertThat(proxy.getCards()).isNotEmpty();
			return proxy;
		}), """
				value OYPu33ussyJBiHzd
				value.cards _Gbxj0GZinPZgDWe
				value.cards@added j35pBAqsfTY54qZr
				value.cards@owner oEIjbg_9KtHOHyTI
				value.number tfgPudyGChKxJ0sD
				value.referred@added j35pBAqsfTY54qZr
				value.referred@owner mv5nmWOUvY-ziLrz
				value.referrer 8FqPGDEBumkzLR7S""");
	}

	@Test
	void digestsOfLazyCollectionsDoNotChange() {
		assertDigests(lines(HibernateArgumentsTests::cards), """
				value@added j35pBAqsfTY54qZr
				value@owner XKBqSgp4_h7kzZ1z""");
		assertDigests(lines((session) -> referring(session, "4333").referred), """
				value@added zwbs3UnZN7EC_Cm5
				value@added.cards JHcfLZ0FrrLqK0Oi
				value@added.number Fpiewe7tBY0mSViv
				value@added.referred j35pBAqsfTY54qZr
				value@added.referrer 8FqPGDEBumkzLR7S
				value@owner mv5nmWOUvY-ziLrz""");
	}

	@Test
	void digestsOfViewsOfLazyCollectionsDoNotChange() {
		assertDigests(lines((session) -> Collections.unmodifiableList(cards(session))), """
				value@added j35pBAqsfTY54qZr
				value@owner XKBqSgp4_h7kzZ1z""");
		assertDigests(lines((session) -> Collections.synchronizedCollection(new View(cards(session)))), """
				value@added j35pBAqsfTY54qZr
				value@owner XKBqSgp4_h7kzZ1z""");
		assertDigests(lines((session) -> withCard(session, "4333")), "value RlRxqf9VBor-FBuR");
		assertDigests(lines((session) -> {
			Hibernate.initialize(cards(session));
			return Collections.unmodifiableList(cards(session));
		}), """
				value SRT1hP0iJonMdXch
				value@added j35pBAqsfTY54qZr
				value@owner XKBqSgp4_h7kzZ1z""");
	}

	/** Neither the getter of the list nor {@code hashCode()} is called. */
	@Test
	void digestsOfALazilyCreatedListAndACachedHashCodeBesideAnEntityDoNotChange() {
		assertDigests(lines((session) -> List.of(new Bean(), session.getReference(Customer.class, 1L))), """
				value hnVAXEJtVAOWizKb
				value.hash n25jqvAL91kKFTGm
				value.name Zk_AqJJphjcfbsTQ
				value.notes 8FqPGDEBumkzLR7S
				value.number cuKKk94I3rBtaL0y
				value.secret VlYdgjKRGLJYO2ep""");
		assertDigests(lines((session) -> List.of(new Bean(), Collections.unmodifiableList(cards(session)))), """
				value 6YACrS-BOmhzByI-
				value.hash n25jqvAL91kKFTGm
				value.name Zk_AqJJphjcfbsTQ
				value.notes 8FqPGDEBumkzLR7S
				value.secret VlYdgjKRGLJYO2ep
				value@added j35pBAqsfTY54qZr
				value@owner XKBqSgp4_h7kzZ1z""");
	}

	@Test
	void digestsBesideAnIgnoredEntityDoNotChange() {
		assertDigests(StoredDigestsTests.lines("any", List.of(new Bean(), new Command(Kind.PAY, customer(1, "4111"))),
				"value.service"), """
						value ls5bkQ2lYDp-geVZ
						value.hash n25jqvAL91kKFTGm
						value.kind UOMMQwEDmU7EjGHS
						value.name Zk_AqJJphjcfbsTQ
						value.notes 8FqPGDEBumkzLR7S
						value.secret VlYdgjKRGLJYO2ep""");
	}

	private static List<String> cards(Session session) {
		return session.find(Customer.class, 1L).cards;
	}

	private static String lines(Function<Session, Object> argument) {
		return sessions.fromSession((session) -> StoredDigestsTests.lines(argument.apply(session)));
	}

	private static void assertDigests(String actual, String expected) {
		StoredDigestsTests.assertDigests(actual, expected);
	}

	private static void assertDiffer(String one, String other) {
		assertThat(RequestDigests.isSame(one, other)).isFalse();
	}

	private static Customer customer(long id, String card) {
		Customer customer = new Customer();
		customer.number = id;
		customer.cards.add(card);
		return customer;
	}

	private static String request(Function<Session, Object> argument) {
		return sessions.fromSession((session) -> request(argument.apply(session)));
	}

	private static String request(Object argument) {
		return RequestDigests.of(ClassUtils.getMethod(Choices.class, "describe", Object.class), "7",
				new Object[] { argument }, Set.of(), List.of());
	}

	@Entity(name = "customer")
	static class Customer {

		@Id
		long number;

		@ManyToOne(fetch = FetchType.LAZY)
		Customer referrer;

		@OneToMany(mappedBy = "referrer")
		List<Customer> referred = new ArrayList<>();

		@ElementCollection
		List<String> cards = new ArrayList<>();

		List<String> getCards() {
			return List.copyOf(this.cards);
		}

	}

	enum Kind {

		PAY;

		@SuppressWarnings({ "ImmutableEnumChecker", "unused" })
		private final Customer cached = new Customer();

	}

	record Command(Kind kind, Object service) {
	}

	static class View extends AbstractList<String> {

		private final List<String> all;

		View(List<String> all) {
			this.all = all;
		}

		@Override
		public String get(int index) {
			return this.all.get(index);
		}

		@Override
		public int size() {
			return this.all.size();
		}

	}

	record Cards(List<String> all) {

		List<String> getAll() {
			return List.copyOf(this.all);
		}

	}

}
