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
import java.util.function.Consumer;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.annotation.DistributedLock;
import org.junit.jupiter.api.Test;

import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A call that has lost its lock may be repeated only if all of its work was rolled back.
 */
class RetryAfterLossTests {

	@Test
	void rollbackOfTheWholeMethodIsRetryable() {
		assertLoss(true, (payments) -> payments.inTransaction(payments::loseLock));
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

	private static void assertLoss(boolean retryable, Consumer<Payments> call) {
		Database.context()
			.withBean(Payments.class)
			.run((context) -> assertThatExceptionOfType(LockLostException.class)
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

		void loseLock() {
			LockLease lease = LockContext.current();
			this.locks.revokeGrant(lease.key(), lease.token());
			assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> lease.extend(Duration.ofMinutes(1)));
		}

	}

}
