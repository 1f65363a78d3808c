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
package dev.distributedlock.idempotency;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

import dev.distributedlock.LockKey;
import dev.distributedlock.idempotency.ResultTable.StoredResult;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Returns the stored result of a call, or runs the call and stores its result. The caller
 * has a transaction and holds the key's lock in it.
 */
final class IdempotentCalls {

	private static final Logger logger = LoggerFactory.getLogger(IdempotentCalls.class);

	/** Smaller than the batch size, so that more rows are deleted than added. */
	private static final int CALLS_PER_PURGE = 20;

	private final ResultTable results;

	private final Databases databases;

	private final ResultJson json;

	private final Outcomes outcomes;

	IdempotentCalls(ResultTable results, Databases databases, ResultJson json, Outcomes outcomes) {
		this.results = results;
		this.databases = databases;
		this.json = json;
		this.outcomes = outcomes;
	}

	ResultTable results() {
		return this.results;
	}

	Databases databases() {
		return this.databases;
	}

	ResultJson json() {
		return this.json;
	}

	Outcomes outcomes() {
		return this.outcomes;
	}

	/**
	 * Returns the result of a call.
	 * @param key identifies the call
	 * @param transaction rolled back if the method ran and its row cannot be inserted
	 */
	@Nullable Object result(List<LockKey> key, IdempotentMethod method, MethodInvocation call, TransactionStatus transaction)
			throws Throwable {
		String id = LockKey.digest(key.get(0), key.subList(1, key.size()).toArray());
		// Before the method runs, which may change its arguments.
		String request = RequestDigests.of(method.lock().declaration().method(), key.toString(), call.getArguments());
		Optional<StoredResult> known = this.results.find(id);
		if (known.isPresent() && !known.get().expired()) {
			return repeat(known.get(), request, method);
		}
		boolean done = false;
		try {
			Object result = call.proceed();
			done = true;
			known.ifPresent((expired) -> this.results.removeExpired(id));
			add(id, method, request, this.json.write(method, result));
			this.outcomes.add(method.name(), "run", 1);
			return result;
		}
		catch (Throwable ex) {
			// By default, Spring commits after a checked exception.
			if (done || method.transaction().rollbackOn(ex)) {
				transaction.setRollbackOnly();
			}
			throw ex;
		}
	}

	private @Nullable Object repeat(StoredResult known, String request, IdempotentMethod method) {
		String outcome = "rejected";
		try {
			if (!RequestDigests.isSame(known.request(), request)) {
				throw new IdempotencyMismatchException(method.name());
			}
			Object result = this.json.read(method, known.json());
			outcome = "repeated";
			return result;
		}
		finally {
			this.outcomes.add(method.name(), outcome, 1);
		}
	}

	private void add(String id, IdempotentMethod method, String request, String text) {
		try {
			this.results.add(id, method, request, text);
		}
		catch (DuplicateKeyException ex) {
			// The snapshot is older than the lock, and does not contain the previous
			// holder's result.
			throw new PessimisticLockingFailureException("Another transaction has stored the result", ex);
		}
	}

	/**
	 * Occasionally deletes a batch of expired results after a call. Only a caller's
	 * thread is routed to its tenant's database.
	 */
	void purgeAfterCall() {
		// Random, because a counter could always hit the same tenant.
		if (this.databases == Databases.ONE || TransactionSynchronizationManager.isActualTransactionActive()
				|| ThreadLocalRandom.current().nextInt(CALLS_PER_PURGE) != 0) {
			return;
		}
		try {
			this.results.purgeBatch();
		}
		// The call has been committed, and must not appear to have failed.
		catch (RuntimeException ex) {
			logger.warn("Expired results of idempotent calls could not be deleted. A later call will retry", ex);
		}
	}

	/** The databases that the data source routes to. */
	enum Databases {

		ONE, DEFAULT_AND_OTHERS, NO_DEFAULT

	}

	/**
	 * Is notified of the outcome of each call. An interface, because the library that
	 * implements it is optional.
	 */
	interface Outcomes {

		void add(String name, String outcome, int calls);

	}

}
