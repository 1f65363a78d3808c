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
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.DelayedTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.IntervalTask;
import org.springframework.scheduling.config.OneTimeTask;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * The timing of one scheduled run: what it claims, and how long it may wait.
 *
 * @param tasks what Spring has scheduled for the job; empty with another scheduler
 * @param triggered when the scheduler called the job; for a call that is early, when it
 * was due
 * @param declared the tasks, and the one-time tasks that the run is not for
 */
record Schedule(List<Task> tasks, Instant triggered, List<Task> declared) {

	/*-
	 * A cron run claims its scheduled time. The key contains that time modulo a period, so a
	 * job has a fixed set of keys, even in a store that never deletes expired records. A claim
	 * ends long before its key is needed again.
	 *
	 * All schedules use a period of ten minutes, so a time that is in two of them runs once.
	 * A long interval also needs a longer claim, because an instance may be late by almost
	 * the whole interval. The period of that claim is three intervals.
	 *
	 * With a fixed rate or delay, instances have no times in common. A run claims the next
	 * interval, under a key that contains the schedule.
	 *
	 * A one-time task is an interval of one deployment. All runs of its job claim that, and those
	 * of the other schedules also claim what they would without it.
	 */

	private static final Duration COMMON_PERIOD = Duration.ofMinutes(10);

	/** Limits how many claims a frequent job has at a time. */
	private static final int COMMON_CLAIMS = 30;

	/** The minimum time for which a scheduled time stays claimed. */
	private static final Duration MIN_CLAIM = Duration.ofSeconds(30);

	/** The time within which all instances of a deployment start. */
	private static final Duration DEPLOYMENT = Duration.ofMinutes(10);

	/** The maximum time that a run waits for the store or for a minimum hold time. */
	private static final Duration MAX_WAIT = Duration.ofMinutes(10);

	/**
	 * The longest default lease of a run. It is renewed after a third, so the run
	 * survives an outage of six minutes.
	 */
	private static final Duration MAX_LEASE = Duration.ofMinutes(10);

	/** How far the clock of a failing instance may be ahead of the others. */
	private static final Duration MAX_HEAD_START = Duration.ofSeconds(5);

	/** A stall of the store that even a frequent job waits for. */
	private static final Duration STALL = Duration.ofSeconds(30);

	/** The maximum margin before a cron time, for clocks that differ. */
	private static final Duration CLOCKS = Duration.ofMinutes(2);

	/** Longer than the eight years that can lie between two leap days. */
	private static final long MAX_GAP_SECONDS = 1L << 29;

	/** Schedulers may start a run slightly before its time. */
	static final Duration EARLY = Duration.ofMillis(50);

	/**
	 * Schedulers wait on the monotonic clock, so a run is early if the wall clock was
	 * corrected during the wait. This much is tolerated for long intervals.
	 */
	private static final Duration CORRECTION = Duration.ofSeconds(5);

	Schedule(List<Task> tasks, Instant triggered) {
		this(tasks, triggered, tasks);
	}

	/** Returns the schedule of a call at another time. */
	Schedule at(Instant time) {
		return new Schedule(this.tasks, time, this.declared);
	}

	/** Returns the schedule of a call that is for no one-time task, if there is one. */
	Schedule repeating() {
		List<Task> repeating = this.tasks.stream().filter((task) -> !(task instanceof OneTimeTask)).toList();
		return repeating.isEmpty() ? this : new Schedule(repeating, this.triggered, this.declared);
	}

	/** Returns what a run must claim, in the order of acquisition. */
	List<Claim> claims() {
		if (this.tasks.size() == this.declared.size()) {
			return claimsOfTasks();
		}
		return Stream
			.concat(Stream.of(new Schedule(this.declared, this.triggered).intervalClaim()), claimsOfTasks().stream())
			.toList();
	}

	private List<Claim> claimsOfTasks() {
		if (this.tasks.isEmpty()) {
			return List.of();
		}
		Instant due = due();
		Duration interval = interval(due);
		Duration common = COMMON_PERIOD.dividedBy(2);
		Claim shared = claim(due, COMMON_PERIOD, shorter(interval.multipliedBy(COMMON_CLAIMS), common));
		if (areAll(CronTask.class)) {
			return (claimTime(interval).compareTo(common) <= 0) ? List.of(shared)
					: List.of(claim(due, interval.multipliedBy(3), claimTime(interval)), shared);
		}
		Claim next = intervalClaim();
		// Spring does not say which of several schedules has triggered a run.
		boolean cron = crons().findAny().isPresent() && this.triggered.isBefore(due.plus(CORRECTION));
		return cron ? List.of(next, shared) : List.of(next);
	}

	private Claim intervalClaim() {
		String id = this.tasks.stream().map(Schedule::idOf).sorted().collect(Collectors.joining(","));
		return new Claim(id, Kind.INTERVAL, this::keptUntil);
	}

	/**
	 * Returns whether a future cron time can be claimed now, without taking the key of a
	 * time before it.
	 */
	boolean canClaim(Instant time) {
		return !time.isAfter(this.triggered.plus(COMMON_PERIOD.dividedBy(2)))
				|| crons().map((cron) -> next(cron, this.triggered))
					.allMatch((next) -> next == null || !next.isBefore(time));
	}

	private static Claim claim(Instant due, Duration period, Duration time) {
		return new Claim(Math.floorMod(due.getEpochSecond(), period.toSeconds()) + "/" + period.toSeconds(), Kind.TIME,
				(started, now) -> due.plus(time));
	}

	private static Duration claimTime(Duration interval) {
		return longer(interval.multipliedBy(2), MIN_CLAIM);
	}

	/** Returns a schedule in the words of {@code @Scheduled}. */
	static String describe(Task task) {
		if (task instanceof IntervalTask interval) {
			return ((task instanceof FixedRateTask) ? "fixedRate " : "fixedDelay ") + interval.getIntervalDuration();
		}
		return (task instanceof CronTask cron) ? "cron " + cron.getExpression() : "once";
	}

	private static String idOf(Task task) {
		if (task instanceof IntervalTask interval) {
			return ((task instanceof FixedRateTask) ? "rate=" : "delay=") + interval.getIntervalDuration();
		}
		return (task instanceof CronTask cron) ? LockKey.digest(cron.getExpression()).substring(0, 8) : "once";
	}

	/**
	 * Returns whether the claim of an instance that was punctual may have ended, so that
	 * a free claim proves nothing.
	 */
	boolean isTooLate(Instant now) {
		if (!areAll(CronTask.class)) {
			return false;
		}
		Instant due = due();
		return now.isAfter(due.plus(claimTime(interval(due)).multipliedBy(3).dividedBy(4)));
	}

	/** Returns the time in the cron schedule that this run belongs to. */
	Instant due() {
		return crons().map((cron) -> latest(cron, notEarly(cron, this.triggered)))
			.filter(Objects::nonNull)
			.max(Comparator.naturalOrder())
			.orElse(this.triggered.truncatedTo(ChronoUnit.SECONDS));
	}

	private Duration interval(Instant due) {
		return crons().map((cron) -> next(cron, due))
			.filter(Objects::nonNull)
			.min(Comparator.naturalOrder())
			.map((next) -> Duration.between(due, next))
			.orElse(Duration.ofDays(1));
	}

	Stream<CronTask> crons() {
		return this.tasks.stream().filter(CronTask.class::isInstance).map(CronTask.class::cast);
	}

	/** Returns the last scheduled time that is not after a given one. */
	// A cron expression cannot be queried for it. The search begins nearby, because
	// Spring may miss runs across a daylight saving time change.
	private static @Nullable Instant latest(CronTask task, Instant time) {
		Instant latest = null;
		for (long seconds = 1; latest == null && seconds <= MAX_GAP_SECONDS; seconds *= 2) {
			Instant next = next(task, time.minusSeconds(seconds));
			while (next != null && !next.isAfter(time)) {
				latest = next;
				next = next(task, next);
			}
		}
		return latest;
	}

	/** Returns the time at which a run is due if it is slightly early, or else now. */
	static Instant notEarly(CronTask task, Instant now) {
		Instant next = next(task, now);
		return (next != null
				&& (!next.isAfter(now.plus(EARLY)) || isAtEndOfInterval(task, now, next, CORRECTION, 1000))) ? next
						: now;
	}

	/**
	 * Returns whether the time until the next run is within both a fixed limit and a
	 * given fraction of the interval that ends with that run.
	 */
	// The intervals of a cron expression vary, and it cannot be queried for the previous
	// run. So this looks for a run within the minimum length that the interval must have.
	// It also looks nearby, because Spring may miss runs across a daylight saving time
	// change.
	private static boolean isAtEndOfInterval(CronTask task, Instant now, Instant next, Duration limit, int parts) {
		Duration left = Duration.between(now, next);
		return left.compareTo(limit) <= 0 && IntStream.of(2, parts)
			.allMatch((times) -> next.equals(next(task, next.minus(left.multipliedBy(times)))));
	}

	boolean hasFixedDelay() {
		return this.tasks.stream().anyMatch(FixedDelayTask.class::isInstance);
	}

	boolean hasFixedRate() {
		return this.tasks.stream().anyMatch(FixedRateTask.class::isInstance);
	}

	boolean hasOnlyFixedRates() {
		return areAll(FixedRateTask.class);
	}

	boolean hasOnlyIntervals() {
		return areAll(IntervalTask.class);
	}

	private boolean areAll(Class<?> type) {
		return !this.tasks.isEmpty() && this.tasks.stream().allMatch(type::isInstance);
	}

	/** Returns the time from now until shortly before the next run. */
	Duration timeToNext(Instant now) {
		Instant from = notBeforeTrigger(now);
		return Duration.between(from, keptUntil(from, from));
	}

	/** A call that is early waits as long as a punctual one. */
	private Instant notBeforeTrigger(Instant now) {
		return now.isBefore(this.triggered) ? this.triggered : now;
	}

	/** Returns the shortest time between runs around this one, or else a fallback. */
	Duration period(Duration fallback) {
		Instant due = due();
		Stream<Duration> cron = crons().limit(1)
			.map((any) -> shorter(interval(due), interval(due.plus(interval(due)))));
		return Stream.concat(cron, fixedIntervals())
			.min(Comparator.naturalOrder())
			.orElse(this.tasks.isEmpty() ? fallback : DEPLOYMENT);
	}

	private Stream<Duration> fixedIntervals() {
		return this.tasks.stream()
			.filter(IntervalTask.class::isInstance)
			.map((task) -> ((IntervalTask) task).getIntervalDuration());
	}

	/** Returns a lease with which a crash prevents at most one further run. */
	Duration lease(Duration fallbackPeriod) {
		return shorter(period(fallbackPeriod).dividedBy(2), MAX_LEASE);
	}

	/** Limits a duration so that it ends by the next cron time. */
	Duration untilNextTime(Duration time) {
		return crons().map((cron) -> next(cron, notEarly(cron, this.triggered)))
			.filter(Objects::nonNull)
			.map((next) -> Duration.between(this.triggered, next))
			.reduce(time, Schedule::shorter);
	}

	/** Returns the interval that a run claims, zero if it claims only its time. */
	Duration claimedInterval() {
		return fixedIntervals().min(Comparator.naturalOrder())
			.orElse((this.tasks.isEmpty() || areAll(CronTask.class)) ? Duration.ZERO : DEPLOYMENT);
	}

	/** Returns how long this run can let other instances go first; may be negative. */
	Duration headStart(Instant now) {
		if (!areAll(CronTask.class)) {
			// Longer than the gap between two claims of the same instance.
			return shorter(claimedInterval().dividedBy(10), Duration.ofSeconds(1)).multipliedBy(3).dividedBy(2);
		}
		Instant due = due();
		return Duration.between(notBeforeTrigger(now), due.plus(shorter(interval(due).dividedBy(2), MAX_HEAD_START)));
	}

	/** Returns whether a cron time since the given moment is that far in the past. */
	boolean isHalfAnIntervalLate(Instant idleSince) {
		return crons().map((cron) -> next(cron, idleSince))
			.filter(Objects::nonNull)
			.anyMatch((due) -> this.triggered.isAfter(due.plus(interval(due).dividedBy(2))));
	}

	/** Returns the schedule of the previous cron time. */
	Schedule previous() {
		Instant before = due().minusSeconds(1);
		return new Schedule(this.tasks,
				crons().map((cron) -> latest(cron, before))
					.filter(Objects::nonNull)
					.max(Comparator.naturalOrder())
					.orElse(this.triggered));
	}

	/**
	 * Returns the first time after a given one at which a punctual scheduler calls the
	 * job.
	 * @param since when the scheduler started
	 * @param lastCallEnded when its last call returned, if there was one
	 */
	@Nullable Instant nextCall(Instant since, @Nullable Instant lastCallEnded, Instant after) {
		return this.tasks.stream()
			.map((task) -> nextCall(task, since, lastCallEnded, after))
			.filter((time) -> time != null && time.isAfter(after))
			.min(Comparator.naturalOrder())
			.orElse(null);
	}

	private static @Nullable Instant nextCall(Task task, Instant since, @Nullable Instant lastCallEnded,
			Instant after) {
		if (task instanceof IntervalTask interval) {
			Duration step = longer(interval.getIntervalDuration(), Duration.ofMillis(1));
			Instant first = (task instanceof FixedDelayTask && lastCallEnded != null) ? lastCallEnded
					: since.plus(interval.getInitialDelayDuration());
			return first.isAfter(after) ? first
					: first.plus(step.multipliedBy(Duration.between(first, after).dividedBy(step) + 1));
		}
		return (task instanceof CronTask cron) ? next(cron, after)
				: since.plus(((DelayedTask) task).getInitialDelayDuration());
	}

	/** Returns the longest delay that still leaves a run close to its time. */
	static Duration maxWait(Duration timeToNext) {
		return shorter(timeToNext.dividedBy(10), MAX_WAIT);
	}

	/** Returns how long a run waits for a store that is unavailable. */
	static Duration maxOutage(Duration timeToNext) {
		return longer(maxWait(timeToNext), shorter(timeToNext.dividedBy(2), STALL));
	}

	private Instant keptUntil(Instant started, Instant now) {
		return this.tasks.stream()
			.map((task) -> keptUntil(task, started, now))
			.filter(Objects::nonNull)
			.min(Comparator.naturalOrder())
			.orElse(now);
	}

	/**
	 * Returns the time at which the claim of an interval ends, or {@code null} if there
	 * is no next run. The claim ends a tenth of the interval before the next run, but at
	 * most two minutes before it, or one second if each instance has its own run times.
	 */
	static @Nullable Instant keptUntil(Task task, Instant started, Instant ended) {
		if (task instanceof FixedRateTask rate) {
			return shortlyBefore(started.plus(rate.getIntervalDuration()), rate.getIntervalDuration(),
					Duration.ofSeconds(1));
		}
		if (task instanceof FixedDelayTask delay) {
			return shortlyBefore(ended.plus(delay.getIntervalDuration()), delay.getIntervalDuration(),
					Duration.ofSeconds(1));
		}
		if (task instanceof CronTask cron) {
			Instant from = notEarly(cron, started);
			Instant next = next(cron, from);
			return (next != null) ? shortlyBefore(next, Duration.between(from, next), CLOCKS) : null;
		}
		return started.plus(DEPLOYMENT);
	}

	static @Nullable Instant next(CronTask task, Instant from) {
		Instant next = task.getTrigger().nextExecution(new SimpleTriggerContext(from, from, from));
		// It may be in the past where clocks change by 30 minutes, or not on the hour.
		return (next != null && next.isAfter(from)) ? next : null;
	}

	private static Instant shortlyBefore(Instant next, Duration interval, Duration max) {
		return next.minus(shorter(interval.dividedBy(10), max));
	}

	/** Returns zero for an end that has passed. */
	static Duration until(Instant now, Instant end) {
		return longer(Duration.between(now, end), Duration.ZERO);
	}

	static Duration shorter(Duration one, Duration other) {
		return (one.compareTo(other) < 0) ? one : other;
	}

	static Duration longer(Duration one, Duration other) {
		return (one.compareTo(other) > 0) ? one : other;
	}

	/**
	 * A lock that stays taken after a run, so that no other instance repeats it.
	 *
	 * @param id the part of the key that says what is claimed
	 * @param kind what is claimed
	 * @param end computes when the claim ends, from the start of the run and the current
	 * time
	 */
	record Claim(String id, Kind kind, BinaryOperator<Instant> end) {

		/** Returns how long it lasts for a run that begins now. */
		Duration timeLeft(Instant now) {
			return until(now, this.end.apply(now, now));
		}

	}

	enum Kind {

		/** One time of a cron schedule. */
		TIME,

		/** The time until the next run with a fixed rate or delay. */
		INTERVAL,

		/** The declared minimum time between two runs. */
		MINIMUM

	}

}
