package dev.distributedlock.job;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBackendException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLeases;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOptions;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.interceptor.TypeHierarchy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * Keeps the lock of a scheduled job until shortly before its next run, so that late
 * clocks and threads of other instances do not run it again. Tries again if the store is
 * away when a run is due.
 *
 * @param tasks provides what Spring has scheduled
 * @param clock the clock of the schedules
 * @param pause the time between two attempts to reach the store
 * @param longestLease provides the longest lease that the store allows
 */
public record JobSchedules(Supplier<? extends Stream<ScheduledTask>> tasks, InstantSource clock, Duration pause,
		Supplier<Duration> longestLease) {

	private static final Logger logger = LoggerFactory.getLogger(JobSchedules.class);

	/** What calls the method of a job, perhaps through its own {@code @Async}. */
	private static final Set<String> CALLERS = Set.of("org.springframework.scheduling.support.ScheduledMethodRunnable",
			"org.springframework.aop.interceptor.AsyncExecutionInterceptor");

	/** The time within which all instances of a deployment start. */
	private static final Duration DEPLOYMENT = Duration.ofMinutes(10);

	/** For how long a run waits for its store at most. */
	private static final Duration PATIENCE = Duration.ofMinutes(10);

	/**
	 * How long before its next time the lock of a cron job ends, at most. Clocks differ,
	 * and in a store of records, an instance may see a lease a minute late.
	 */
	private static final Duration CLOCKS = Duration.ofMinutes(2);

	/** Schedulers may start a run slightly before its time. */
	private static final Duration EARLY = Duration.ofMillis(50);

	/**
	 * Returns whether a scheduler makes the current call of a job. Other code runs the
	 * method without its lock, as if there were no schedule.
	 * @param job the method of the job
	 * @return whether the call is a run; always if Spring does not schedule the method
	 */
	public static boolean isRun(DeclarationSite job) {
		return !MergedAnnotations.from(job.method(), SearchStrategy.TYPE_HIERARCHY).isPresent(Scheduled.class)
				|| StackWalker.getInstance()
					.walk((frames) -> frames.map(StackWalker.StackFrame::getClassName).anyMatch(CALLERS::contains));
	}

	/**
	 * Returns whether a run comes so late that the lock of its time is free again, for
	 * example because the only thread of the scheduler was busy.
	 * @param job the method of the job
	 * @return whether it must be skipped
	 */
	public boolean isLate(DeclarationSite job) {
		Instant now = this.clock.instant();
		List<Task> all = tasksOf(job).toList();
		return !all.isEmpty() && all.stream().allMatch((task) -> task instanceof CronTask cron && isLate(cron, now));
	}

	/** A scheduler never calls early by its own clock, so this is not the next run. */
	static boolean isLate(CronTask task, Instant now) {
		Instant next = next(task, now.plus(EARLY));
		Instant afterNext = (next != null) ? next(task, next) : null;
		return next != null && afterNext != null
				&& !now.isBefore(shortlyBefore(next, Duration.between(next, afterNext), CLOCKS));
	}

	/**
	 * Acquires the lock of a run, and keeps it until shortly before the next one. If the
	 * store is away, blocks the thread and tries again for a tenth of the time until the
	 * next run, at most 10 minutes.
	 * @param job the method of the job
	 * @param attempt acquires the lock
	 * @return the lock
	 * @throws LockBackendException if the store is still away, or needs an operator
	 */
	public LockLeases acquire(DeclarationSite job, Supplier<LockLeases> attempt) {
		Instant due = this.clock.instant();
		Instant end = due.plus(shorter(timeToNext(job, due, due).orElse(Duration.ZERO).dividedBy(10), PATIENCE));
		for (boolean first = true;; first = false) {
			try {
				return kept(job, attempt.get());
			}
			catch (LockBackendException ex) {
				if (!ex.isRetryable() || this.clock.instant().plus(this.pause).isAfter(end)) {
					throw ex;
				}
				if (first) {
					logger.warn("Job {} cannot start yet and is tried again until {}: {}", job.label(), end,
							ex.getMessage());
				}
				pauseAfter(ex);
			}
		}
	}

	/**
	 * If the store goes away during the run, instances that it has not answered yet ask
	 * again later, perhaps after the lease, and must find the lock taken.
	 */
	private LockLeases kept(DeclarationSite job, LockLeases held) {
		Instant now = this.clock.instant();
		try {
			// A run that the store has answered too late is skipped.
			if (!isLate(job)) {
				timeToNext(job, now, now)
					.ifPresent((time) -> held.all().forEach((lease) -> lease.holdAtLeast(allowed(time))));
			}
			return held;
		}
		catch (RuntimeException ex) {
			held.rollBack(ex);
			throw ex;
		}
	}

	private void pauseAfter(LockBackendException failure) {
		try {
			TimeUnit.MILLISECONDS.sleep(this.pause.toMillis());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw failure;
		}
	}

	/**
	 * Keeps the lock of a run until shortly before the next one.
	 * @param job the method of the job
	 * @param lease the lock, held by the current thread
	 * @param started when the run started
	 */
	public void keep(DeclarationSite job, LockLease lease, Instant started) {
		timeToNext(job, started, this.clock.instant()).ifPresent((time) -> keep(lease, allowed(time)));
	}

	private Duration allowed(Duration time) {
		return shorter(time, shorter(this.longestLease.get(), LockOptions.MAX_LEASE));
	}

	private Optional<Duration> timeToNext(DeclarationSite job, Instant started, Instant now) {
		return tasksOf(job).map((task) -> keptUntil(task, started, now))
			.filter(Objects::nonNull)
			.min(Comparator.naturalOrder())
			.map((until) -> Duration.between(now, until))
			.filter((time) -> !time.isNegative() && !time.isZero());
	}

	private Stream<Task> tasksOf(DeclarationSite job) {
		// The tasks do not reveal their method, but their text names it.
		Set<String> names = TypeHierarchy.of(job.type())
			.stream()
			.map((type) -> type.getName() + "." + job.method().getName())
			.collect(Collectors.toSet());
		return this.tasks.get().filter((task) -> names.contains(task.toString())).map(ScheduledTask::getTask);
	}

	private static void keep(LockLease lease, Duration time) {
		try {
			lease.holdAtLeast(time);
		}
		catch (LockLostException ex) {
			// The caller gets this when the lease is closed.
		}
		catch (DistributedLockException ex) {
			logger.warn("The store has not confirmed that it keeps the lock of job '{}' until the next run: another "
					+ "instance may repeat this one. {}", lease.name(), ex.getMessage());
		}
	}

	/**
	 * Returns until when the lock of a run is kept: until a tenth of the time between two
	 * runs before the next one, at most two minutes, or one second if each instance has
	 * times of its own; {@code null} if there is no next run.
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
			Instant certain = started.plus(EARLY);
			Instant from = ended.isAfter(certain) ? ended : certain;
			Instant next = next(cron, from);
			return (next != null) ? shortlyBefore(next, Duration.between(from, next), CLOCKS) : null;
		}
		return started.plus(DEPLOYMENT);
	}

	private static @Nullable Instant next(CronTask task, Instant from) {
		return task.getTrigger().nextExecution(new SimpleTriggerContext(from, from, from));
	}

	private static Instant shortlyBefore(Instant next, Duration interval, Duration most) {
		return next.minus(shorter(interval.dividedBy(10), most));
	}

	private static Duration shorter(Duration one, Duration other) {
		return (one.compareTo(other) < 0) ? one : other;
	}

}
