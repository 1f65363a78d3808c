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
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.interceptor.call.TransactionLocking;
import org.junit.jupiter.api.Test;

import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A call that has lost its lock may be repeated only if all of its work was rolled back.
 */
class RetryAfterLossTests {

	private static final List<BiConsumer<Payments, Runnable>> COMMITTING = List.of(Payments::inTransaction,
			Payments::lockedInTransaction,
			(payments, work) -> payments.newTransaction(() -> payments.lockedInNewTransaction(work)));

	@Test
	void rollbackOfTheWholeMethodIsRetryable() {
		assertLoss(true, (payments) -> payments.inTransaction(payments::loseLock));
		assertLoss(true, (payments) -> payments.alwaysCommitting(payments::loseLock));
	}

	@Test
	void rollbackOfAPartOfTheMethodIsNot() {
		assertLoss(false, (payments) -> payments.withoutTransaction(() -> payments.newTransaction(payments::loseLock)));
	}

	@Test
	void rollbackAfterAnotherCommitIsNot() {
		assertLoss(false, (payments) -> payments.inTransaction(() -> {
			payments.newTransaction(LockContext::current);
			payments.loseLock();
		}));
	}

	@Test
	void lossOfTheOuterLockIsNoticedIfTheTransactionHasAcquiredAnother() {
		assertLoss(true, (payments) -> payments.inTransaction(() -> {
			payments.loseLock();
			payments.book();
		}));
	}

	@Test
	void lossInANestedTransactionIsRetryableOnlyIfItRollsBackTheMethod() {
		assertLoss(true, (payments) -> payments.inTransaction(() -> payments.bookSeparately(payments::loseLock)));
		assertLoss(false, (payments) -> payments.alwaysCommitting(() -> payments.bookSeparately(payments::loseLock)));
	}

	@Test
	void lossAfterTheCommitIsNotRetryable() {
		for (BiConsumer<Payments, Runnable> method : COMMITTING) {
			assertLoss(false, (payments) -> method.accept(payments,
					() -> afterCommit(() -> payments.bookSeparately(payments::loseLock))));
		}
	}

	@Test
	void lossOnAnotherThreadAfterTheCommitIsNotRetryable() {
		assertLoss(false, (payments) -> payments.inTransaction(() -> afterCommit(() -> {
			throw (RuntimeException) CompletableFuture.runAsync(() -> payments.bookSeparately(payments::loseLock))
				.handle((done, failure) -> failure.getCause())
				.join();
		})));
	}

	@Test
	void busyLockAfterTheCommitIsNotRetryable() {
		for (BiConsumer<Payments, Runnable> method : COMMITTING) {
			assertFailure(LockBusyException.class, false,
					(payments) -> method.accept(payments, () -> afterCommit(() -> {
						throw new LockBusyException("planned by test");
					})));
		}
	}

	@Test
	void rollbackOfAMethodWithATransactionScopedLockIsRetryable() {
		assertLoss(true, (payments) -> payments.lockedInTransaction(() -> {
			payments.book();
			payments.loseLock();
		}));
	}

	private static void afterCommit(Runnable callback) {
		TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

			@Override
			public void afterCommit() {
				callback.run();
			}

		});
	}

	private static void assertLoss(boolean retryable, Consumer<Payments> call) {
		assertFailure(LockLostException.class, retryable, call);
	}

	private static void assertFailure(Class<? extends DistributedLockException> type, boolean retryable,
			Consumer<Payments> call) {
		Database.context()
			.withBean(TransactionLocking.class, () -> (keys, wait) -> true)
			.withBean(Payments.class)
			.run((context) -> assertThatExceptionOfType(type)
				.isThrownBy(() -> call.accept(context.getBean(Payments.class)))
				.satisfies((ex) -> assertThat(ex.isRetryable()).isEqualTo(retryable)));
	}

	static class Payments {

		private final LockMonitor locks;

		Payments(LockMonitor locks) {
			this.locks = locks;
		}

		@DistributedLock(name = "payments")
		@Transactional
		void inTransaction(Runnable work) {
			work.run();
		}

		@DistributedLock(name = "payments")
		void withoutTransaction(Runnable work) {
			work.run();
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		void newTransaction(Runnable work) {
			work.run();
		}

		@DistributedLock(name = "ledger")
		void book() {
		}

		@DistributedLock(name = "ledger")
		@Transactional(propagation = Propagation.REQUIRES_NEW)
		void bookSeparately(Runnable work) {
			work.run();
		}

		@DistributedLock(name = "payments")
		@Transactional(noRollbackFor = RuntimeException.class)
		void alwaysCommitting(Runnable work) {
			work.run();
		}

		@DistributedLock(name = "accounts", inTransaction = true)
		@Transactional
		void lockedInTransaction(Runnable work) {
			work.run();
		}

		@DistributedLock(name = "accounts", inTransaction = true)
		@Transactional(propagation = Propagation.REQUIRES_NEW)
		void lockedInNewTransaction(Runnable work) {
			work.run();
		}

		void loseLock() {
			LockLease lease = LockContext.current();
			this.locks.revokeGrant(lease.key(), lease.token());
			assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> lease.extend(Duration.ofMinutes(1)));
		}

	}

}
