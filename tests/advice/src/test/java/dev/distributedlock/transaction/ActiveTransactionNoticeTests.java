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

import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the messages about locks that are acquired in an active transaction.
 */
@ExtendWith(OutputCaptureExtension.class)
class ActiveTransactionNoticeTests {

	private final ApplicationContextRunner runner = Database.context().withBean(Payments.class).withBean(Shop.class);

	@Test
	void oneWarningForEachMethodNamesTheTransaction(CapturedOutput output) {
		this.runner.run((context) -> {
			Shop shop = context.getBean(Shop.class);
			shop.checkout();
			shop.checkout();
			assertThat(output).containsOnlyOnce(
					"Payments.pay(String) takes lock [payments] inside transaction '" + Shop.class.getName()
							+ ".checkout', which is already active. The lock is held until the " + "transaction ends.");
			assertThat(output).containsOnlyOnce("Payments.refund(String) takes lock [payments]");
			assertThat(output).contains("acquire the lock outside of transactions", "distributed-lock.aop.order")
				.doesNotContain("startup warning");
		});
	}

	@Test
	void lockInCodeGetsARemedyInsteadOfAReferenceToAStartupWarning(CapturedOutput output) {
		this.runner.run((context) -> {
			LockOperations locks = context.getBean(LockOperations.class);
			new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
				.executeWithoutResult((status) -> locks.execute(LockRequest.of("payments", "a"), (lease) -> "paid"));
			assertThat(output).contains("takes lock [payments] inside transaction")
				.doesNotContain("startup warning")
				.contains("TransactionTemplate");
		});
	}

	@Test
	void transactionsInsideTheLockAreNotReported(CapturedOutput output) {
		this.runner.run((context) -> {
			context.getBean(Payments.class).transactional("a");
			assertThat(context.getBean(Database.class).payers()).containsExactly("a");
			assertThat(output).doesNotContain("inside transaction");
		});
	}

	@Test
	void locksAcquiredBeforeTheTransactionAreNotReported(CapturedOutput output) {
		this.runner.run((context) -> {
			context.getBean(Shop.class).lockedCheckout("a");
			assertThat(context.getBean(Database.class).payers()).containsExactly("a");
			assertThat(output).doesNotContain("inside transaction");
		});
	}

	static class Payments {

		private final Database database;

		Payments(Database database) {
			this.database = database;
		}

		@DistributedLock(name = "payments", key = "#payer")
		public void pay(String payer) {
			this.database.insert(payer);
		}

		@DistributedLock(name = "payments", key = "#payer")
		public void refund(String payer) {
		}

		@Transactional
		@DistributedLock(name = "payments", key = "#payer")
		public void transactional(String payer) {
			this.database.insert(payer);
		}

	}

	static class Shop {

		private final Payments payments;

		Shop(Payments payments) {
			this.payments = payments;
		}

		@Transactional
		public void checkout() {
			this.payments.pay("a");
			this.payments.pay("b");
			this.payments.refund("c");
		}

		@Transactional
		@DistributedLock(name = "payments", key = "#payer")
		public void lockedCheckout(String payer) {
			this.payments.pay(payer);
		}

	}

}
