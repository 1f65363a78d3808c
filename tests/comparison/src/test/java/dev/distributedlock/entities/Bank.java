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
package dev.distributedlock.entities;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.testsupport.DatabaseServer;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.SessionFactory;
import org.hibernate.Version;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.ServletWebRequest;

/**
 * A Spring Boot application with the {@link Mappings} and a locked service.
 */
final class Bank implements AutoCloseable {

	private static final AtomicLong numbers = new AtomicLong(1000);

	final DatabaseServer server;

	final EntityManager entities;

	final TransactionTemplate transactions;

	final JdbcTemplate jdbc;

	final Service service;

	private final ConfigurableApplicationContext context;

	private final EntityManagerFactory factory;

	private final ClassLoader loader;

	Bank(DatabaseServer server, boolean enhanced, String... properties) {
		server.assumePresent();
		this.server = server;
		this.loader = enhanced ? new EnhancingClassLoader() : Bank.class.getClassLoader();
		String excluded = ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((name) -> name.matches(".*\\.(redis|idempotency|data\\.jpa)\\..*"))
			.collect(Collectors.joining(","));
		this.context = new SpringApplicationBuilder(new DefaultResourceLoader(this.loader), Root.class, Service.class)
			.registerShutdownHook(false)
			.web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off", "distributed-lock.store=in-memory",
					"distributed-lock.jdbc.initialize-schema=always", "spring.datasource.url=" + server.url(),
					"spring.datasource.username=" + server.user(), "spring.jpa.hibernate.ddl-auto=create",
					"spring.jpa.properties.hibernate.generate_statistics=true",
					"spring.jpa.properties.hibernate.session.events.log=false")
			.properties(properties)
			// Takes precedence over the system property of .ci/older-boot.
			.initializers(TestPropertyValues.of("spring.autoconfigure.exclude=" + excluded)::applyTo)
			.initializers((GenericApplicationContext beans) -> beans.registerBean(PersistenceManagedTypes.class,
					this::managedTypes))
			.run();
		this.factory = this.context.getBean(EntityManagerFactory.class);
		this.entities = SharedEntityManagerCreator.createSharedEntityManager(this.factory);
		this.transactions = this.context.getBean(TransactionTemplate.class);
		this.jdbc = this.context.getBean(JdbcTemplate.class);
		this.service = this.context.getBean(Service.class);
		inTransaction(this::createTrigger);
	}

	private PersistenceManagedTypes managedTypes() {
		return PersistenceManagedTypes.of(Arrays.stream(Mappings.class.getClasses())
			.filter((type) -> type.isAnnotationPresent(Entity.class) && isSupported(type.getSimpleName()))
			.map(Class::getName)
			.toArray(String[]::new));
	}

	/** On MySQL, Hibernate 6 cannot store an embeddable as JSON. */
	private boolean isSupported(String mapping) {
		return !(mapping.equals("Aggregated") && isMySql() && Version.getVersionString().startsWith("6."));
	}

	private void createTrigger() {
		String trigger = "create trigger revise before update on triggered for each row ";
		if (isMySql()) {
			this.jdbc.execute(trigger + "set new.revision = old.revision + 1");
			return;
		}
		this.jdbc.execute("create or replace function revise() returns trigger language plpgsql as "
				+ "'begin new.revision = old.revision + 1; return new; end'");
		this.jdbc.execute(trigger + "execute function revise()");
	}

	boolean isMySql() {
		return this.server.equals(DatabaseServer.MYSQL);
	}

	<T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	/** Chooses a row that does not exist yet. */
	Row newRow(String mapping) {
		Class<? extends Account> type = ClassUtils
			.resolveClassName(Mappings.class.getName() + "$" + (isSupported(mapping) ? mapping : "Plain"), this.loader)
			.asSubclass(Account.class);
		return new Row(type, numbers.incrementAndGet());
	}

	Row insert(String mapping) {
		Row row = newRow(mapping);
		elsewhere((entities) -> entities.persist(row.create()));
		return row;
	}

	/** Unlike the shared entity manager, it adds and removes outside a transaction. */
	EntityManager bound() {
		return EntityManagerFactoryUtils.getTransactionalEntityManager(this.factory);
	}

	Account find(Row row) {
		return this.entities.find(row.type(), row.id());
	}

	/** Returns the committed value of a counter. */
	long stored(Row row, Account.Counter counter) {
		return stored(row, (account) -> account.get(counter));
	}

	/** Reads from the committed row, and returns {@code null} if there is none. */
	<T> T stored(Row row, Function<Account, T> reader) {
		List<T> result = new ArrayList<>();
		elsewhere((entities) -> {
			Account account = entities.find(row.type(), row.id());
			result.add((account != null) ? reader.apply(account) : null);
		});
		return result.get(0);
	}

	/** Commits a change as a previous holder of the lock does. */
	void rival(Row row, Consumer<Account> change) {
		elsewhere((entities) -> change.accept(entities.find(row.type(), row.id())));
	}

	/** Runs a transaction with another connection and persistence context. */
	void elsewhere(Consumer<EntityManager> work) {
		try (EntityManager entities = this.factory.createEntityManager()) {
			entities.getTransaction().begin();
			work.accept(entities);
			entities.getTransaction().commit();
		}
	}

	/** Runs a request with open session in view. */
	void inView(Runnable request) {
		OpenEntityManagerInViewInterceptor view = new OpenEntityManagerInViewInterceptor();
		view.setEntityManagerFactory(this.factory);
		ServletWebRequest web = new ServletWebRequest(new MockHttpServletRequest());
		view.preHandle(web);
		try {
			request.run();
		}
		finally {
			view.afterCompletion(web, null);
		}
	}

	void inTransaction(Runnable work) {
		this.transactions.executeWithoutResult((status) -> work.run());
	}

	/** Returns the number of statements that Hibernate prepares for some work. */
	long statementsOf(Runnable work) {
		SessionFactory sessions = this.factory.unwrap(SessionFactory.class);
		long before = sessions.getStatistics().getPrepareStatementCount();
		work.run();
		return sessions.getStatistics().getPrepareStatementCount() - before;
	}

	@Override
	public void close() {
		this.context.close();
	}

	record Row(Class<? extends Account> type, long number) {

		Account create() {
			Account account = BeanUtils.instantiateClass(this.type);
			account.open(this.number);
			return account;
		}

		Object id() {
			return BeanUtils.instantiateClass(this.type).open(this.number);
		}

	}

	@EnableAutoConfiguration
	public static class Root {

	}

	public static class Service {

		@Transactional
		@DistributedLock(name = "accounts", key = "#key")
		public void withLease(Object key, Runnable work) {
			work.run();
		}

		@DistributedLock(name = "accounts", key = "#key")
		public void withoutTransaction(Object key, Runnable work) {
			work.run();
		}

		@Transactional
		@DistributedLock(name = "rows", key = "#key", inTransaction = true)
		public void inTransaction(Object key, Runnable work) {
			work.run();
		}

	}

}
