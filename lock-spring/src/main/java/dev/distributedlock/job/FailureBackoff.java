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

import dev.distributedlock.job.JobStatus.Run;
import org.jspecify.annotations.Nullable;

/**
 * Lets other instances take over a job whose last scheduled run has failed here.
 * Thread-safe.
 */
final class FailureBackoff {

	/*-
	 * The same instance tends to win every run: its clock is ahead, or its claim of an interval
	 * ends just before its own next call. It cannot simply stop running the job after a failure,
	 * because the others may be gone by then. Instead, it gives them a HeadStart. That is too short
	 * for an interval whose instances are out of phase, so from the second failure on, it also
	 * skips one turn. A run that has begun always keeps its claims.
	 *
	 * A run that outlasts a fixed rate is followed by the next one at once. If it fails, the
	 * instance therefore pauses for a whole interval, within which every other one is due.
	 */

	/**
	 * How many runs of other instances end the backoff. Without an end, an instance that
	 * failed once could never overtake one that always fails.
	 */
	private static final int RUNS_ELSEWHERE = 10;

	/** The failures since the last success. */
	private long failures;

	/** The runs of other instances since the last failure. */
	private long elsewhere;

	private boolean skipsNextTurn;

	private Instant endOfPause = Instant.MIN;

	private boolean outlasted;

	synchronized void record(JobOutcome outcome, @Nullable Run run, Schedule schedule) {
		if (run != null) {
			Duration interval = schedule.claimedInterval();
			this.outlasted = schedule.hasOnlyIntervals() && run.duration().compareTo(interval) > 0;
			this.endOfPause = (this.outlasted && schedule.hasFixedRate())
					? run.startedAt().plus(run.duration()).plus(interval) : Instant.MIN;
		}
		if (outcome == JobOutcome.SUCCEEDED) {
			this.failures = 0;
		}
		else if (outcome == JobOutcome.FAILED) {
			this.failures++;
			this.elsewhere = 0;
		}
		else if (outcome == JobOutcome.ELSEWHERE) {
			this.elsewhere++;
		}
		this.skipsNextTurn = outcome == JobOutcome.FAILED && this.failures > 1;
	}

	synchronized boolean isActive() {
		return this.failures > 0 && this.elsewhere < RUNS_ELSEWHERE;
	}

	/**
	 * Returns whether others get a head start even without a standby claim. After runs
	 * that outlast the interval, each call could fall into the gap between two such
	 * claims.
	 */
	synchronized boolean expectsOthers() {
		return this.elsewhere > 0 || this.outlasted;
	}

	synchronized boolean skipsTurn(Instant now) {
		return this.skipsNextTurn || now.isBefore(this.endOfPause);
	}

}
