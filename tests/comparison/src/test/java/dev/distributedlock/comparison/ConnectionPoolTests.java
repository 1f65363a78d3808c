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
package dev.distributedlock.comparison;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.comparison.Shop.Customers;
import dev.distributedlock.comparison.Shop.Purchases;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** Callers that share a pool of ten database connections. */
class ConnectionPoolTests extends Comparison {

	private static final int CONNECTIONS = 10;

	private TransactionTemplate transactions;

	@Test
	void transactionalRequestsOnOneKeyAreServed() {
		Orders orders = shared(Orders.class);
		Requests requests = shared(Requests.class);
		Contention contention = new Contention(20);
		assertTwentyPayments(requests, shared(Purchases.class), () -> orders.pay(21, contention.arrive()));
	}

	@Test
	void requestsThatHaveReadTheCurrentUserAreServed() {
		expectWarning(Difference.ENTITY_READ_BEFORE_LOCK);
		expectWarning(Difference.WAITERS_HOLD_CONNECTIONS);
		ApplicationContext context = start(Setup.WEB, Orders.class);
		Contention contention = new Contention(CONNECTIONS);
		assertTwentyPayments(context.getBean(Requests.class), context.getBean(Purchases.class), () -> {
			context.getBean(Customers.class).currentUser();
			context.getBean(Orders.class).pay(21, untilWarned(contention));
		});
	}

	@ParameterizedTest(name = "{0} transactions")
	@ValueSource(ints = { 10, 20 })
	void transactionsOnOneKeyAreServed(int count) {
		expectWarning(Difference.WAITERS_HOLD_CONNECTIONS);
		Stock stock = startForTransactions(Stock.class);
		Contention contention = new Contention(CONNECTIONS);
		inTransactions(count, (caller) -> stock.sell(1, untilWarned(contention)));
	}

	@Test
	void transactionsWithAnExplicitWaitTimeAreServed() {
		expectWarning(Difference.WAITERS_HOLD_CONNECTIONS);
		Stock stock = startForTransactions(Stock.class);
		Contention contention = new Contention(CONNECTIONS);
		inTransactions(30, (caller) -> stock.sellPatiently(1, untilWarned(contention)));
	}

	@Test
	void transactionsOnTheirOwnKeysAreServed() {
		tolerateWarning(Difference.WAITERS_HOLD_CONNECTIONS);
		Stock stock = startForTransactions(Stock.class);
		CountDownLatch holders = new CountDownLatch(CONNECTIONS);
		inTransactions(30, (caller) -> stock.sell(caller, () -> {
			holders.countDown();
			Waits.untilOpen(holders);
		}));
	}

	@Test
	void longTransactionsThatFirstFetchATokenExcludeEachOther() {
		OtherSystem system = startForTransactions(OtherSystem.class);
		CountDownLatch attempts = new CountDownLatch(5);
		assertOnlyLibraryFails(Difference.HELD_UNTIL_COMMIT, () -> inTransactions(5, (caller) -> {
			try {
				system.fetchToken();
			}
			finally {
				attempts.countDown();
			}
			Waits.untilOpen(attempts);
		}));
	}

	@Test
	void holderThatConnectsToAnotherSystemCountsAsDeadlocked() {
		expectWarning(Difference.WAITERS_HOLD_CONNECTIONS);
		OtherSystem system = startForTransactions(OtherSystem.class);
		// With the library, the holder is blocked until a waiter has been rejected.
		CompletableFuture<Void> connected = new CompletableFuture<>();
		connected.completeOnTimeout(null, usesLibrary() ? Waits.PATIENCE.toMillis() : 1500, TimeUnit.MILLISECONDS);
		assertOnlyLibraryFails(Difference.SUSPECTED_POOL_DEADLOCK, () -> inTransactions(CONNECTIONS, (caller) -> {
			try {
				system.upload(connected);
			}
			finally {
				connected.complete(null);
			}
		}));
	}

	@Test
	void callAfterACommitIsServed() {
		Stock stock = startForTransactions(Stock.class);
		inTransactions(1,
				(caller) -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
					@Override
					public void afterCommit() {
						stock.sellWithoutWaiting(1);
					}
				}));
		// The lock has been released.
		stock.sellWithoutWaiting(1);
	}

	private static void assertTwentyPayments(Requests requests, Purchases purchases, Runnable payment) {
		// This also initializes Spring MVC and JPA before any wait time begins.
		assertThat(requests.get(() -> purchases.load(21).getPaid())).isEqualTo("0");
		Callers.together(20, (caller) -> requests.run(payment));
		assertThat(purchases.load(21).getPaid()).isEqualTo(20);
	}

	/**
	 * Starts a bean whose callers are in a transaction, which always causes a warning.
	 */
	private <T> T startForTransactions(Class<T> bean) {
		expectWarning(Difference.LOCK_INSIDE_TRANSACTION);
		ApplicationContext context = start(Setup.JDBC, bean);
		this.transactions = context.getBean(TransactionTemplate.class);
		return context.getBean(bean);
	}

	private void inTransactions(int count, IntConsumer work) {
		Callers.together(count, (caller) -> this.transactions.executeWithoutResult((status) -> work.accept(caller)));
	}

	/** Returns work that lasts until the library has noticed the waiters. */
	private Runnable untilWarned(Contention contention) {
		Runnable hold = contention.arrive();
		return () -> {
			hold.run();
			awaitExpectedWarnings();
		};
	}

	static class Orders {

		@Autowired
		private Purchases purchases;

		@Transactional
		@DistributedLock(name = "orders", key = "#id")
		void pay(long id, Runnable work) {
			this.purchases.load(id).pay();
			work.run();
		}

	}

	/** Does not use the database. */
	static class OtherSystem {

		@DistributedLock(name = "token")
		void fetchToken() {
			HeldLocks.assertAny();
		}

		@DistributedLock(name = "upload", waitTime = "60s")
		void upload(CompletableFuture<Void> connected) {
			HeldLocks.assertAny();
			getConnection(connected);
		}

		/** Stands for an SSH, JMS or Redis client that waits for its I/O thread. */
		private void getConnection(CompletableFuture<Void> connected) {
			connected.join();
		}

	}

}
