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

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.interceptor.call.DistributedLockAdvisor;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import dev.distributedlock.internal.hook.LockTransactions;
import dev.distributedlock.store.StoreTraits;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ReflectionUtils;

/**
 * Three instances that run two jobs with the real advice and engine, for one seed.
 * Halfway through, a rolling deployment changes the schedules, renames a job, or adds one
 * with the same name. Each instance has its own clock, and a thread for each job. For
 * some seeds, the jobs always fail on one instance, and for others they often fail on
 * all.
 */
final class JobSimulation {

	private static final Instant START = Instant.parse("2026-12-22T02:50:00Z");

	private static final Duration LENGTH = Duration.ofMinutes(24);

	private static final List<String> SCHEDULES = List.of("*/15 * * * * *", "*/20 * * * * *", "0 * * * * *",
			"10,40 */2 * * * *", "0 */5 * * * *", "0 0 * * * *", "0 0 3 * * *", "0 5 3 * * *", "rate PT30S",
			"rate PT1H", "delay PT45S", "delay PT2H");

	/** The call of a job that the current thread makes. */
	private static final ThreadLocal<Call> current = new ThreadLocal<>();

	private final VirtualScheduler time = new VirtualScheduler();

	private final List<Call> calls = new ArrayList<>();

	private final List<Instance> holders = new ArrayList<>();

	private final List<String> violations = new ArrayList<>();

	private final Random random;

	private final UnreliableStore store;

	private final boolean faults;

	private final boolean outage;

	private final Map<String, LockOptions> configured;

	JobSimulation(long seed, Faults faults) {
		// Frequent jobs need a lease of their own to survive an outage.
		this(seed, faults, (faults == Faults.OUTAGE && seed % 2 == 0) ? Duration.ofMinutes(10) : null);
	}

	JobSimulation(long seed, Faults faults, @Nullable Duration leaseTime) {
		this.configured = (leaseTime != null) ? Map.of("report", LockOptions.builder().leaseTime(leaseTime).build())
				: Map.of();
		this.outage = faults == Faults.OUTAGE;
		this.random = new Random(seed * 0x9E3779B97F4A7C15L);
		this.store = new UnreliableStore(this.time, new Random(seed));
		this.faults = faults != Faults.NONE;
	}

	/** Records that the current thread has logged a warning. */
	static void warned() {
		Optional.ofNullable(current.get()).ifPresent((call) -> call.warned = true);
	}

	/**
	 * Records a skipped run, for which an earlier warning of this instance must exist.
	 */
	static void warnedBefore() {
		Call call = current.get();
		call.warned = call.instance.hasWarned(call.job);
	}

	/** Runs the simulation, and returns the violated rules. */
	List<String> run() {
		Release before = release(null);
		Release after = release(before);
		int broken = this.random.nextInt(6);
		double failures = (this.random.nextInt(3) == 0) ? 0.7 : 0;
		for (int i = 0; i < 3; i++) {
			double failureRate = (i == broken) ? 1 : failures;
			Duration replaced = between(Duration.ofMinutes(8), Duration.ofMinutes(13));
			Duration restarted = between(Duration.ofMinutes(15), Duration.ofMinutes(20));
			new Instance(before, Duration.ZERO, replaced, failureRate);
			new Instance(after, replaced, restarted, failureRate);
			new Instance(after, restarted, LENGTH, failureRate);
		}
		if (this.outage) {
			Duration length = between(Duration.ofSeconds(35), Duration.ofMinutes(5));
			this.time.after(between(Duration.ofMinutes(9), Duration.ofMinutes(16)).toNanos(),
					() -> this.store.disconnect(length));
		}
		else if (this.faults) {
			this.store.loseReplies(this.random.nextBoolean() ? 0.05 : 0);
			for (int minute = 1; minute < LENGTH.toMinutes(); minute++) {
				if (minute % 5 == 0 || this.random.nextInt(3) == 0) {
					Duration stall = between(Duration.ofSeconds(3), Duration.ofSeconds(10));
					this.time.after(Duration.ofMinutes(minute)
						.plus(between(Duration.ofSeconds(-3), Duration.ofSeconds(1)))
						.toNanos(), () -> this.store.stall(stall));
				}
			}
		}
		this.time.run();
		checkCronRuns();
		checkIntervalRuns();
		checkIntervalSpacing();
		return this.violations;
	}

	long runs() {
		return this.calls.stream().filter((call) -> call.ran).count();
	}

	int keys() {
		return this.store.keys().size();
	}

	private Release release(@Nullable Release previous) {
		boolean shared = this.random.nextBoolean();
		// The identity of a job is lost if it is renamed while it shares its name.
		boolean renamed = previous != null && !previous.shared() && !shared && this.random.nextBoolean();
		return new Release(shared, renamed,
				IntStream.range(0, 2)
					.mapToObj((job) -> (previous != null && this.random.nextInt(4) == 0) ? previous.schedules().get(job)
							: SCHEDULES.get(this.random.nextInt(SCHEDULES.size())))
					.toList());
	}

	private void checkCronRuns() {
		this.calls.stream()
			.filter((call) -> call.due != null)
			.collect(Collectors.groupingBy((call) -> "job " + call.job + " at " + call.due))
			.forEach((run, all) -> {
				long runs = all.stream().filter((call) -> call.ran).count();
				if (runs > 1) {
					this.violations.add("twice: " + run);
				}
				if (runs == 0 && all.stream().noneMatch(Call::isExcused)) {
					this.violations.add("missing without a warning: " + run);
				}
				else if (runs == 0 && !this.faults) {
					this.violations.add("missing without a fault: " + run);
				}
			});
	}

	/** A call may be skipped only for a run of the same schedule within one interval. */
	private void checkIntervalRuns() {
		for (Call call : this.calls) {
			if (call.due != null || call.ran || call.isExcused()) {
				continue;
			}
			Duration near = SimulatedClock.interval(call.schedule).plusSeconds(1);
			if (this.calls.stream()
				.filter((other) -> other.job == call.job && other.schedule.equals(call.schedule))
				.filter((other) -> other.ran || other.isExcused())
				.noneMatch((other) -> other.began <= call.ended + near.toNanos()
						&& other.ended >= call.began - near.toNanos())) {
				this.violations.add("missing without a warning: job " + call.job + " with " + call.schedule + " after "
						+ Duration.ofNanos(call.began));
			}
		}
	}

	/**
	 * No run begins within the interval of another, whether that one has failed or not.
	 * Only a scheduler that catches up with its own fixed rate may do that. A claim may
	 * end a tenth of the interval early.
	 */
	private void checkIntervalSpacing() {
		Map<String, Call> latest = new HashMap<>();
		for (Call run : this.calls.stream().filter((call) -> call.due == null && call.ran).toList()) {
			Call previous = latest.put(run.job + run.schedule, run);
			long claimed = SimulatedClock.interval(run.schedule).minusSeconds(1).toNanos() / 10 * 9;
			if (previous != null && run.started - previous.began < claimed
					&& (previous.instance != run.instance || !run.schedule.startsWith("rate"))) {
				this.violations.add("twice: job " + run.job + " with " + run.schedule + " after "
						+ Duration.ofNanos(previous.began) + " and " + Duration.ofNanos(run.started));
			}
		}
	}

	private Duration between(Duration min, Duration max) {
		return Duration.ofMillis(this.random.nextLong(min.toMillis(), max.toMillis()));
	}

	private final class Instance {

		private final VirtualScheduler time = JobSimulation.this.time;

		private final SimulatedClock clock = new SimulatedClock(this.time,
				START.plus(between(Duration.ofSeconds(-2), Duration.ofSeconds(2))));

		private final Map<Class<?>, Task> tasks = new HashMap<>();

		private final double failureRate;

		private final long stop;

		private final boolean crashes;

		private final DefaultLockRegistry registry;

		Instance(Release release, Duration start, Duration stop, double failureRate) {
			this.failureRate = failureRate;
			this.stop = stop.toNanos();
			this.crashes = JobSimulation.this.faults && JobSimulation.this.random.nextBoolean();
			this.registry = DefaultLockRegistry.builder(JobSimulation.this.store.connect(this::isAlive))
				.ticker(this.time)
				.build();
			JobLocks locks = new JobLocks((job) -> new JobSchedules.Declared(List.of(this.tasks.get(job.type())), true),
					this.clock, () -> new LockSettings(LockOptions.NONE, JobSimulation.this.configured),
					() -> StoreTraits.PLAIN);
			Advisor advisor = new DistributedLockAdvisor(
					new LockedMethodSource(new MockEnvironment(), new StaticListableBeanFactory()), () -> this.registry,
					() -> LockTransactions.NONE, () -> null, () -> locks, null, 0);
			Work first = add(0, release.renamed() ? new Renamed() : new Report(), release, advisor, start);
			if (release.shared()) {
				add(1, new Other(), release, advisor, start);
			}
			this.time.start(between(start, stop), () -> callManually(first));
		}

		private Work add(int index, Work target, Release release, Advisor advisor, Duration start) {
			target.work = this::work;
			ProxyFactory factory = new ProxyFactory(target);
			factory.setProxyTargetClass(true);
			factory.addAdvisor(advisor);
			Work proxy = (Work) factory.getProxy();
			Runnable task = new ScheduledMethodRunnable(proxy, ReflectionUtils.findMethod(target.getClass(), "run"));
			String schedule = release.schedules().get(index);
			this.tasks.put(target.getClass(), SimulatedClock.task(schedule));
			// As at startup, all jobs are known before the first one runs.
			AopUtils.canApply(advisor, target.getClass());
			this.time.start(start, () -> schedule(index, schedule, task));
			return proxy;
		}

		private void schedule(int job, String schedule, Runnable task) {
			this.clock.follow(schedule, this.stop, (due) -> {
				this.time.pass(between(Duration.ZERO, Duration.ofMillis(300)));
				Call call = new Call(this, job, schedule, due, this.time.nanos());
				JobSimulation.this.calls.add(call);
				current.set(call);
				try {
					task.run();
				}
				catch (DistributedLockException | UncheckedIOException ex) {
					// Spring logs it.
					call.warned = true;
				}
				call.ended = this.time.nanos();
			});
		}

		boolean hasWarned(int job) {
			return JobSimulation.this.calls.stream()
				.anyMatch((call) -> call.instance == this && call.job == job && call.warned && !call.ran);
		}

		private void callManually(Work job) {
			try {
				if (JobSimulation.this.random.nextBoolean()) {
					job.run();
					return;
				}
				try (LockLease lease = this.registry.acquire(LockRequest.of("report"))) {
					work();
				}
			}
			catch (DistributedLockException | UncheckedIOException ex) {
				// The caller gets the exception.
			}
		}

		private void work() {
			if (!isAlive()) {
				return;
			}
			Optional.ofNullable(current.get()).ifPresent((call) -> {
				call.ran = true;
				call.started = this.time.nanos();
			});
			if (JobSimulation.this.holders.stream().anyMatch(Instance::isAlive)) {
				JobSimulation.this.violations.add("overlap after " + Duration.ofNanos(this.time.nanos()));
			}
			boolean safe = !JobSimulation.this.outage || survivesOutage(current.get());
			if (safe) {
				JobSimulation.this.holders.add(this);
			}
			// Without faults, the work fits into the time that a run waits.
			boolean brief = !JobSimulation.this.faults || JobSimulation.this.random.nextInt(10) > 0;
			boolean lengthy = JobSimulation.this.outage && JobSimulation.this.random.nextInt(3) == 0;
			this.time.pass(between(Duration.ZERO,
					lengthy ? Duration.ofMinutes(8) : brief ? Duration.ofMillis(600) : Duration.ofSeconds(50)));
			if (safe) {
				JobSimulation.this.holders.remove(this);
			}
			// Any lost lease of the thread would roll back the job's transactions.
			if (JobSimulation.this.outage && safe && isAlive()
					&& !LockContext.leases().stream().allMatch(LockLease::isValid)) {
				JobSimulation.this.violations.add("lost after " + Duration.ofNanos(this.time.nanos()));
			}
			if (JobSimulation.this.random.nextDouble() < this.failureRate) {
				throw new UncheckedIOException(new IOException("planned by test"));
			}
		}

		private boolean survivesOutage(@Nullable Call call) {
			return call != null && (!JobSimulation.this.configured.isEmpty() || call.schedule.matches("0 \\d .*|.*H"));
		}

		private boolean isAlive() {
			return !this.crashes || this.time.nanos() < this.stop;
		}

	}

	enum Faults {

		NONE,

		/** Crashes, lost replies, and stalls of a few seconds. */
		STALLS,

		/** Crashes, long runs, and an outage of up to five minutes. */
		OUTAGE

	}

	private record Release(boolean shared, boolean renamed, List<String> schedules) {
	}

	/** One call by a scheduler. */
	private static final class Call {

		private final Instance instance;

		private final int job;

		private final String schedule;

		/** The time in the cron schedule; {@code null} for an interval. */
		private final @Nullable Instant due;

		private final long began;

		/** When the method was entered. */
		private long started;

		private long ended;

		private boolean ran;

		private boolean warned;

		Call(Instance instance, int job, String schedule, @Nullable Instant due, long began) {
			this.instance = instance;
			this.job = job;
			this.schedule = schedule;
			this.due = due;
			this.began = began;
		}

		boolean isExcused() {
			return this.warned || (this.instance.crashes && this.ended >= this.instance.stop);
		}

	}

	/** The schedules in the annotations are replaced by those of the release. */
	abstract static class Work implements Runnable {

		Runnable work;

	}

	static class Report extends Work {

		@Override
		@Scheduled
		@ScheduledLock(name = "report")
		public void run() {
			this.work.run();
		}

	}

	static class Renamed extends Work {

		@Override
		@Scheduled
		@ScheduledLock(name = "report")
		public void run() {
			this.work.run();
		}

	}

	static class Other extends Work {

		@Override
		@Scheduled
		@ScheduledLock(name = "report")
		public void run() {
			this.work.run();
		}

	}

}
