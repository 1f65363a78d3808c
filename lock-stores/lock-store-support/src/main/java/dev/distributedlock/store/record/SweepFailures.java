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
package dev.distributedlock.store.record;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.internal.concurrent.DaemonThreads;
import dev.distributedlock.internal.concurrent.Futures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs when the {@link Sweeper} starts to fail, and when it recovers. Confined to the
 * thread of the {@link RecordCalls}.
 */
final class SweepFailures {

	/*-
	 * An outage is reported by the calls that it affects. A retryable failure therefore
	 * counts only if the store has responded to a read right before it.
	 */

	private static final Logger logger = LoggerFactory.getLogger(RecordLockStore.class);

	private static final int FAILURES_BEFORE_WARNING = 2;

	private boolean failing;

	private int despiteResponses;

	private boolean warned;

	/** Returns whether a sweep has failed since the last success. */
	boolean isFailing() {
		return this.failing;
	}

	/**
	 * Records a failure.
	 * @param responsive whether the store has responded to a read in the same sweep
	 */
	void failed(Throwable failure, boolean responsive) {
		this.failing = true;
		if (this.warned) {
			return;
		}
		if (RecordCalls.isRefusal(failure) || (responsive && ++this.despiteResponses >= FAILURES_BEFORE_WARNING)) {
			Throwable cause = Futures.unwrap(failure);
			// The message of another exception may contain a key.
			String reason = (cause instanceof LockStoreException) ? cause.getMessage() : cause.getClass().getName();
			log(() -> logger.warn("Lock records of dead instances cannot be removed: {}. They accumulate, and the "
					+ "first caller of such a lock may have to wait for a whole lease; recovery will be logged. See "
					+ Guides.URL + "reference/stores/records.md#dead-holders", reason));
			this.warned = true;
		}
	}

	/** Records that what had failed has been repeated without a failure. */
	void succeeded() {
		if (this.warned) {
			log(() -> logger.info("Lock records of dead instances are removed again"));
		}
		this.failing = false;
		this.despiteResponses = 0;
		this.warned = false;
	}

	/** The calling thread also sends renewals, so it must not block on logging. */
	private static void log(Runnable statement) {
		new DaemonThreads("distributed-lock-sweep-report").newThread(statement).start();
	}

}
