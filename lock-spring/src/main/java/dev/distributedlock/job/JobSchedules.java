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

import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockOptions;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.TypeHierarchy;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.scheduling.support.SimpleTriggerContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Derives a job's timing from what Spring has scheduled for its method: how long a run is
 * claimed, how long it may wait, and when it is too late.
 *
 * @param tasks provides what Spring has scheduled
 * @param clock the clock used for the schedules
 * @param pause the delay between attempts to reach the store
 * @param maxLease provides the longest lease that the store allows
 */
public record JobSchedules(Supplier<? extends Stream<ScheduledTask>> tasks, InstantSource clock, Duration pause,
		Supplier<Duration> maxLease) {

	/** The time within which all instances of a deployment start. */
	private static final Duration DEPLOYMENT = Duration.ofMinutes(10);

	/** The maximum time that a run waits for the store or for another run. */
	private static final Duration MAX_WAIT = Duration.ofMinutes(10);

	/**
	 * The maximum time by which a cron job's claim ends before its next run. Clocks
	 * differ, and a record store may be late to detect that a lease has expired.
	 */
	private static final Duration CLOCKS = Duration.ofMinutes(2);

	/** Schedulers may start a run slightly before its time. */
	private static final Duration EARLY = Duration.ofMillis(50);

	/**
	 * Schedulers wait on the monotonic clock, so a run is early if the wall clock was
	 * corrected during the wait. This much is tolerated for long intervals.
	 */
	private static final Duration CORRECTION = Duration.ofSeconds(5);

	/**
	 * Returns whether a run starts so late that its claim may have expired, for example
	 * because the scheduler's only thread was busy.
	 */
	boolean isLate(DeclarationSite job) {
		Instant now = this.clock.instant();
		List<Task> all = tasksOf(job).toList();
		return !all.isEmpty() && all.stream().allMatch((task) -> task instanceof CronTask cron && isLate(cron, now));
	}

	/** Returns whether less than a tenth of the current interval is left. */
	static boolean isLate(CronTask task, Instant now) {
		Instant from = notEarly(task, now);
		Instant next = next(task, from);
		return next != null && isAtEndOfInterval(task, from, next, CLOCKS, 10);
	}

	/** Returns the time at which a run is due if it is slightly early, or else now. */
	private static Instant notEarly(CronTask task, Instant now) {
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

	boolean hasFixedDelay(DeclarationSite job) {
		return tasksOf(job).anyMatch(FixedDelayTask.class::isInstance);
	}

	boolean hasFixedRate(DeclarationSite job) {
		List<Task> all = tasksOf(job).toList();
		return !all.isEmpty() && all.stream().allMatch(FixedRateTask.class::isInstance);
	}

	/** Returns whether the store allows a lease that lasts until the next run. */
	boolean canClaimInAdvance(DeclarationSite job) {
		Instant now = this.clock.instant();
		return timeToNext(job, now, now).filter((time) -> time.equals(allowed(time))).isPresent();
	}

	/**
	 * Returns how long a run may wait: a tenth of the time until the next one, at most 10
	 * minutes.
	 */
	Duration maxWait(DeclarationSite job) {
		Instant now = this.clock.instant();
		return shorter(timeToNext(job, now, now).orElse(Duration.ZERO).dividedBy(10), MAX_WAIT);
	}

	/** Returns how long from now a run should stay claimed, if at all. */
	Optional<Duration> timeToClaim(DeclarationSite job, Instant started) {
		return timeToNext(job, started, this.clock.instant());
	}

	/** Limits a duration to the store's maximum lease time. */
	Duration allowed(Duration time) {
		return shorter(time, shorter(this.maxLease.get(), LockOptions.MAX_LEASE));
	}

	private Optional<Duration> timeToNext(DeclarationSite job, Instant started, Instant now) {
		return tasksOf(job).map((task) -> keptUntil(task, started, now))
			.filter(Objects::nonNull)
			.min(Comparator.naturalOrder())
			.map((until) -> Duration.between(now, until))
			.filter((time) -> !time.isNegative() && !time.isZero());
	}

	private Stream<Task> tasksOf(DeclarationSite job) {
		// The tasks do not reveal their method, but their string form names it.
		Set<String> names = TypeHierarchy.of(job.type())
			.stream()
			.map((type) -> type.getName() + "." + job.method().getName())
			.collect(Collectors.toSet());
		return this.tasks.get()
			.filter((task) -> names.contains(task.toString()))
			.map(ScheduledTask::getTask)
			.filter((task) -> !isOfAnotherBean(task.getRunnable(), job.type()));
	}

	/**
	 * Distinguishes the jobs of beans that implement or override the same method. Spring
	 * wraps the runnable that knows the bean, and has no accessor for it.
	 */
	private static boolean isOfAnotherBean(@Nullable Object runnable, Class<?> type) {
		if (runnable instanceof ScheduledMethodRunnable method) {
			return !Proxy.isProxyClass(type)
					&& ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(method.getTarget())) != type;
		}
		Field wrapped = (runnable != null) ? ReflectionUtils.findField(runnable.getClass(), null, Runnable.class)
				: null;
		return wrapped != null && wrapped.trySetAccessible()
				&& isOfAnotherBean(ReflectionUtils.getField(wrapped, runnable), type);
	}

	/**
	 * Returns the time at which a run's claim ends, or {@code null} if there is no next
	 * run. The claim ends a tenth of the interval before the next run, but at most two
	 * minutes before it, or one second if each instance has its own run times.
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

	private static @Nullable Instant next(CronTask task, Instant from) {
		Instant next = task.getTrigger().nextExecution(new SimpleTriggerContext(from, from, from));
		// It may be in the past where clocks change by 30 minutes, or not on the hour.
		return (next != null && next.isAfter(from)) ? next : null;
	}

	private static Instant shortlyBefore(Instant next, Duration interval, Duration max) {
		return next.minus(shorter(interval.dividedBy(10), max));
	}

	private static Duration shorter(Duration one, Duration other) {
		return (one.compareTo(other) < 0) ? one : other;
	}

}
