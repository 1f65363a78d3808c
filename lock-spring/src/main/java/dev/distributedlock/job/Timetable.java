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
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.OneTimeTask;

/**
 * Follows the calls that the scheduler has yet to make for a job, to find out what each
 * call is for. Thread-safe.
 */
final class Timetable {

	/*-
	 * Spring makes one call for each cron time, and waits for it on the monotonic clock. If the
	 * wall clock is set back meanwhile, the call comes although no time has passed since the
	 * previous one. It then belongs to the time for which the wait is over.
	 *
	 * A one-time task shortens the claims of a job to the length of a deployment, so that the next
	 * deployment runs it again. That must not apply to the calls of the job's other schedules.
	 */

	private final JobClock clock;

	/** When the wait for the next time of each cron expression began. */
	private final Map<String, Moment> waits = new HashMap<>();

	private Moment start;

	/** How long after the start the previous call came. */
	private @Nullable Duration previousCall;

	Timetable(JobClock clock) {
		this.clock = clock;
		this.start = new Moment(clock.now(), clock.monotonic());
	}

	synchronized void schedulerStarts() {
		this.start = new Moment(this.clock.now(), this.clock.monotonic());
		this.waits.clear();
		this.previousCall = null;
	}

	/**
	 * Records a call by the scheduler.
	 * @param declared all schedules of the job, at the time of the wall clock
	 * @return the schedule of the call
	 */
	synchronized Schedule recordCall(Schedule declared) {
		Instant monotonic = this.clock.monotonic();
		Schedule call = dueCrons(declared).isEmpty() ? earlyFor(declared, monotonic).map(declared::at).orElse(declared)
				: declared;
		List<CronTask> due = dueCrons(call);
		Duration early = Duration.between(declared.triggered(), call.triggered());
		due.forEach((cron) -> this.waits.put(cron.getExpression(),
				new Moment(Schedule.notEarly(cron, call.triggered()), monotonic.plus(early))));
		boolean repeats = !due.isEmpty()
				|| ((declared.hasFixedRate() || declared.hasFixedDelay()) && areOneTimeTasksOver(declared));
		this.previousCall = Duration.between(this.start.monotonic(), monotonic);
		return repeats ? call.repeating() : call;
	}

	/** Returns the cron tasks that have had a time since their previous call. */
	private List<CronTask> dueCrons(Schedule schedule) {
		return schedule.crons().filter((cron) -> {
			Instant next = Schedule.next(cron, waitOf(cron).wall());
			return next != null && !next.isAfter(Schedule.notEarly(cron, schedule.triggered()));
		}).toList();
	}

	/** Returns a cron time that has come, but not by the wall clock. */
	private Optional<Instant> earlyFor(Schedule schedule, Instant monotonic) {
		return schedule.crons().<Instant>mapMulti((cron, times) -> {
			Moment wait = waitOf(cron);
			Instant next = Schedule.next(cron, wait.wall());
			Instant unchanged = wait.wall().plus(Duration.between(wait.monotonic(), monotonic));
			if (next != null && !next.isAfter(Schedule.notEarly(cron, unchanged)) && schedule.canClaim(next)) {
				times.accept(next);
			}
		}).min(Comparator.naturalOrder());
	}

	private Moment waitOf(CronTask cron) {
		return this.waits.getOrDefault(cron.getExpression(), this.start);
	}

	/** The scheduler makes its calls in the order in which they are due. */
	private boolean areOneTimeTasksOver(Schedule schedule) {
		Duration previous = this.previousCall;
		return previous != null && schedule.tasks()
			.stream()
			.noneMatch((task) -> task instanceof OneTimeTask once
					&& once.getInitialDelayDuration().minus(Schedule.EARLY).compareTo(previous) > 0);
	}

	/** A time of the wall clock, and the same time of the monotonic clock. */
	private record Moment(Instant wall, Instant monotonic) {
	}

}
