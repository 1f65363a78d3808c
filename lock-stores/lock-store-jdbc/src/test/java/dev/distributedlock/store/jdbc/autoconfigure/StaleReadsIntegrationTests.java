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
package dev.distributedlock.store.jdbc.autoconfigure;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

import javax.sql.DataSource;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.transaction.LockTransactionAutoConfiguration;
import dev.distributedlock.testsupport.DatabaseServer;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.apache.ibatis.session.LocalCacheScope;
import org.apache.ibatis.session.SqlSessionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mybatis.spring.SqlSessionFactoryBean;
import org.mybatis.spring.SqlSessionTemplate;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests a transaction that checks the stock, acquires a transaction-scoped lock, and
 * checks again, while another one sells the last item. If it sells that item too, there
 * is a warning, and following the warning removes both.
 */
@Tag("merge")
@ExtendWith(OutputCaptureExtension.class)
class StaleReadsIntegrationTests {

	private static final String STALE = "reads under the lock may return older data";

	@ParameterizedTest
	@EnumSource
	@Tag("boot4")
	void sessionCacheOfMyBatisIsReported(LocalCacheScope scope, CapturedOutput output) {
		runner(DatabaseServer.POSTGRESQL).withBean(LocalCacheScope.class, () -> scope)
			.withUserConfiguration(MyBatis.class)
			.run((context) -> assertStale(context, scope == LocalCacheScope.SESSION, output,
					"local-cache-scope=statement"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "REPEATABLE_READ", "READ_COMMITTED" })
	void snapshotOfMySqlIsReported(String isolation, CapturedOutput output) {
		runner(DatabaseServer.MYSQL).withBean(JdbcStock.class)
			.withPropertyValues("spring.datasource.hikari.transaction-isolation=TRANSACTION_" + isolation)
			.run((context) -> assertStale(context, isolation.equals("REPEATABLE_READ"), output, "Use READ_COMMITTED"));
	}

	/** The statement that acquires the lock is the first query. */
	@ParameterizedTest
	@ValueSource(strings = { "REPEATABLE_READ", "READ_COMMITTED" })
	void snapshotOfPostgreSqlIsReportedEvenIfTheMethodBeginsTheTransaction(String isolation, CapturedOutput output) {
		runner(DatabaseServer.POSTGRESQL).withBean(JdbcStock.class)
			.withPropertyValues("spring.datasource.hikari.transaction-isolation=TRANSACTION_" + isolation)
			.run((context) -> assertThat(sales(context).sell()).isTrue());
		assertThat(output.getAll().contains("snapshot before the lock is granted"))
			.isEqualTo(isolation.equals("REPEATABLE_READ"));
	}

	@Test
	void entitiesAreReportedAndTheirUpdateIsRejected(CapturedOutput output) {
		runner(DatabaseServer.POSTGRESQL).withUserConfiguration(Jpa.class)
			.withBean(JpaStock.class)
			.run((context) -> assertThatExceptionOfType(OptimisticLockingFailureException.class)
				.isThrownBy(() -> isSoldTwice(context, Sales::sell)));
		assertThat(output).containsOnlyOnce("Sales.sell() takes lock [stock] after these entities were read");
	}

	/** A listener that has begun the transaction calls the method twice. */
	@Test
	@Tag("boot4")
	void readsAfterTheLockAreNotReported(CapturedOutput output) {
		runner(DatabaseServer.POSTGRESQL).withBean(LocalCacheScope.class, () -> LocalCacheScope.SESSION)
			.withUserConfiguration(MyBatis.class)
			.run((context) -> {
				Sales sales = sales(context);
				context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
					assertThat(sales.sell()).isTrue();
					assertThat(sales.sell()).isFalse();
				});
			});
		assertThat(output).doesNotContain(STALE);
	}

	@Test
	void methodThatBeginsItsOwnTransactionIsNotReported(CapturedOutput output) {
		runner(DatabaseServer.MYSQL).withBean(JdbcStock.class)
			.run((context) -> assertThat(isSoldTwice(context, Sales::sellSeparately)).isFalse());
		assertThat(output).doesNotContain(STALE);
	}

	private static void assertStale(ApplicationContext context, boolean stale, CapturedOutput output, String advice) {
		assertThat(isSoldTwice(context, Sales::sell)).as("sold twice").isEqualTo(stale);
		assertThat(output.getAll().lines().filter((line) -> line.contains("Sales.sell() takes"))).hasSize(stale ? 1 : 0)
			.allSatisfy((warning) -> assertThat(warning).contains(advice));
	}

	private static boolean isSoldTwice(ApplicationContext context, Predicate<Sales> sell) {
		Sales sales = sales(context);
		return Boolean.TRUE.equals(context.getBean(TransactionTemplate.class)
			.execute((status) -> context.getBean(Stock.class).items() > 0
					&& CompletableFuture.supplyAsync(sales::sell).join() && sell.test(sales)));
	}

	private static Sales sales(ApplicationContext context) {
		JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
		jdbc.execute("drop table if exists shelf");
		jdbc.execute("create table shelf (id int primary key, items int)");
		jdbc.execute("insert into shelf values (1, 1)");
		return context.getBean(Sales.class);
	}

	private static ApplicationContextRunner runner(DatabaseServer server) {
		server.assumePresent();
		return new ApplicationContextRunner()
			.withPropertyValues("distributed-lock.store=none", "distributed-lock.jdbc.initialize-schema=always",
					"spring.datasource.url=" + server.url(), "spring.datasource.username=" + server.user())
			.withConfiguration(AutoConfigurations.of(DistributedLockAutoConfiguration.class,
					DistributedLockAopAutoConfiguration.class, LockTransactionAutoConfiguration.class,
					TransactionLocksAutoConfiguration.class, AopAutoConfiguration.class,
					TransactionAutoConfiguration.class, DataSourceAutoConfiguration.class,
					DataSourceTransactionManagerAutoConfiguration.class, JdbcTemplateAutoConfiguration.class))
			.withBean(Sales.class);
	}

	interface Stock {

		@Select("select items from shelf")
		int items();

		@Update("update shelf set items = 0")
		void clear();

	}

	static class Sales {

		private final Stock stock;

		Sales(Stock stock) {
			this.stock = stock;
		}

		@Transactional
		@DistributedLock(name = "stock", inTransaction = true)
		public boolean sell() {
			boolean available = this.stock.items() > 0;
			this.stock.clear();
			return available;
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		@DistributedLock(name = "stock", inTransaction = true)
		public boolean sellSeparately() {
			return sell();
		}

	}

	record JdbcStock(JdbcTemplate jdbc) implements Stock {

		@Override
		public int items() {
			return Objects.requireNonNull(this.jdbc.queryForObject("select items from shelf", Integer.class));
		}

		@Override
		public void clear() {
			this.jdbc.update("update shelf set items = 0");
		}

	}

	static class JpaStock implements Stock {

		private final EntityManager entities;

		JpaStock(EntityManagerFactory factory) {
			this.entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
		}

		@Override
		public int items() {
			return this.entities.find(Shelf.class, 1).items;
		}

		@Override
		public void clear() {
			this.entities.find(Shelf.class, 1).items = 0;
		}

	}

	@Entity(name = "shelf")
	static class Shelf {

		@Id
		int id;

		int items;

	}

	@Configuration(proxyBeanMethods = false)
	static class Jpa {

		@Bean
		LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource source) {
			LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
			factory.setDataSource(source);
			factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
			factory.setManagedTypes(PersistenceManagedTypes.of(Shelf.class.getName()));
			return factory;
		}

		@Bean
		JpaTransactionManager transactionManager(EntityManagerFactory factory) {
			return new JpaTransactionManager(factory);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class MyBatis {

		@Bean
		Stock stock(DataSource source, LocalCacheScope scope) throws Exception {
			SqlSessionFactoryBean bean = new SqlSessionFactoryBean();
			bean.setDataSource(source);
			SqlSessionFactory factory = Objects.requireNonNull(bean.getObject());
			factory.getConfiguration().setLocalCacheScope(scope);
			factory.getConfiguration().addMapper(Stock.class);
			return new SqlSessionTemplate(factory).getMapper(Stock.class);
		}

	}

}
