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
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.interceptor.call.DistributedLockAdvisor;
import dev.distributedlock.interceptor.call.JobCalls;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import dev.distributedlock.internal.hook.LockTransactions;
import dev.distributedlock.job.JobScenario.Faults;
import dev.distributedlock.job.JobScenario.InstancePlan;
import dev.distributedlock.job.JobScenario.JobPlan;
import dev.distributedlock.store.StoreTraits;

import org.springframework.aop.Advisor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/**
 * Runs a {@link JobScenario} in virtual time, with the real advice and engine or with
 * ShedLock. Each instance has its own clock and scheduler.
 */
final class JobSimulation {

	private final VirtualScheduler time = new VirtualScheduler();

	private final List<SimulatedCall> calls = new ArrayList<>();

	/** The instances that work under each lock name. */
	private final Map<String, List<Instance>> holders = new HashMap<>();

	private final List<String> violations = new ArrayList<>();

	private final JobScenario scenario;

	private final Random random;

	private final UnreliableStore store;

	private JobSimulation(JobScenario scenario) {
		this.scenario = scenario;
		this.random = JobScenario.random(~scenario.seed());
		this.store = new UnreliableStore(this.time, new Random(scenario.seed()));
	}

	static JobSimulation run(JobScenario scenario) {
		return new JobSimulation(scenario).runWith(Instance::advisedTasks);
	}

	static JobSimulation runWithShedLock(JobScenario scenario) {
		JobSimulation simulation = new JobSimulation(scenario);
		SimulatedShedLock locks = new SimulatedShedLock(simulation.time, scenario.hasOneInstanceAtATime());
		return simulation.runWith(
				(instance) -> instance.jobs.stream().map((job) -> locks.task(job, () -> instance.work(job))).toList());
	}

	/** Returns the calls of all schedulers, in the order in which they began. */
	List<SimulatedCall> calls() {
		return this.calls;
	}

	List<SimulatedCall> runs() {
		return this.calls.stream().filter((call) -> call.ran).toList();
	}

	/** Returns the overlaps, lost locks, and violated {@link JobSafetyRules}. */
	List<String> violations() {
		List<String> all = new ArrayList<>(this.violations);
		all.addAll(new JobSafetyRules(this.calls, this.scenario.faults()).violations());
		return all;
	}

	int keys() {
		return this.store.keys().size();
	}

	private JobSimulation runWith(Function<Instance, List<Runnable>> tasks) {
		for (int id = 0; id < this.scenario.instances().size(); id++) {
			Instance instance = new Instance(id, this.scenario.instances().get(id));
			this.time.start(instance.plan.start(), () -> instance.schedule(tasks.apply(instance)));
		}
		injectStoreFaults();
		this.time.run();
		return this;
	}

	private void injectStoreFaults() {
		if (this.scenario.faults() == Faults.OUTAGE) {
			Duration length = between(Duration.ofSeconds(35), Duration.ofMinutes(5));
			this.time.after(between(Duration.ofMinutes(9), Duration.ofMinutes(16)).toNanos(),
					() -> this.store.disconnect(length));
		}
		else if (this.scenario.faults() == Faults.STALLS) {
			this.store.loseReplies(this.random.nextBoolean() ? 0.05 : 0);
			for (int minute = 1; minute < RandomScenarios.DEPLOYMENT_LENGTH.toMinutes(); minute++) {
				if (minute % 5 == 0 || this.random.nextInt(3) == 0) {
					Duration stall = between(Duration.ofSeconds(3), Duration.ofSeconds(10));
					this.time.after(Duration.ofMinutes(minute)
						.plus(between(Duration.ofSeconds(-3), Duration.ofSeconds(1)))
						.toNanos(), () -> this.store.stall(stall));
				}
			}
		}
	}

	private Duration between(Duration min, Duration max) {
		return JobScenario.between(this.random, min, max);
	}

	private final class Instance {

		private final VirtualScheduler time = JobSimulation.this.time;

		private final JobScenario scenario = JobSimulation.this.scenario;

		private final SimulatedClock clock = new SimulatedClock(this.time,
				JobScenario.START.plus(between(Duration.ofSeconds(-2), Duration.ofSeconds(2))));

		private final boolean crashes = this.scenario.faults() != Faults.NONE
				&& JobSimulation.this.random.nextBoolean();

		private final int id;

		private final InstancePlan plan;

		private final List<JobPlan> jobs;

		Instance(int id, InstancePlan plan) {
			this.id = id;
			this.plan = plan;
			this.jobs = plan.release().jobs();
		}

		private List<Runnable> advisedTasks() {
			LockSettings settings = new LockSettings(LockOptions.NONE, this.scenario.configured());
			LockRegistry registry = DefaultLockRegistry.builder(JobSimulation.this.store.connect(this::isAlive))
				.settings(settings)
				.ticker(this.time)
				.build();
			Map<Class<?>, Task> tasks = new HashMap<>();
			this.jobs.forEach((job) -> tasks.put(job.type(), SimulatedClock.task(job.schedule())));
			JobLocks locks = new JobLocks((job) -> new JobSchedules.Declared(List.of(tasks.get(job.type())), true),
					this.clock, () -> settings, () -> StoreTraits.PLAIN);
			LockedMethodSource methods = new LockedMethodSource(new MockEnvironment(), new StaticListableBeanFactory());
			Advisor advisor = new DistributedLockAdvisor(methods, () -> registry, () -> LockTransactions.NONE,
					() -> null, () -> locks, null, 0);
			List<Runnable> advised = new ArrayList<>();
			for (JobPlan job : this.jobs) {
				JobBean bean = proxy(job, advisor);
				new JobCalls(methods).postProcessAfterInitialization(bean, job.name());
				if (advised.isEmpty() && this.plan.release().manualCalls()) {
					this.time.start(between(Duration.ZERO, this.plan.stop().minus(this.plan.start())),
							() -> callManually(job, bean, registry));
				}
				advised.add(new ScheduledMethodRunnable(bean, job.method()));
			}
			return advised;
		}

		private JobBean proxy(JobPlan job, Advisor advisor) {
			JobBean target = BeanUtils.instantiateClass(job.type());
			target.work = () -> work(job);
			ProxyFactory factory = new ProxyFactory(target);
			factory.setProxyTargetClass(true);
			factory.addAdvisor(advisor);
			return (JobBean) factory.getProxy();
		}

		private void schedule(List<Runnable> tasks) {
			SimulatedScheduler scheduler = new SimulatedScheduler(this.clock, this.plan.stop());
			IntStream.range(0, tasks.size())
				.forEach(
						(job) -> scheduler.add(this.jobs.get(job).schedule(), (due) -> call(job, due, tasks.get(job))));
			scheduler.start(this.plan.release().threads());
		}

		private void call(int job, Instant due, Runnable task) {
			// A thread that has been waiting wakes up somewhat late.
			if (!this.clock.now().isAfter(due)) {
				this.time.pass(between(Duration.ZERO, Duration.ofMillis(300)));
			}
			SimulatedCall call = new SimulatedCall(this.id, job, this.jobs.get(job),
					latestTime(this.jobs.get(job), due), this.time.nanos());
			JobSimulation.this.calls.add(call);
			SimulatedCall.current.set(call);
			try {
				task.run();
			}
			catch (DistributedLockException | UncheckedIOException ex) {
				call.aborted = true;
			}
			call.aborted |= !isAlive();
			call.ended = this.time.nanos();
		}

		/** A late call stands for the latest time, or for one that is about to come. */
		private Instant latestTime(JobPlan job, Instant due) {
			Duration period = job.period();
			Duration early = job.isCron() ? Schedule.longer(period.dividedBy(1000), Duration.ofMillis(50))
					: period.dividedBy(10);
			Duration late = Duration.between(due, this.clock.now())
				.plus(Schedule.shorter(early, Duration.ofSeconds(5)));
			return due.plus(period.multipliedBy(late.dividedBy(period)));
		}

		private void callManually(JobPlan job, JobBean bean, LockRegistry registry) {
			try {
				if (JobSimulation.this.random.nextBoolean()) {
					bean.run();
					return;
				}
				try (LockLease lease = registry.acquire(LockRequest.of(job.name()))) {
					work(job);
				}
			}
			catch (DistributedLockException | UncheckedIOException ex) {
				// The caller gets the exception.
			}
		}

		private void work(JobPlan job) {
			if (!isAlive()) {
				return;
			}
			Duration now = Duration.ofNanos(this.time.nanos());
			Duration length = job.length().apply(now);
			SimulatedCall call = SimulatedCall.current.get();
			if (call != null) {
				call.ran = true;
				call.started = now.toNanos();
				call.worked = length.toNanos();
			}
			List<Instance> holders = JobSimulation.this.holders.computeIfAbsent(job.name(),
					(name) -> new ArrayList<>());
			if (holders.stream().anyMatch(Instance::isAlive)) {
				JobSimulation.this.violations.add("overlap after " + now);
			}
			boolean outage = this.scenario.faults() == Faults.OUTAGE;
			boolean safe = !outage || (call != null && survivesOutage(job));
			if (safe) {
				holders.add(this);
			}
			this.time.pass(length);
			if (safe) {
				holders.remove(this);
			}
			// Any lost lease of the thread would roll back the job's transactions.
			if (outage && safe && isAlive() && !LockContext.leases().stream().allMatch(LockLease::isValid)) {
				JobSimulation.this.violations.add("lost after " + now.plus(length));
			}
			if (JobSimulation.this.random.nextDouble() < this.plan.failureRate()) {
				throw new UncheckedIOException(new IOException("planned by test"));
			}
		}

		private boolean survivesOutage(JobPlan job) {
			return !this.scenario.configured().isEmpty() || job.period().toHours() > 0;
		}

		private boolean isAlive() {
			return !this.crashes || this.time.nanos() < this.plan.stop().toNanos();
		}

	}

}
