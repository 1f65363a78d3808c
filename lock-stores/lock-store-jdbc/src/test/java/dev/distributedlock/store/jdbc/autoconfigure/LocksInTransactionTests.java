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

import java.lang.Thread.State;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockOperations;
import dev.distributedlock.TooManyWaitersException;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.WhenBusy;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.autoconfigure.transaction.LockTransactionAutoConfiguration;
import dev.distributedlock.interceptor.InvalidLockDeclarationException;
import dev.distributedlock.store.LockStore;
import jakarta.persistence.EntityManagerFactory;
import org.awaitility.Awaitility;
import org.h2.jdbc.JdbcConnection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for locks that live in the transaction of a method, while another store holds all
 * other locks.
 */
class LocksInTransactionTests {

	private static final int THREADS = 8;

	private static final int SALES = 25;

	private final ApplicationContextRunner runner = locks().withConfiguration(
			AutoConfigurations.of(TransactionLocksAutoConfiguration.class, DataSourceAutoConfiguration.class,
					DataSourceTransactionManagerAutoConfiguration.class, JdbcTemplateAutoConfiguration.class));

	@Test
	void salesThatReadAndWriteLoseNothing() {
		this.runner.withBean(Stock.class).run((context) -> {
			Stock stock = context.getBean(Stock.class);
			stock.create();
			CompletableFuture<?>[] buyers = IntStream.range(0, THREADS)
				.mapToObj((buyer) -> CompletableFuture.runAsync(() -> {
					for (int i = 0; i < SALES; i++) {
						stock.sell("grinder");
					}
				}))
				.toArray(CompletableFuture[]::new);
			CompletableFuture.allOf(buyers).get(60, TimeUnit.SECONDS);
			assertThat(stock.sold()).isEqualTo(THREADS * SALES);
		});
	}

	@Test
	void lockIsHeldUntilTheTransactionOfTheCallerIsOver() {
		this.runner.withBean(Stock.class).run((context) -> {
			Stock stock = context.getBean(Stock.class);
			stock.create();
			CountDownLatch locked = new CountDownLatch(1);
			CountDownLatch seen = new CountDownLatch(1);
			CompletableFuture<Void> holder = CompletableFuture.runAsync(() -> stock.hold("grinder", locked, seen));
			assertThat(locked.await(20, TimeUnit.SECONDS)).isTrue();
			assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> stock.tryOnce("grinder"))
				.withMessageContaining("another transaction holds it")
				.satisfies((ex) -> assertThat(ex.getMessage()).doesNotContain("grinder"));
			assertThat(stock.skip("grinder")).as("skipped").isEmpty();
			seen.countDown();
			holder.get(20, TimeUnit.SECONDS);
			stock.tryOnce("grinder");
		});
	}

	@Test
	void waitingCallsOccupyNoConnectionAndAreLimited() {
		this.runner
			.withPropertyValues("spring.datasource.hikari.maximum-pool-size=2",
					"spring.datasource.hikari.connection-timeout=1000", "distributed-lock.locks.stock.max-waiting=3")
			.withBean(Stock.class)
			.run((context) -> {
				Stock stock = context.getBean(Stock.class);
				stock.create();
				CountDownLatch locked = new CountDownLatch(1);
				CountDownLatch seen = new CountDownLatch(1);
				CompletableFuture<Void> holder = CompletableFuture.runAsync(() -> stock.hold("grinder", locked, seen));
				assertThat(locked.await(20, TimeUnit.SECONDS)).isTrue();
				List<Thread> threads = new ArrayList<>();
				List<CompletableFuture<Void>> buyers = IntStream.range(0, 3)
					.mapToObj((i) -> CompletableFuture.runAsync(() -> stock.sell("grinder"), (task) -> {
						threads.add(new Thread(task));
						threads.get(i).start();
					}))
					.toList();
				Awaitility.await()
					.until(() -> threads.stream().allMatch((buyer) -> buyer.getState() == State.TIMED_WAITING));
				assertThat(stock.sold()).isZero();
				assertThatExceptionOfType(TooManyWaitersException.class).isThrownBy(() -> stock.sell("grinder"))
					.withMessageContaining("distributed-lock.locks.stock.max-waiting");
				stock.sell("kettle");
				seen.countDown();
				holder.get(20, TimeUnit.SECONDS);
				CompletableFuture.allOf(buyers.toArray(CompletableFuture[]::new)).get(20, TimeUnit.SECONDS);
				assertThat(stock.sold()).isEqualTo(4);
			});
	}

	/**
	 * The database has released its lock. Before its time is up, the next call trusts the
	 * first one.
	 */
	@Test
	void callThatHangsAfterItsConnectionWasLostDoesNotBlockItsInstance() {
		this.runner.withPropertyValues("distributed-lock.locks.stock.wait-time=200ms")
			.withBean(Stock.class)
			.run((context) -> {
				Stock stock = context.getBean(Stock.class);
				stock.create();
				CountDownLatch locked = new CountDownLatch(1);
				CountDownLatch seen = new CountDownLatch(1);
				CompletableFuture<Void> lost = CompletableFuture.runAsync(() -> stock.lose("grinder", locked, seen));
				assertThat(locked.await(20, TimeUnit.SECONDS)).isTrue();
				stock.sell("grinder");
				stock.sell("grinder");
				assertThat(stock.sold()).isEqualTo(2);
				seen.countDown();
				assertThat(lost).failsWithin(20, TimeUnit.SECONDS);
			});
	}

	/** The first in line waits for its commit. */
	@Test
	void transactionThatHasTheLockTakesItAgainWhileOthersWait() {
		this.runner.withBean(Stock.class).run((context) -> {
			Stock stock = context.getBean(Stock.class);
			stock.create();
			CompletableFuture<Void> next = context.getBean(TransactionTemplate.class).execute((status) -> {
				stock.tryOnce("grinder");
				List<Thread> threads = new ArrayList<>();
				CompletableFuture<Void> buyer = CompletableFuture.runAsync(() -> stock.sell("grinder"), (task) -> {
					threads.add(new Thread(task));
					threads.get(0).start();
				});
				Awaitility.await().until(() -> threads.get(0).getState() == State.TIMED_WAITING);
				stock.tryOnce("grinder");
				return buyer;
			});
			next.get(20, TimeUnit.SECONDS);
			assertThat(stock.sold()).isOne();
		});
	}

	@Test
	void callWithoutATransactionIsRejected() {
		this.runner.withBean(NoTransaction.class)
			.run((context) -> assertThatExceptionOfType(IllegalTransactionStateException.class)
				.isThrownBy(() -> context.getBean(NoTransaction.class).sell("grinder"))
				.withMessageContaining("@Transactional"));
	}

	/**
	 * Its connection would be returned, with the lock, before that transaction commits.
	 */
	@Test
	void transactionOfAnotherDataSourceIsRejectedEvenIfThePoolHasAutoCommitOff() {
		TransactionTemplate elsewhere = new TransactionTemplate(
				new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:elsewhere")));
		this.runner.withPropertyValues("spring.datasource.hikari.auto-commit=false")
			.withBean(NoTransaction.class)
			.withBean(Stock.class)
			.run((context) -> {
				NoTransaction sales = context.getBean(NoTransaction.class);
				assertThatExceptionOfType(IllegalTransactionStateException.class)
					.isThrownBy(() -> elsewhere.executeWithoutResult((status) -> sales.sell("grinder")));
				context.getBean(Stock.class).tryOnce("grinder");
				context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> sales.sell("grinder"));
			});
	}

	@Test
	@Tag("merge")
	void transactionOfJpaIsAcceptedEvenIfThePoolHasAutoCommitOff() {
		this.runner.withPropertyValues("spring.datasource.hikari.auto-commit=false")
			.withUserConfiguration(Jpa.class)
			.withBean(Stock.class)
			.run((context) -> context.getBean(Stock.class).tryOnce("grinder"));
	}

	@Test
	void attributesOfLeasesAreRejectedAtStartup() {
		this.runner.withBean(WithLease.class)
			.run((context) -> assertThat(context).getFailure()
				.isInstanceOf(InvalidLockDeclarationException.class)
				.hasMessageContaining("leaseTime")
				.hasMessageContaining("permits"));
	}

	@Test
	void applicationNeedsNoStoreForThem() {
		this.runner.withPropertyValues("distributed-lock.store=none").withBean(Stock.class).run((context) -> {
			context.getBean(Stock.class).tryOnce("grinder");
			assertThat(context).doesNotHaveBean(LockStore.class).doesNotHaveBean(LockOperations.class);
			assertThat(context.getBean(JdbcTemplate.class)
				.queryForList("select table_name from information_schema.tables where table_schema = 'PUBLIC'",
						String.class))
				.containsExactly("DISTRIBUTED_LOCK_SLOT");
		});
	}

	@Test
	void lockWithALeaseIsRejectedAtStartupIfThereIsNoStore() {
		this.runner.withPropertyValues("distributed-lock.store=none")
			.withBean(Leased.class)
			.run((context) -> assertThat(context).getFailure()
				.isInstanceOf(InvalidLockDeclarationException.class)
				.hasMessageContainingAll("'stock'", "distributed-lock.store", "inTransaction = true"));
	}

	@Test
	void childContextWithoutItsOwnTransactionAdviceIsRejectedAtStartup() {
		withParent((child) -> child.withBean(Stock.class)
			.run((context) -> assertThat(context).getFailure()
				.isInstanceOf(InvalidLockDeclarationException.class)
				.hasMessageContainingAll("would be taken before the transaction begins",
						"@EnableTransactionManagement")));
		withParent((child) -> child.withUserConfiguration(OwnAdvice.class)
			.withBean(Stock.class)
			.run((context) -> context.getBean(Stock.class).tryOnce("grinder")));
	}

	/** Its transaction is that of its caller, whose advice does not matter. */
	@Test
	void childContextWithoutATransactionalMethodIsAccepted() {
		withParent((child) -> child.withBean(NoTransaction.class)
			.run((context) -> context.getBean(TransactionTemplate.class)
				.executeWithoutResult((status) -> context.getBean(NoTransaction.class).sell("grinder"))));
	}

	private void withParent(Consumer<ApplicationContextRunner> test) {
		locks()
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
					DataSourceTransactionManagerAutoConfiguration.class))
			.run((parent) -> test.accept(this.runner.withParent(parent)));
	}

	@Test
	void applicationWithoutADatabaseIsRejectedAtStartup() {
		locks().withBean(NoTransaction.class)
			.run((context) -> assertThat(context).getFailure()
				.isInstanceOf(InvalidLockDeclarationException.class)
				.hasMessageContaining("lock-store-jdbc"));
	}

	private static ApplicationContextRunner locks() {
		return new ApplicationContextRunner().withPropertyValues("distributed-lock.store=in-memory")
			.withConfiguration(AutoConfigurations.of(InMemoryLockStoreAutoConfiguration.class,
					DistributedLockAutoConfiguration.class, DistributedLockAopAutoConfiguration.class,
					LockTransactionAutoConfiguration.class, AopAutoConfiguration.class,
					TransactionAutoConfiguration.class, TransactionManagerCustomizationAutoConfiguration.class));
	}

	static class Stock {

		private final JdbcTemplate jdbc;

		Stock(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		void create() {
			this.jdbc.execute("create table sale (sold int)");
			this.jdbc.update("insert into sale values (0)");
		}

		Integer sold() {
			return this.jdbc.queryForObject("select sold from sale", Integer.class);
		}

		@Transactional
		@DistributedLock(name = "stock", key = "#p0", inTransaction = true, waitTime = "30s")
		public void sell(String sku) {
			this.jdbc.update("update sale set sold = ?", sold() + 1);
		}

		@Transactional
		@DistributedLock(name = "stock", key = "#p0", inTransaction = true)
		public void hold(String sku, CountDownLatch locked, CountDownLatch seen) {
			locked.countDown();
			try {
				assertThat(seen.await(20, TimeUnit.SECONDS)).isTrue();
			}
			catch (InterruptedException ex) {
				throw new IllegalStateException(ex);
			}
		}

		@Transactional
		@DistributedLock(name = "stock", key = "#p0", inTransaction = true)
		public void lose(String sku, CountDownLatch locked, CountDownLatch seen) {
			this.jdbc.execute((Connection connection) -> {
				connection.unwrap(JdbcConnection.class).close();
				return null;
			});
			hold(sku, locked, seen);
		}

		@Transactional
		@DistributedLock(name = "stock", key = "#p0", inTransaction = true, waitTime = "0")
		public void tryOnce(String sku) {
		}

		@Transactional
		@DistributedLock(name = "stock", key = "#p0", inTransaction = true, waitTime = "0", whenBusy = WhenBusy.SKIP)
		public Optional<String> skip(String sku) {
			return Optional.of(sku);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Jpa {

		@Bean
		LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource source) {
			LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
			factory.setDataSource(source);
			factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
			factory.setManagedTypes(PersistenceManagedTypes.of());
			return factory;
		}

		@Bean
		JpaTransactionManager transactionManager(EntityManagerFactory factory) {
			return new JpaTransactionManager(factory);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableTransactionManagement
	static class OwnAdvice {

	}

	static class NoTransaction {

		@DistributedLock(name = "stock", key = "#p0", inTransaction = true)
		public void sell(String sku) {
		}

	}

	static class Leased {

		@DistributedLock(name = "stock")
		public void sell() {
		}

	}

	static class WithLease {

		@Transactional
		@DistributedLock(name = "stock", inTransaction = true, leaseTime = "10s", permits = 2)
		public void sell() {
		}

	}

}
