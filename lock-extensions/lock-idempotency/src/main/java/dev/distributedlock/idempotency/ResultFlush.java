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

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionStatus;

/**
 * Flushes the transaction of a call at most once, while its result is stored. Not
 * thread-safe.
 */
/*-
 * A caller's entities may be incomplete, and a batch would flush for each call. So a caller's
 * transaction is only flushed if the result cannot be stored correctly otherwise.
 */
final class ResultFlush {

	private final Runnable flush;

	private final boolean own;

	private boolean done;

	private @Nullable RuntimeException failure;

	ResultFlush(Runnable flush, boolean own) {
		this.flush = flush;
		this.own = own;
	}

	static ResultFlush of(TransactionStatus transaction) {
		return new ResultFlush(transaction::flush, transaction.isNewTransaction());
	}

	static ResultFlush never() {
		return new ResultFlush(() -> {
		}, /* own= */ false);
	}

	/**
	 * Runs code that reads the result, and flushes before it loads an entity. Otherwise,
	 * a collection would lack new elements, and a cascade would restore its removed ones.
	 * @throws RuntimeException if the flush has failed, even if the code has caught that
	 */
	<T> T beforeLoads(Supplier<T> code) {
		T value = (LoadedEntities.HIBERNATE && LoadedEntities.mayExist()) ? LazyLoads.observe(this::run, code)
				: code.get();
		rethrow();
		return value;
	}

	/** Flushes if the call began the transaction, or if loads cannot be observed. */
	void runIfOwn() {
		if (this.own || !LoadedEntities.HIBERNATE || !LazyLoads.areObservable()) {
			run();
		}
	}

	void run() {
		if (!this.done) {
			this.done = true;
			try {
				this.flush.run();
			}
			catch (RuntimeException ex) {
				this.failure = ex;
			}
		}
		rethrow();
	}

	private void rethrow() {
		if (this.failure != null) {
			throw this.failure;
		}
	}

}
