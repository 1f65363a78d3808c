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
package dev.distributedlock.interceptor.call;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.MarkerFactory;

/**
 * Counts and logs the outcomes of transaction-scoped locks, with the logger, the markers
 * and the levels of the locks in a store. Thread-safe.
 */
final class TransactionLockReporter implements RowLocks.RowReporter {

	private static final Logger logger = LoggerFactory.getLogger("dev.distributedlock.locks");

	private static final Marker ACQUIRED = MarkerFactory.getMarker("lock-acquired");

	private static final Marker NOT_ACQUIRED = MarkerFactory.getMarker("lock-not-acquired");

	private static final Marker RUN = MarkerFactory.getMarker("lock-idempotent-run");

	private static final Marker REPEATED = MarkerFactory.getMarker("lock-idempotent-repeated");

	private static final Marker REJECTED = MarkerFactory.getMarker("lock-idempotent-rejected");

	private final Supplier<TransactionLockMeters> meters;

	private final LockKeyDisplay keys;

	TransactionLockReporter(Supplier<TransactionLockMeters> meters, LockKeyDisplay keys) {
		this.meters = meters;
		this.keys = keys;
	}

	void acquired(List<LockRequest> locks, Duration waited) {
		count(locks, waited, null);
		if (logger.isDebugEnabled()) {
			logger.debug(ACQUIRED, "Acquired lock {} after {} ms, until the end of the transaction", describe(locks),
					waited.toMillis());
		}
	}

	void notAcquired(List<LockRequest> locks, Duration waited, Throwable failure) {
		count(locks, waited, failure);
		if (logger.isTraceEnabled()) {
			logger.trace(NOT_ACQUIRED, "Lock {} not acquired after {} ms: {}", describe(locks), waited.toMillis(),
					failure.getMessage());
		}
	}

	@Override
	public void running(LockRequest row) {
		if (logger.isDebugEnabled()) {
			logger.debug(RUN, "Running the idempotent call {}, which has no stored result", describe(List.of(row)));
		}
	}

	@Override
	public void replayed(LockRequest row) {
		if (logger.isDebugEnabled()) {
			logger.debug(REPEATED, "Replayed the stored result of the idempotent call {}", describe(List.of(row)));
		}
	}

	/**
	 * The exception does not say this, because it would help a client to guess values.
	 */
	@Override
	public void rejected(LockRequest row, String difference) {
		logger.info(REJECTED, "Rejected the idempotent call {}, because the first call with that key had {}",
				describe(List.of(row)), difference);
	}

	/** Counts names instead of keys, because it is not known which key was busy. */
	private void count(List<LockRequest> locks, Duration waited, @Nullable Throwable failure) {
		try {
			TransactionLockMeters meters = this.meters.get();
			locks.stream()
				.map(LockRequest::name)
				.distinct()
				.forEach((name) -> meters.attemptedInTransaction(name, waited, failure));
		}
		catch (RuntimeException ex) {
			logger.warn("An attempt to acquire lock {} could not be counted; the call is not affected", describe(locks),
					ex);
		}
	}

	private String describe(List<LockRequest> locks) {
		return locks.stream()
			.map((lock) -> this.keys.describe(lock.name(), lock.key()))
			.collect(Collectors.joining(", "));
	}

}
