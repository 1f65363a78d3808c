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

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.Guides;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Warns, once per method, that a lock is acquired while a transaction is active.
 */
final class ActiveTransactionNotice {

	private static final Logger logger = LoggerFactory.getLogger(ActiveTransactionNotice.class);

	private static final String FIX = "Begin the transaction inside the lock: acquire the lock outside of "
			+ "transactions, and use a @Transactional method or a TransactionTemplate under it. If one method has "
			+ "both @DistributedLock and @Transactional, distributed-lock.aop.order must not be greater than the "
			+ "order of the transaction advice. If a listener or a framework begins the transaction, "
			+ "and the lock protects only the database of that transaction, use "
			+ "@DistributedLock(inTransaction = true) and acquire the lock before the first query.";

	// Bounds memory use if the application generates lock names dynamically.
	private static final int LIMIT = 1_000;

	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	/**
	 * Returns the names of locks that a call does not hold yet. A lock that it already
	 * holds was acquired before the transaction, or within it and reported then.
	 * @param held returns the leases that the call holds for a key
	 */
	static List<String> notHeld(List<LockRequest> requests, Function<LockKey, List<LockLease>> held) {
		return requests.stream()
			.filter((request) -> held.apply(request.key()).stream().noneMatch(LockLease::isValid))
			.map(LockRequest::name)
			.distinct()
			.toList();
	}

	/**
	 * Reports a coroutine that runs in the current thread's transaction, as with
	 * {@code runBlocking}.
	 * @param call the called function
	 * @param locks the names of the locks that the coroutine does not hold yet
	 * @throws IllegalTransactionStateException unless the transaction is read-only
	 */
	// That transaction cannot keep the locks: parallel coroutines would either share them
	// or wait for each other until it ends, which it does only after them.
	void reportCoroutine(String call, List<String> locks) {
		if (!locks.isEmpty() && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
			String transaction = TransactionSynchronizationManager.getCurrentTransactionName();
			throw new IllegalTransactionStateException(what(call, locks, transaction)
					+ " on its thread, and release it before that transaction commits: no lock was taken, and the "
					+ "function did not run. Take the lock in the method that calls runBlocking, or begin the "
					+ "transaction in the function. If the function writes nothing in that transaction, call it in "
					+ "withContext(Dispatchers.IO).");
		}
	}

	/**
	 * Reports a call.
	 * @param call the called method
	 * @param locks the names of the locks that the call does not hold yet
	 * @param transaction the name of the active transaction, if it has one
	 */
	void report(String call, List<String> locks, @Nullable String transaction) {
		if (!locks.isEmpty() && this.reported.size() < LIMIT && this.reported.add(call)) {
			logger.warn("{}. The lock is held until the transaction ends. Data that the transaction has read may "
					+ "be older than the lock (with REPEATABLE READ or SERIALIZABLE, everything it reads), and it "
					+ "keeps its connection while it waits for the lock. {} Reported once for each method; see "
					+ Guides.URL + "reference/transactions.md#locking-inside-an-existing-transaction",
					what(call, locks, transaction).replace(" would take ", " takes "), FIX);
		}
	}

	private static String what(String call, List<String> locks, @Nullable String transaction) {
		return call + " would take lock " + locks + " inside transaction " + TransactionNames.quoted(transaction)
				+ ", which is already active";
	}

}
