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
package dev.distributedlock.boot3;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.fencing.jdbc.JdbcFencingGuard;
import dev.distributedlock.idempotency.Idempotent;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.test.AutoConfigureTestLocks;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.autoconfigure.jdbc.JdbcTest;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the features which need a database work in a slice. */
@JdbcTest(properties = { "distributed-lock.fencing.jdbc.initialize-schema=embedded",
		"distributed-lock.leader.elections=feed" })
@ContextConfiguration(classes = DataSliceTests.Sales.class)
@AutoConfigureTestLocks
class DataSliceTests {

	@Autowired
	private Sales sales;

	@Test
	void fencingGuardAcceptsTheHolder() {
		assertThat(this.sales.sell(1)).isPositive();
	}

	@Test
	void transactionScopedLockIsAcquired() {
		assertThat(this.sales.book(1)).isPositive();
	}

	@Test
	void repeatedCallGetsTheFirstResult() {
		int first = this.sales.pay("a");
		assertThat(this.sales.pay("a")).isEqualTo(first);
	}

	@Test
	void jobRunsWhenItIsCalled() {
		int before = this.sales.calls();
		this.sales.report();
		assertThat(this.sales.calls()).isEqualTo(before + 1);
	}

	@Test
	void electionCanBeInjected(@Autowired LeaderElection election) {
		assertThat(election).isNotNull();
	}

	static class Sales {

		private final JdbcFencingGuard guard;

		private int calls;

		Sales(JdbcFencingGuard guard) {
			this.guard = guard;
		}

		@DistributedLock(name = "stock", key = "#id")
		@Transactional
		public int sell(long id) {
			this.guard.check();
			return ++this.calls;
		}

		@DistributedLock(name = "ledger", key = "#id", inTransaction = true)
		@Transactional
		public int book(long id) {
			return ++this.calls;
		}

		@Idempotent(name = "payments", key = "#id")
		@Transactional
		public int pay(String id) {
			return ++this.calls;
		}

		@Scheduled(cron = "0 0 2 * * *")
		@ScheduledLock(name = "report")
		public void report() {
			this.calls++;
		}

		public int calls() {
			return this.calls;
		}

	}

}
