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
import java.util.List;

import dev.distributedlock.LockHolder;
import org.jspecify.annotations.Nullable;

/**
 * A job as operators see it. Components that are not known are {@code null}.
 *
 * @param name the name of its lock
 * @param location its method
 * @param schedules its schedules on this instance
 * @param leaseTime the lease of a run
 * @param nextTime when the schedule next calls it on this instance
 * @param running the holder of its lock
 * @param latestRun the latest run of any instance, as far as the claims tell
 * @param lastLocalRun the last run that has ended on this instance
 */
public record JobStatus(String name, String location, List<String> schedules, Duration leaseTime,
		@Nullable Instant nextTime, @Nullable Start running, @Nullable Start latestRun, @Nullable Run lastLocalRun) {

	/**
	 * Where and when a run began.
	 *
	 * @param instance the name of the instance
	 * @param startedAt the time, by the clock of this instance
	 */
	public record Start(@Nullable String instance, @Nullable Instant startedAt) {

		static Start of(LockHolder holder, Instant now) {
			Duration heldFor = holder.heldFor();
			return new Start(holder.instance(), (heldFor != null) ? now.minus(heldFor) : null);
		}

	}

	/**
	 * A run that has ended.
	 *
	 * @param startedAt when the method began
	 * @param duration how long it took
	 * @param outcome whether it succeeded or failed
	 * @param exception the class of its exception; the message may contain personal data
	 */
	public record Run(Instant startedAt, Duration duration, JobOutcome outcome, @Nullable String exception) {

		static Run of(Instant started, Instant ended, @Nullable Throwable failure) {
			return new Run(started, Duration.between(started, ended),
					(failure != null) ? JobOutcome.FAILED : JobOutcome.SUCCEEDED,
					(failure != null) ? failure.getClass().getName() : null);
		}

	}

}
