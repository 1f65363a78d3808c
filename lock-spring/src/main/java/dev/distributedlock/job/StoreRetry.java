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
package dev.distributedlock.job;

import java.time.Duration;
import java.time.Instant;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.internal.StoreRecoveringException;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;

/**
 * Delays a scheduled run while the store is unavailable. Used by a single thread.
 */
final class StoreRetry {

	private static final Duration PAUSE = Duration.ofSeconds(1);

	/** The longest grace period that a store allows. */
	private static final Duration MAX_RECOVERY = Duration.ofMinutes(10);

	private final String job;

	/**
	 * The time until the next run; {@code null} for a manual call, which fails at once.
	 */
	private final @Nullable Duration interval;

	private final JobClock clock;

	private Instant deadline;

	private boolean announced;

	StoreRetry(String job, @Nullable Duration interval, JobClock clock) {
		this.job = job;
		this.interval = interval;
		this.clock = clock;
		this.deadline = deadlineFromNow();
	}

	private Instant deadlineFromNow() {
		return this.clock.now().plus((this.interval != null) ? Schedule.maxOutage(this.interval) : Duration.ZERO);
	}

	Instant deadline() {
		return this.deadline;
	}

	/** Counts the outage from now, unless the store has failed before. */
	void restart() {
		this.deadline = this.announced ? this.deadline : deadlineFromNow();
	}

	void pauseOrThrow(LockStoreException failure) {
		if (this.interval == null) {
			throw failure;
		}
		// A recovery delays all instances, and ends with its grace period.
		boolean recovers = NestedExceptionUtils.getMostSpecificCause(failure) instanceof StoreRecoveringException;
		Instant end = recovers ? this.deadline.plus(MAX_RECOVERY) : this.deadline;
		if (!failure.isRetryable() || this.clock.now().plus(PAUSE).isAfter(end)) {
			Job.logger.warn("Skipped a run of job {}, because the store is unavailable. See " + Guides.URL
					+ "production/troubleshooting.md#a-job-did-not-run", this.job);
			throw failure;
		}
		if (!this.announced) {
			this.announced = true;
			Job.logger.warn("Job {} cannot start yet and will be retried until {}: {}", this.job,
					recovers ? "the store has recovered" : end, failure.getMessage());
		}
		if (!this.clock.pause(PAUSE)) {
			throw failure;
		}
	}

}
