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
package dev.distributedlock.interceptor;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.interceptor.call.TransactionLocking;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the startup warnings about locks that work, but probably not as intended.
 */
@ExtendWith(OutputCaptureExtension.class)
class DoubtfulLocksTests {

	private final ApplicationContextRunner runner = LockedBeans.engine();

	@Test
	void shortLeaseIsReported(CapturedOutput output) {
		this.runner.withBean(Leases.class)
			.withPropertyValues("distributed-lock.locks.long.lease-time=20ms")
			.run((context) -> assertThat(output)
				.containsOnlyOnce("The lock 'short' of Leases.shortLease() has a lease of 10 ms")
				.containsOnlyOnce("The lock 'long' of Leases.longLease() has a lease of 20 ms")
				.doesNotContain("The lock 'usual'"));
	}

	@Test
	void lockThatOneClassTakesWithAndWithoutALeaseFailsAtStartup() {
		LockedBeans.startFails(this.runner.withBean(TransactionLocking.class, () -> (keys, wait) -> true), Mixed.class,
				"'accounts'", "withdraw(String)", "deposit(String)", "inTransaction = true");
	}

	@Test
	void leaseAroundACallOfTheTransactionScopedLockCausesOnlyAWarning(CapturedOutput output) {
		this.runner.withBean(Nested.class)
			.withBean(TransactionLocking.class, () -> (keys, wait) -> true)
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).containsOnlyOnce("The lock 'accounts' is scoped to the transaction");
	}

	@Test
	void nameUsedWithAndWithoutALeaseIsReported(CapturedOutput output) {
		this.runner.withBean(Accounts.class)
			.withBean(Deposits.class)
			.withBean(TransactionLocking.class, () -> (keys, wait) -> true)
			.run((context) -> assertThat(output)
				.containsOnlyOnce("The lock 'accounts' is scoped to the transaction of [Accounts.withdraw(String)]")
				.doesNotContain("The lock 'savings'"));
	}

	static class Leases {

		@DistributedLock(name = "short", leaseTime = "10ms")
		public void shortLease() {
		}

		@DistributedLock(name = "long", leaseTime = "10s")
		public void longLease() {
		}

		@DistributedLock(name = "usual")
		public void usual() {
		}

	}

	static class Accounts {

		@DistributedLock(name = "accounts", key = "#id", inTransaction = true)
		public void withdraw(String id) {
		}

		@DistributedLock(name = "savings", key = "#id", inTransaction = true)
		public void save(String id) {
		}

	}

	static class Deposits {

		@DistributedLock(name = "accounts", key = "#id")
		public void deposit(String id) {
		}

	}

	static class Mixed extends Accounts {

		@DistributedLock(name = "accounts", key = "#id")
		public void deposit(String id) {
		}

	}

	static class Nested extends Accounts {

		@DistributedLock(name = "accounts", key = "#id")
		public void close(String id, Accounts proxy) {
			proxy.withdraw(id);
		}

	}

}
