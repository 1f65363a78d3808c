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
package dev.distributedlock.transaction;

import java.util.List;

import javax.sql.DataSource;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.autoconfigure.transaction.LockTransactionAutoConfiguration;
import jakarta.persistence.EntityManagerFactory;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionManagerCustomizationAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

/**
 * A real database with one table, as set up by Spring Boot, and the real engine on the
 * in-memory store. Data that is visible outside a transaction has been committed.
 */
final class Database {

	private final JdbcTemplate jdbc;

	private final LockMonitor locks;

	Database(JdbcTemplate jdbc, LockMonitor locks) {
		this.jdbc = jdbc;
		this.locks = locks;
		jdbc.execute("create table payment (payer varchar(20))");
	}

	static ApplicationContextRunner locks() {
		return new ApplicationContextRunner()
			.withPropertyValues("distributed-lock.store=in-memory", "distributed-lock.defaults.wait-time=20s")
			.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
					DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class,
					LockTransactionAutoConfiguration.class, AopAutoConfiguration.class,
					TransactionAutoConfiguration.class, TransactionManagerCustomizationAutoConfiguration.class));
	}

	static ApplicationContextRunner context() {
		return locks()
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
					DataSourceTransactionManagerAutoConfiguration.class, JdbcTemplateAutoConfiguration.class))
			.withBean(Database.class);
	}

	/** Returns a context that also has Hibernate, with one entity. */
	static ApplicationContextRunner context(Class<?> entity) {
		return context().withUserConfiguration(Jpa.class)
			.withBean(PersistenceManagedTypes.class, () -> PersistenceManagedTypes.of(entity.getName()));
	}

	void insert(String payer) {
		this.jdbc.update("insert into payment values (?)", payer);
	}

	List<String> payers() {
		return this.jdbc.queryForList("select payer from payment order by payer", String.class);
	}

	/** Returns whether a lock is held according to the store. */
	boolean locked(String name, Object... parts) {
		return this.locks.findHolder(LockKey.of(name, parts)).isPresent();
	}

	/** Returns the number of grants that this instance holds. */
	int held() {
		return this.locks.held().size();
	}

	@Configuration(proxyBeanMethods = false)
	static class Jpa {

		@Bean
		LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource source, PersistenceManagedTypes types) {
			LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
			factory.setDataSource(source);
			HibernateJpaVendorAdapter adapter = new HibernateJpaVendorAdapter();
			adapter.setGenerateDdl(true);
			factory.setJpaVendorAdapter(adapter);
			factory.setManagedTypes(types);
			return factory;
		}

		@Bean
		JpaTransactionManager transactionManager(EntityManagerFactory factory) {
			return new JpaTransactionManager(factory);
		}

	}

}
