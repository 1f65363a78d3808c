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
package dev.distributedlock.observation;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockInterruptedException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockShutdownException;
import dev.distributedlock.TooManyWaitersException;
import dev.distributedlock.job.JobCall;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of an acquisition. The lower-case names are the values of the tag
 * {@code outcome}.
 */
enum AcquireOutcome {

	/** The lock was granted. */
	ACQUIRED,

	/** Another holder kept the lock for the whole wait time. */
	TIMEOUT,

	/** The lock was busy, and the call did not wait or was that of a job. */
	SKIPPED,

	/** The lock was busy, and too many callers were already waiting. */
	REJECTED,

	/** The waiting thread was interrupted. */
	INTERRUPTED,

	/** The store failed, or the acquisition was rejected. */
	ERROR,

	/** The registry was closed. */
	SHUTDOWN;

	/** Returns the outcome of a call for all its locks. */
	static AcquireOutcome ofCall(@Nullable Throwable failure) {
		if (failure == null) {
			return ACQUIRED;
		}
		if (failure instanceof DistributedLockException rejection) {
			AcquireOutcome outcome = of(rejection);
			boolean triedOnce = rejection instanceof LockBusyException busy
					&& busy.waitTime().filter(Duration::isZero).isPresent();
			return (outcome == TIMEOUT && triedOnce) ? SKIPPED : outcome;
		}
		// The caller has canceled its future, or has set its own timeout on it.
		boolean givenUp = failure instanceof CancellationException || failure instanceof TimeoutException;
		return givenUp ? INTERRUPTED : ERROR;
	}

	static AcquireOutcome of(LockRequest request, DistributedLockException failure) {
		AcquireOutcome outcome = of(failure);
		return (outcome == TIMEOUT && (Duration.ZERO.equals(request.options().waitTime()) || JobCall.isAcquiring()))
				? SKIPPED : outcome;
	}

	private static AcquireOutcome of(DistributedLockException failure) {
		if (failure instanceof TooManyWaitersException) {
			return REJECTED;
		}
		if (failure instanceof LockBusyException) {
			return TIMEOUT;
		}
		if (failure instanceof LockInterruptedException) {
			return INTERRUPTED;
		}
		return (failure instanceof LockShutdownException) ? SHUTDOWN : ERROR;
	}

}
