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

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

import dev.distributedlock.LockContext;
import dev.distributedlock.annotation.DistributedLock;
import jakarta.transaction.Transactional.TxType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for locked methods that suspend the transaction of their caller, and for those
 * that only seem to.
 */
@ExtendWith(OutputCaptureExtension.class)
class OwnTransactionTests {

	private static final String WARNING = "inside transaction";

	private final ApplicationContextRunner runner = Database.context()
		.withPropertyValues("payments.timeout=30")
		.withBean(Payments.class);

	@Test
	void lockIsReleasedAfterTheCommitOfTheMethod(CapturedOutput output) {
		inTransaction(this.runner, (payments, database) -> {
			assertThat(payments.own("a")).containsExactly("commit true", "completion true");
			assertThat(database.payers()).containsExactly("a");
			assertThat(database.held()).isZero();
			assertThat(LockContext.leases()).isEmpty();
		});
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void lockIsReleasedAfterTheRollbackOfTheMethod() {
		inTransaction(this.runner, (payments, database) -> {
			assertThatIllegalStateException().isThrownBy(payments::failing);
			assertThat(database.payers()).isEmpty();
			assertThat(database.held()).isZero();
		});
	}

	@Test
	void eachWayToDeclareItReleases(CapturedOutput output) {
		this.runner.withBean(OnClass.class).withBean(Implementation.class).run((context) -> {
			Payments payments = context.getBean(Payments.class);
			List<Runnable> calls = List.of(payments::jakarta, payments::composed, payments::notSupported,
					payments::withPlaceholder, payments::severalLocks, context.getBean(OnClass.class)::pay,
					context.getBean(OnInterface.class)::pay);
			context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> calls.forEach((call) -> {
				call.run();
				assertThat(context.getBean(Database.class).held()).as("call %d", calls.indexOf(call)).isZero();
			}));
		});
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void lockOfAStageIsReleasedWhenItsWorkEnds() {
		inTransaction(this.runner, (payments, database) -> {
			CompletableFuture<String> work = new CompletableFuture<>();
			CompletableFuture<String> result = payments.stage(work);
			assertThat(database.held()).isOne();
			assertThat(LockContext.leases()).isEmpty();
			work.complete("done");
			assertThat(result.join()).isEqualTo("done");
			assertThat(database.held()).isZero();
		});
	}

	@Test
	void lockThatTheCallersTransactionKeepsStaysHeld() {
		inTransaction(this.runner, (payments, database) -> {
			payments.joining("before");
			payments.own("before");
			payments.own("after");
			payments.joining("after");
			assertThat(database.locked("payments", "before")).isTrue();
			assertThat(database.locked("payments", "after")).isTrue();
		});
	}

	@Test
	void evictionThatWaitsForTheCallersCommitKeepsTheLock() {
		this.runner.withUserConfiguration(Caching.class).withBean(Balances.class).run((context) -> {
			Database database = context.getBean(Database.class);
			Cache cache = context.getBean(CacheManager.class).getCache("balances");
			cache.put("a", 1);
			context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
				context.getBean(Balances.class).change("a");
				assertThat(cache.get("a")).as("the stale entry").isNotNull();
				assertThat(database.held()).isOne();
			});
			assertThat(cache.get("a")).isNull();
			assertThat(database.held()).isZero();
		});
	}

	@Test
	void savepointKeepsTheLock(CapturedOutput output) {
		inTransaction(this.runner, (payments, database) -> {
			payments.nested();
			assertThat(database.held()).isOne();
		});
		assertThat(output).containsOnlyOnce(WARNING);
	}

	/** The method can still write through the connection of its caller. */
	@Test
	void transactionOfAnotherManagerKeepsTheLock(CapturedOutput output) {
		this.runner.run((context) -> {
			Database database = context.getBean(Database.class);
			Payments payments = context.getBean(Payments.class);
			TransactionTemplate other = new TransactionTemplate(
					new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));
			other.executeWithoutResult((status) -> {
				payments.own("a");
				payments.notSupported();
				assertThat(database.held()).isEqualTo(2);
				// The method suspends only the inner one of two transactions.
				context.getBean(TransactionTemplate.class).executeWithoutResult((inner) -> {
					payments.own("b");
					assertThat(database.locked("payments", "b")).isTrue();
				});
			});
			assertThat(database.held()).isZero();
		});
		assertThat(output).containsOnlyOnce("Payments.own(String) takes lock [payments] " + WARNING);
	}

	@Test
	void transactionThatBeginsOutsideTheLockKeepsItUntilItsCommit(CapturedOutput output) {
		inTransaction(this.runner.withUserConfiguration(TransactionsFirst.class), (payments, database) -> {
			assertThat(payments.own("a")).containsExactly("commit true", "completion true");
			assertThat(database.held()).isZero();
		});
		assertThat(output).containsOnlyOnce(WARNING);
	}

	private static void inTransaction(ApplicationContextRunner runner, BiConsumer<Payments, Database> test) {
		runner.run((context) -> {
			Database database = context.getBean(Database.class);
			context.getBean(TransactionTemplate.class)
				.executeWithoutResult((status) -> test.accept(context.getBean(Payments.class), database));
			assertThat(database.held()).isZero();
		});
	}

	@Retention(RetentionPolicy.RUNTIME)
	@Transactional(propagation = Propagation.REQUIRES_NEW)
	@interface Independent {

	}

	static class Payments {

		private final Database database;

		Payments(Database database) {
			this.database = database;
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		@DistributedLock(name = "payments", key = "#payer")
		public List<String> own(String payer) {
			List<String> seen = new ArrayList<>();
			this.database.insert(payer);
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void afterCommit() {
					seen.add("commit " + Payments.this.database.locked("payments", payer));
				}

				@Override
				public void afterCompletion(int status) {
					seen.add("completion " + Payments.this.database.locked("payments", payer));
				}

			});
			return seen;
		}

		@Transactional
		@DistributedLock(name = "payments", key = "#payer")
		public void joining(String payer) {
		}

		@Independent
		@DistributedLock
		public void failing() {
			this.database.insert("a");
			throw new IllegalStateException("body");
		}

		@jakarta.transaction.Transactional(TxType.REQUIRES_NEW)
		@DistributedLock
		public void jakarta() {
		}

		@Independent
		@DistributedLock
		public void composed() {
		}

		@Transactional(propagation = Propagation.NOT_SUPPORTED)
		@DistributedLock
		public void notSupported() {
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW, timeoutString = "${payments.timeout}")
		@DistributedLock
		public void withPlaceholder() {
		}

		@Independent
		@DistributedLock(name = "accounts", key = "{1, 2}")
		@DistributedLock(name = "ledger")
		public void severalLocks() {
		}

		@Transactional(propagation = Propagation.NESTED)
		@DistributedLock
		public void nested() {
		}

		@Independent
		@DistributedLock
		public CompletableFuture<String> stage(CompletableFuture<String> work) {
			return work;
		}

	}

	@Transactional(propagation = Propagation.REQUIRES_NEW)
	static class OnClass {

		@DistributedLock
		public void pay() {
		}

	}

	@Transactional(propagation = Propagation.REQUIRES_NEW)
	interface OnInterface {

		void pay();

	}

	@Configuration(proxyBeanMethods = false)
	@EnableCaching
	static class Caching {

		@Bean
		CacheManager cacheManager() {
			return new TransactionAwareCacheManagerProxy(new ConcurrentMapCacheManager());
		}

	}

	static class Balances {

		@CacheEvict("balances")
		@Independent
		@DistributedLock(name = "balances", key = "#account")
		public void change(String account) {
		}

	}

	static class Implementation implements OnInterface {

		@Override
		@DistributedLock
		public void pay() {
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableTransactionManagement(order = 0)
	static class TransactionsFirst {

	}

}
