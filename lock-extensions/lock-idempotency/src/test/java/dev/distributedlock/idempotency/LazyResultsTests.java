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

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

import javax.sql.DataSource;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.distributedlock.idempotency.IdempotencyAutoConfigurationTests.Application;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.PreUpdate;
import org.hibernate.Hibernate;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.CreationTimestamp;
import org.hibernate.engine.spi.PersistentAttributeInterceptable;
import org.hibernate.engine.spi.PersistentAttributeInterceptor;
import org.hibernate.stat.Statistics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that storing a result does not load rows that the method has changed but not
 * flushed. A collection that is loaded with a removed element cancels its removal.
 */
@Tag("merge")
class LazyResultsTests {

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void removalIsKeptIfTheResultShowsALazyCollection(boolean inCallersTransaction) {
		assertRemovalIsKept(inCallersTransaction, (item) -> item.bill.items, "[{\"id\":2}]");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void removalIsKeptIfTheResultWrapsALazyCollection(boolean inCallersTransaction) {
		assertRemovalIsKept(inCallersTransaction, (item) -> Collections.unmodifiableList(item.bill.items),
				"[{\"id\":2}]");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void removalIsKeptIfAGetterReadsAHiddenCollection(boolean inCallersTransaction) {
		assertRemovalIsKept(inCallersTransaction, (item) -> item.bill, "{\"size\":1}");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void removalIsKeptIfAProxyHasAnEagerCollection(boolean inCallersTransaction) {
		assertRemovalIsKept(inCallersTransaction, (item) -> new Weight(item.parcel), "{\"size\":1}");
	}

	private void assertRemovalIsKept(boolean inCallersTransaction, Function<Item, Object> result, String json) {
		run((shop) -> {
			Supplier<Object> call = () -> shop.call((entities) -> {
				Item item = entities.find(Item.class, 1L);
				entities.remove(item);
				return result.apply(item);
			});
			Object first = inCallersTransaction ? shop.inTransaction(call) : call.get();
			assertThat(shop.ids("item")).containsExactly(2L);
			assertThat(List.of(first, call.get())).map(shop::json).containsOnly(json);
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void removalIsKeptIfAnEnhancedEntityHasAnEagerCollection(boolean inCallersTransaction) {
		run(List.of(Crate.class, Label.class), """
				insert into crate (id) values (1);
				insert into label (id, crate_id) values (1, 1), (2, 1)""", (shop) -> {
			Supplier<Object> call = () -> shop.call((entities) -> {
				Label label = entities.find(Label.class, 1L);
				entities.remove(label);
				assertThat(label.crate).isExactlyInstanceOf(Crate.class)
					.matches(Predicate.not(Hibernate::isInitialized));
				return label.crate;
			});
			Object first = inCallersTransaction ? shop.inTransaction(call) : call.get();
			assertThat(shop.ids("label")).containsExactly(2L);
			assertThat(List.of(first, call.get())).map(shop::json).containsOnly("{\"size\":1}");
		});
	}

	@Test
	void flushOfAGettersQueryMayLoadInACascade() {
		assertGetterCanQuery((entities) -> entities.find(Bill.class, 1L).items.remove(0), 1);
	}

	@Test
	void flushOfAGettersQueryMayLoadInACallback() {
		assertGetterCanQuery((entities) -> {
			entities.find(Item.class, 1L).bill = null;
			addItem(entities, 3);
		}, 3);
	}

	private void assertGetterCanQuery(Consumer<EntityManager> change, int count) {
		run((shop) -> {
			Supplier<Object> call = () -> shop.call((entities) -> {
				change.accept(entities);
				return new ItemCount(entities, entities.find(Bill.class, 1L));
			});
			shop.inTransaction(call);
			assertThat(shop.ids("item")).hasSize(count);
			assertThat(shop.json(call.get())).isEqualTo("{\"count\":" + count + "}");
		});
	}

	@Test
	void newElementIsInTheResponseAndInItsReplay() {
		run((shop) -> {
			Supplier<Object> call = () -> shop.call((entities) -> addItem(entities, 3).bill);
			assertThat(List.of(shop.inTransaction(call), call.get())).map(shop::json).containsOnly("{\"size\":3}");
		});
	}

	@Test
	void resultThatNeedsAGeneratedValueIsReplayed() {
		run((shop) -> {
			Supplier<Object> call = () -> shop.call((entities) -> new Age(addItem(entities, 3)));
			assertThat(List.of(shop.inTransaction(call), call.get())).map(shop::json).containsOnly("{\"old\":false}");
		});
	}

	@Test
	void callersTransactionIsNotFlushedForAssociationsThatStayUnloaded() {
		run((shop) -> shop.inTransaction(() -> {
			shop.call((entities) -> addItem(entities, 3));
			// The caller's own loads are not affected either.
			assertThat(shop.entities().find(Bill.class, 1L).items).hasSize(2);
			return assertThat(shop.statistics().getFlushCount()).isZero();
		}));
	}

	@Test
	void failedFlushFailsTheCall() {
		run((shop) -> {
			assertThatExceptionOfType(DataIntegrityViolationException.class)
				.isThrownBy(() -> shop.inTransaction(() -> shop.call((entities) -> addItem(entities, 2).bill)));
			assertThat(shop.call((entities) -> "again")).isEqualTo("again");
		});
	}

	private static Item addItem(EntityManager entities, long id) {
		Item item = new Item();
		item.id = id;
		item.bill = entities.find(Bill.class, 1L);
		entities.persist(item);
		return item;
	}

	private static void run(Consumer<Shop> test) {
		run(List.of(Bill.class, Parcel.class, Item.class), """
				insert into bill (id) values (1);
				insert into parcel (id) values (1);
				insert into item (id, bill_id, parcel_id, created) values (1, 1, 1, now()), (2, 1, 1, now())""", test);
	}

	private static void run(List<Class<?>> entities, String rows, Consumer<Shop> test) {
		String[] names = entities.stream().map(Class::getName).toArray(String[]::new);
		new ApplicationContextRunner().withUserConfiguration(Jpa.class, Application.class)
			.withPropertyValues("distributed-lock.store=none", "spring.datasource.generate-unique-name=true")
			.withBean(PersistenceManagedTypes.class, () -> PersistenceManagedTypes.of(names))
			.withBean(Calls.class)
			.run((context) -> {
				context.getBean(JdbcTemplate.class).execute(rows);
				test.accept(new Shop(context));
			});
	}

	private record Shop(ApplicationContext context) {

		Object call(Function<EntityManager, Object> work) {
			return this.context.getBean(Calls.class).call("key", () -> work.apply(entities()));
		}

		Object inTransaction(Supplier<Object> work) {
			return this.context.getBean(TransactionTemplate.class).execute((status) -> work.get());
		}

		EntityManager entities() {
			return SharedEntityManagerCreator
				.createSharedEntityManager(this.context.getBean(EntityManagerFactory.class));
		}

		Statistics statistics() {
			return this.context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class).getStatistics();
		}

		List<Long> ids(String table) {
			return this.context.getBean(JdbcTemplate.class).queryForList("select id from " + table, Long.class);
		}

		String json(Object value) {
			return JsonMapper.shared().writeValueAsString(value);
		}

	}

	static class Calls {

		@Transactional
		@Idempotent(name = "calls", key = "#p0", ignore = "work")
		public Object call(String key, Supplier<Object> work) {
			return work.get();
		}

	}

	@Entity(name = "bill")
	static class Bill {

		@Id
		long id;

		@OneToMany(mappedBy = "bill", cascade = CascadeType.ALL, orphanRemoval = true)
		List<Item> items;

		public int getSize() {
			return this.items.size();
		}

	}

	@Entity(name = "parcel")
	static class Parcel {

		@Id
		long id;

		@OneToMany(mappedBy = "parcel", cascade = CascadeType.ALL, fetch = FetchType.EAGER)
		List<Item> items;

		int size() {
			return this.items.size();
		}

	}

	@Entity(name = "item")
	static class Item {

		@Id
		public long id;

		@CreationTimestamp
		Instant created;

		@ManyToOne
		Bill bill;

		@ManyToOne(fetch = FetchType.LAZY)
		Parcel parcel;

		@OneToMany(cascade = CascadeType.ALL)
		List<Item> parts;

		@PreUpdate
		void loadParcel() {
			Hibernate.initialize(this.parcel);
		}

	}

	/** Has the members that Hibernate's bytecode enhancement adds for lazy loading. */
	@Entity(name = "crate")
	static class Crate implements PersistentAttributeInterceptable {

		@Id
		long id;

		@OneToMany(mappedBy = "crate", cascade = CascadeType.ALL, fetch = FetchType.EAGER)
		List<Label> labels;

		transient PersistentAttributeInterceptor interceptor;

		public int getSize() {
			return ((List<?>) this.interceptor.readObject(this, "labels", this.labels)).size();
		}

		@Override
		public PersistentAttributeInterceptor $$_hibernate_getInterceptor() {
			return this.interceptor;
		}

		@Override
		public void $$_hibernate_setInterceptor(PersistentAttributeInterceptor interceptor) {
			this.interceptor = interceptor;
		}

	}

	@Entity(name = "label")
	static class Label {

		@Id
		long id;

		@ManyToOne(fetch = FetchType.LAZY)
		Crate crate;

	}

	record ItemCount(@JsonIgnore EntityManager entities, @JsonIgnore Bill bill) {

		public long getCount() {
			return this.entities.createQuery("select count(i) from item i", Long.class).getSingleResult();
		}

	}

	record Weight(@JsonIgnore Parcel parcel) {

		public int getSize() {
			return this.parcel.size();
		}

	}

	record Age(@JsonIgnore Item item) {

		public boolean isOld() {
			return this.item.created.isBefore(Instant.EPOCH);
		}

	}

	static class Jpa {

		@Bean
		LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource source, PersistenceManagedTypes types) {
			LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
			factory.setDataSource(source);
			factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
			factory.setManagedTypes(types);
			factory.getJpaPropertyMap().put("hibernate.hbm2ddl.auto", "create");
			factory.getJpaPropertyMap().put("hibernate.generate_statistics", true);
			return factory;
		}

		@Bean
		JpaTransactionManager transactionManager(EntityManagerFactory factory) {
			return new JpaTransactionManager(factory);
		}

	}

}
