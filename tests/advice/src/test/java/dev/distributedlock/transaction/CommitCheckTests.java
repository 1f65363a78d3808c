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

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import javax.sql.DataSource;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for transactions that begin under a lock which is lost before they commit. Leases
 * end after 50 ms and are not renewed, unless something must happen before that.
 */
@ExtendWith(OutputCaptureExtension.class)
class CommitCheckTests {

	private final ApplicationContextRunner runner = Database.context()
		.withPropertyValues("distributed-lock.defaults.lease-time=50ms", "distributed-lock.defaults.renew=false")
		.withBean(Payments.class)
		.withBean(Ledger.class);

	@Test
	void writesOfAHolderThatHasLostItsLockAreRolledBack() {
		this.runner.run((context) -> {
			assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> context.getBean(Payments.class).late())
				.withMessageContaining("is rolled back instead of being committed")
				.withMessageContaining("Payments.late")
				.withMessageContaining("expired without a successful renewal");
			assertThat(context.getBean(Database.class).payers()).isEmpty();
		});
	}

	@Test
	void lossInASavepointRollsBackTheWholeTransaction() {
		this.runner.withPropertyValues("distributed-lock.defaults.lease-time=2s").run((context) -> {
			Payments payments = context.getBean(Payments.class);
			assertThatExceptionOfType(LockLostException.class)
				.isThrownBy(() -> context.getBean(TransactionTemplate.class)
					.executeWithoutResult((status) -> assertThatExceptionOfType(LockLostException.class)
						.isThrownBy(payments::nested)))
				.withMessageContaining("is rolled back instead of being committed");
			assertThat(context.getBean(Database.class).payers()).isEmpty();
		});
	}

	@Test
	void writesInTimeAreCommitted() {
		this.runner.withPropertyValues("distributed-lock.defaults.lease-time=30s").run((context) -> {
			context.getBean(Payments.class).inTime();
			assertThat(context.getBean(Database.class).payers()).containsExactly("in time");
		});
	}

	@Test
	void nextHolderWritesAndTheStaleOneDoesNot() {
		this.runner.run((context) -> {
			Payments payments = context.getBean(Payments.class);
			assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> payments.overtaken(payments));
			assertThat(context.getBean(Database.class).payers()).containsExactly("next");
		});
	}

	@Test
	void lockThatTheStoreHasForgottenRollsBack() {
		this.runner
			.withPropertyValues("distributed-lock.defaults.lease-time=6s", "distributed-lock.defaults.renew=true")
			.run((context) -> {
				InMemoryLockStore store = context.getBean(InMemoryLockStore.class);
				assertThatExceptionOfType(LockLostException.class)
					.isThrownBy(() -> context.getBean(Payments.class).forgotten(store))
					.withMessageContaining("the store reports that it is no longer held");
				assertThat(context.getBean(Database.class).payers()).isEmpty();
			});
	}

	@Test
	void transactionOfAnotherBeanIsCheckedToo() {
		this.runner.withPropertyValues("distributed-lock.defaults.lease-time=2s").run((context) -> {
			assertThatExceptionOfType(LockLostException.class)
				.isThrownBy(() -> context.getBean(Ledger.class).inTheMiddle())
				// A caller that retries would write the first one again.
				.matches(LockLostException::workMayHaveTakenEffect);
			// The first of the two was committed before the loss.
			assertThat(context.getBean(Database.class).payers()).containsExactly("before");
		});
	}

	@Test
	void newTransactionWithinAnotherIsRolledBackWithIt() {
		this.runner.run((context) -> {
			assertThatExceptionOfType(LockLostException.class)
				.isThrownBy(() -> context.getBean(Ledger.class).twoTransactions());
			assertThat(context.getBean(Database.class).payers()).isEmpty();
		});
	}

	@Test
	void methodExceptionIsNotMasked() {
		this.runner.run((context) -> {
			assertThatIllegalStateException().isThrownBy(() -> context.getBean(Payments.class).failing())
				.withMessage("body");
			assertThat(context.getBean(Database.class).payers()).isEmpty();
		});
	}

	@Test
	void transactionOfCodeUnderALockIsChecked() {
		this.runner.run((context) -> {
			LockOperations locks = context.getBean(LockOperations.class);
			TransactionTemplate transaction = new TransactionTemplate(
					context.getBean(PlatformTransactionManager.class));
			Database database = context.getBean(Database.class);
			assertThatExceptionOfType(LockLostException.class)
				.isThrownBy(() -> locks.execute(LockRequest.of("orders"), (lease) -> transaction.execute((status) -> {
					database.insert("template");
					return awaitLoss();
				})));
			assertThat(database.payers()).isEmpty();
		});
	}

	@Test
	void rollbackReportsThatNothingWasDone() {
		this.runner.run((context) -> {
			assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> context.getBean(Payments.class).late())
				.satisfies((ex) -> assertThat(ex.workMayHaveTakenEffect()).isFalse());
			assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> context.getBean(Payments.class).plain())
				.satisfies((ex) -> assertThat(ex.workMayHaveTakenEffect()).isTrue());
		});
	}

	@Test
	void forgottenManualLeaseDoesNotAffectLaterTransactions() {
		this.runner.run((context) -> {
			LockLease forgotten = context.getBean(LockRegistry.class).acquire(LockRequest.of("forgotten"));
			awaitLoss();
			Database database = context.getBean(Database.class);
			context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> database.insert("later"));
			assertThat(database.payers()).containsExactly("later");
			assertThatExceptionOfType(LockLostException.class).isThrownBy(forgotten::close);
		});
	}

	@Test
	void manualLeaseLostInATransactionRollsItBack() {
		this.runner.run((context) -> {
			LockLease lease = context.getBean(LockRegistry.class)
				.acquire(LockRequest.of("by hand").leaseTime(Duration.ofSeconds(2)));
			Database database = context.getBean(Database.class);
			assertThatExceptionOfType(LockLostException.class)
				.isThrownBy(() -> context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
					database.insert("by hand");
					awaitLoss();
				}));
			assertThat(database.payers()).isEmpty();
			assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
		});
	}

	@Test
	void lossBeforeTheTransactionCountsInASection() {
		this.runner.run((context) -> {
			LockOperations locks = context.getBean(LockOperations.class);
			Database database = context.getBean(Database.class);
			assertThatExceptionOfType(LockLostException.class)
				.isThrownBy(() -> locks.execute(LockRequest.of("orders"), (lease) -> {
					awaitLoss();
					return context.getBean(TransactionTemplate.class).execute((status) -> {
						database.insert("section");
						return "done";
					});
				}));
			assertThat(database.payers()).isEmpty();
		});
	}

	@Test
	void transactionOnTheThreadThatRunsAStageIsChecked() {
		this.runner.run((context) -> {
			assertThatExceptionOfType(CompletionException.class)
				.isThrownBy(() -> context.getBean(Payments.class).stage().join())
				.withCauseInstanceOf(LockLostException.class);
			assertThat(context.getBean(Database.class).payers()).isEmpty();
		});
	}

	@Test
	void lossThatTheCallerHasCaughtRollsItsTransactionBack() {
		this.runner.run((context) -> {
			Payments payments = context.getBean(Payments.class);
			assertThatExceptionOfType(LockLostException.class)
				.isThrownBy(
						() -> context.getBean(TransactionTemplate.class)
							.executeWithoutResult((status) -> assertThatExceptionOfType(LockLostException.class)
								.isThrownBy(payments::plain)
								.withNoCause()))
				.withMessageContaining("is rolled back instead of being committed");
			assertThat(context.getBean(Database.class).payers()).isEmpty();
			assertThat(context.getBean(Database.class).held()).isZero();
		});
	}

	@Test
	void transactionThatKeepsALostLockIsRolledBackEvenByAManagerWithoutListeners() {
		this.runner.withUserConfiguration(WithoutListeners.class).run((context) -> {
			TransactionTemplate transaction = new TransactionTemplate(
					context.getBean("withoutListeners", PlatformTransactionManager.class));
			assertThatExceptionOfType(LockLostException.class)
				.isThrownBy(() -> transaction.executeWithoutResult((status) -> {
					context.getBean(Payments.class).quick();
					awaitLoss();
				}))
				.withMessageContaining("is rolled back instead of being committed");
			assertThat(context.getBean(Database.class).payers()).isEmpty();
		});
	}

	@Test
	void managersWhoseListenersCannotBeChangedAreChecked() {
		this.runner.withUserConfiguration(UnmodifiableListeners.class).run((context) -> {
			assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> context.getBean(Payments.class).late());
			assertThat(context.getBean(Database.class).payers()).isEmpty();
		});
	}

	@Test
	void managerThatAnotherPostProcessorNeedsIsChecked() {
		this.runner.withUserConfiguration(NeededEarly.class).run((context) -> {
			assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> context.getBean(Payments.class).late());
			assertThat(context.getBean(Database.class).payers()).isEmpty();
		});
	}

	static String awaitLoss() {
		// Only the clock shows that the lease has ended.
		LockLease lease = LockContext.current();
		Awaitility.await().pollInterval(Duration.ofMillis(5)).until(() -> !lease.isValid());
		return "done";
	}

	static class Payments {

		private final Database database;

		Payments(Database database) {
			this.database = database;
		}

		@Transactional
		@DistributedLock(name = "payments")
		public void inTime() {
			this.database.insert("in time");
		}

		@Transactional
		@DistributedLock(name = "payments")
		public void late() {
			this.database.insert("late");
			awaitLoss();
		}

		@Transactional
		@DistributedLock(name = "payments")
		public void failing() {
			insertLate();
			throw new IllegalStateException("body");
		}

		@Transactional
		@DistributedLock(name = "payments")
		public void overtaken(Payments proxy) {
			this.database.insert("stale");
			awaitLoss();
			CompletableFuture.runAsync(proxy::next).join();
		}

		@Transactional
		@DistributedLock(name = "payments", leaseTime = "30s")
		public void next() {
			this.database.insert("next");
		}

		@Transactional
		@DistributedLock(name = "payments")
		public void forgotten(InMemoryLockStore store) {
			this.database.insert("forgotten");
			store.clear();
			awaitLoss();
		}

		@Transactional
		@DistributedLock(name = "payments")
		public CompletableFuture<String> stage() {
			this.database.insert("stage");
			return CompletableFuture.completedFuture(awaitLoss());
		}

		@DistributedLock(name = "payments")
		public void plain() {
			insertLate();
		}

		@DistributedLock(name = "payments", leaseTime = "2s")
		public void quick() {
			this.database.insert("quick");
		}

		@Transactional
		public void unlocked(String payer) {
			this.database.insert(payer);
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		public void onItsOwn() {
			this.database.insert("on its own");
			awaitLoss();
		}

		@Transactional(propagation = Propagation.NESTED)
		@DistributedLock(name = "payments")
		public void nested() {
			insertLate();
		}

		private void insertLate() {
			this.database.insert("late");
			awaitLoss();
		}

	}

	static class Ledger {

		private final Payments payments;

		Ledger(Payments payments) {
			this.payments = payments;
		}

		@DistributedLock(name = "ledger")
		public void inTheMiddle() {
			this.payments.unlocked("before");
			awaitLoss();
			this.payments.unlocked("after");
		}

		@Transactional
		@DistributedLock(name = "ledger")
		public void twoTransactions() {
			this.payments.unlocked("outer");
			this.payments.onItsOwn();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class UnmodifiableListeners {

		@Bean
		JdbcTransactionManager transactionManager(DataSource source) {
			JdbcTransactionManager manager = new JdbcTransactionManager(source);
			manager.setTransactionExecutionListeners(List.of(new TransactionExecutionListener() {
			}));
			return manager;
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class NeededEarly {

		@Bean
		static BeanPostProcessor auditing(PlatformTransactionManager transactions) {
			return new BeanPostProcessor() {
			};
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class WithoutListeners {

		@Bean
		PlatformTransactionManager withoutListeners(DataSource source) {
			JdbcTransactionManager delegate = new JdbcTransactionManager(source);
			return new PlatformTransactionManager() {

				@Override
				public TransactionStatus getTransaction(TransactionDefinition definition) {
					return delegate.getTransaction(definition);
				}

				@Override
				public void commit(TransactionStatus status) {
					delegate.commit(status);
				}

				@Override
				public void rollback(TransactionStatus status) {
					delegate.rollback(status);
				}

			};
		}

	}

}
