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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.internal.call.LeaseEnding;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.support.LockTemplate;
import dev.distributedlock.testsupport.FixedLease;
import org.awaitility.Awaitility;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for locks that are acquired in the callbacks of a transaction, in nested and
 * suspended transactions, and next to failing ones, with real transaction managers.
 */
class TransactionCallbacksTests {

	private final InMemoryLockStore store = new InMemoryLockStore();

	private final DefaultLockRegistry registry = DefaultLockRegistry.builder(this.store).build();

	private final DefaultLockRegistry otherInstance = DefaultLockRegistry.builder(this.store).build();

	private final LockTemplate locks = new LockTemplate(this.registry, new SpringLockTransactions(new LossCheck()));

	private final JdbcTransactionManager orders = manager("orders");

	private final JdbcTransactionManager payments = manager("payments");

	@AfterEach
	void nothingIsLeft() {
		assertThat(this.registry.held()).isEmpty();
		assertThat(LockContext.leases()).isEmpty();
		this.registry.close();
		this.otherInstance.close();
	}

	@Test
	void lockThatACallbackTakesBeforeTheEndIsHeldUntilItsEnd() {
		List<String> notHeld = new ArrayList<>();
		inTransaction(this.orders, () -> register(new TransactionSynchronization() {
			@Override
			public void beforeCommit(boolean readOnly) {
				lockIn("beforeCommit", notHeld);
			}

			@Override
			public void beforeCompletion() {
				lockIn("beforeCompletion", notHeld);
			}

			@Override
			public void afterCommit() {
				lockIn("afterCommit", notHeld);
			}
		}));
		assertThat(notHeld).isEmpty();
		assertThat(List.of("beforeCommit", "beforeCompletion", "afterCommit")).allMatch(this::free);
	}

	@Test
	void lockThatACallbackTakesAfterTheEndIsReleasedByItsCall() {
		List<String> notHeld = new ArrayList<>();
		inTransaction(this.orders, () -> {
			register(new TransactionSynchronization() {
				@Override
				public void afterCompletion(int status) {
					lockIn("afterCompletion", notHeld);
				}
			});
			lock("outer");
			assertThat(free("outer")).isFalse();
		});
		assertThat(notHeld).containsExactly("afterCompletion");
		assertThat(free("outer")).isTrue();
	}

	@Test
	void newTransactionReleasesItsOwnLocksOnly() {
		inTransaction(this.orders, () -> {
			lock("outer");
			inTransaction(this.orders, TransactionDefinition.PROPAGATION_REQUIRES_NEW, () -> {
				lock("outer");
				lock("inner");
				assertThat(free("inner")).isFalse();
			});
			assertThat(free("inner")).isTrue();
			assertThat(free("outer")).isFalse();
			inTransaction(this.orders, TransactionDefinition.PROPAGATION_NOT_SUPPORTED, () -> {
				lock("none");
				assertThat(free("none")).as("there is no transaction to wait for").isTrue();
			});
		});
		assertThat(free("outer")).isTrue();
	}

	@Test
	void transactionOfAnotherManagerReleasesWhatWasTakenInIt() {
		inTransaction(this.orders, () -> {
			inTransaction(this.payments, () -> {
				lock("inner");
				assertThat(free("inner")).isFalse();
			});
			// Spring suspends the callbacks of the outer transaction during the inner
			// one.
			assertThat(free("inner")).isTrue();
		});
	}

	@Test
	void withoutSynchronizationTheLockEndsWithItsCall() {
		this.orders.setTransactionSynchronization(AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER);
		inTransaction(this.orders, () -> {
			lock("order");
			assertThat(free("order")).isTrue();
		});
	}

	@Test
	void failingCallbacksKeepNoLock() {
		assertThatIllegalStateException().isThrownBy(() -> inTransaction(this.orders, () -> {
			register(new TransactionSynchronization() {
				@Override
				public void beforeCommit(boolean readOnly) {
					throw new IllegalStateException("before commit");
				}
			});
			lock("a");
		}));
		inTransaction(this.orders, () -> {
			register(new TransactionSynchronization() {
				@Override
				public void beforeCompletion() {
					throw new IllegalStateException("before completion");
				}

				@Override
				public void afterCompletion(int status) {
					throw new IllegalStateException("after completion");
				}
			});
			lock("b");
		});
		assertThatIllegalStateException().isThrownBy(() -> inTransaction(this.orders, () -> {
			register(new TransactionSynchronization() {
				@Override
				public void afterCommit() {
					throw new IllegalStateException("after commit");
				}
			});
			lock("c");
		}));
		assertThat(List.of("a", "b", "c")).allMatch(this::free);
	}

	@Test
	void lossThatTheBodyCannotSeeRollsBack() {
		List<Integer> ends = new ArrayList<>();
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> inTransaction(this.orders, () -> {
			register(new TransactionSynchronization() {
				@Override
				public void afterCompletion(int status) {
					ends.add(status);
				}
			});
			this.locks.execute(shortLived("a"), (lease) -> lease);
			awaitEndOf("a");
		}));
		assertThat(ends).containsExactly(TransactionSynchronization.STATUS_ROLLED_BACK);
	}

	@Test
	void exceptionOfTheBodyIsNotHiddenByALoss() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> inTransaction(this.orders, () -> this.locks.execute(shortLived("a"), (lease) -> {
				awaitEndOf("a");
				throw new IllegalArgumentException("body");
			})));
	}

	@Test
	void minimumHoldTimeContinuesAfterTheTransaction() {
		inTransaction(this.orders,
				() -> this.locks.execute(LockRequest.of("a").holdAtLeast(Duration.ofMinutes(1)), (lease) -> lease));
		assertThat(free("a")).isFalse();
	}

	/** As with JTA, after the transaction has timed out. */
	@Test
	void leaseOfNoThreadIsDetachedEvenIfAnotherThreadEndsTheTransaction() {
		SpringLockTransactions transactions = new SpringLockTransactions(new LossCheck());
		TransactionSynchronizationManager.initSynchronization();
		TransactionSynchronizationManager.setActualTransactionActive(true);
		try {
			transactions.join(List.of(FixedLease.of("orders", 42, 1)));
			assertThat(LockContext.leases()).hasSize(1);
			List<TransactionSynchronization> callbacks = TransactionSynchronizationManager.getSynchronizations();
			int rolledBack = TransactionSynchronization.STATUS_ROLLED_BACK;
			CompletableFuture.runAsync(() -> callbacks.forEach((each) -> each.afterCompletion(rolledBack))).join();
			assertThat(LockContext.leases()).isEmpty();
		}
		finally {
			TransactionSynchronizationManager.clear();
		}
	}

	private void lockIn(String name, List<String> notHeld) {
		lock(name);
		if (free(name)) {
			notHeld.add(name);
		}
	}

	private void lock(String name) {
		this.locks.execute(LockRequest.of(name), LockLease::token);
	}

	private static LockRequest shortLived(String name) {
		return LockRequest.of(name).leaseTime(Duration.ofMillis(500)).renew(false);
	}

	private void awaitEndOf(String name) {
		Awaitility.await().until(() -> free(name));
	}

	/** Returns whether another instance can acquire the lock. */
	private boolean free(String name) {
		return CompletableFuture
			.supplyAsync(() -> this.otherInstance.tryAcquire(LockRequest.of(name).waitTime(Duration.ZERO)))
			.join()
			.map((lease) -> {
				LeaseEnding.of(lease).releaseUnused();
				return true;
			})
			.orElse(false);
	}

	private static void register(TransactionSynchronization synchronization) {
		TransactionSynchronizationManager.registerSynchronization(synchronization);
	}

	private static void inTransaction(JdbcTransactionManager manager, Runnable body) {
		inTransaction(manager, TransactionDefinition.PROPAGATION_REQUIRED, body);
	}

	private static void inTransaction(JdbcTransactionManager manager, int propagation, Runnable body) {
		TransactionTemplate transaction = new TransactionTemplate(manager);
		transaction.setPropagationBehavior(propagation);
		transaction.executeWithoutResult((status) -> body.run());
	}

	private static JdbcTransactionManager manager(String database) {
		JdbcDataSource source = new JdbcDataSource();
		source.setUrl("jdbc:h2:mem:" + database);
		return new JdbcTransactionManager(source);
	}

}
