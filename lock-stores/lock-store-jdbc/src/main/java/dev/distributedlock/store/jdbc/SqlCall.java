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
package dev.distributedlock.store.jdbc;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.store.CommandDeadline;

/**
 * Work that waits for one of the {@link ConnectionWorkers}, or runs on it.
 *
 * @param number orders calls of the same urgency
 * @param background whether it does not justify taking a connection from the application
 * @param retried whether it has already failed on another connection
 */
record SqlCall<T>(Urgency urgency, long number, SqlWork<T> work, CommandDeadline deadline,
		CompletableFuture<T> response, boolean background, boolean retried) {

	/** A connection that takes longer to fail has timed out, and was not just closed. */
	private static final long CLOSED_WITHIN_NANOS = Duration.ofSeconds(2).toNanos();

	/**
	 * Returns whether the call is repeated because its connection was closed. A release
	 * is left to the engine: if it has taken effect, its repetition would report a lost
	 * lock. One that shares the write of an attempt remembers its result.
	 */
	boolean isRepeatable(Throwable failure, long nanos) {
		return (this.urgency != Urgency.RELEASE || this.work.hasAttempt()) && nanos < CLOSED_WITHIN_NANOS
				&& SqlProblem.isDisconnect(failure);
	}

	SqlCall<T> retry() {
		return new SqlCall<>(this.urgency, this.number, this.work, this.deadline, this.response, this.background,
				/* retried= */ true);
	}

	void fail(String reason) {
		this.response.completeExceptionally(LockStoreException.retryable(reason));
	}

}
