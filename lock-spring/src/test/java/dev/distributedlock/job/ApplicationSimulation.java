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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockSettings;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.interceptor.call.DistributedLockAdvisor;
import dev.distributedlock.interceptor.call.JobCalls;
import dev.distributedlock.interceptor.call.NestedProxies;
import dev.distributedlock.interceptor.declaration.LockedMethodSource;
import dev.distributedlock.internal.hook.LockTransactions;
import dev.distributedlock.job.JobScenario.JobPlan;
import dev.distributedlock.job.SimulatedTaskScheduler.Cause;
import dev.distributedlock.observation.JobMetrics;
import dev.distributedlock.store.StoreTraits;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.springframework.aop.framework.autoproxy.DefaultAdvisorAutoProxyCreator;
import org.springframework.beans.BeanUtils;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

/**
 * Runs an {@link ApplicationScenario} in virtual time. Unlike in a {@link JobSimulation},
 * each instance is an application context, in which Spring creates the proxies, parses
 * the schedules and evaluates the triggers.
 */
final class ApplicationSimulation {

	private static final Duration RUN = Duration.ofMillis(200);

	private final VirtualScheduler time = new VirtualScheduler();

	private final List<Instance> instances = new ArrayList<>();

	private final List<ApplicationRules.Call> calls = new ArrayList<>();

	private final ApplicationScenario scenario;

	private final Random random;

	private final UnreliableStore store;

	private ApplicationSimulation(ApplicationScenario scenario) {
		this.scenario = scenario;
		this.random = JobScenario.random(~scenario.seed());
		this.store = new UnreliableStore(this.time, new Random(scenario.seed()));
	}

	/** Returns the rules, applied to what has happened. */
	static ApplicationRules run(ApplicationScenario scenario) {
		return new ApplicationSimulation(scenario).run();
	}

	private ApplicationRules run() {
		for (int id = 0; id < this.scenario.instances(); id++) {
			Instance instance = new Instance(id);
			this.instances.add(instance);
			this.time.start(between(Duration.ZERO, this.scenario.pace().interval.dividedBy(2)), instance::start);
		}
		planEvent(this.instances.get(0), this.scenario.pace().interval);
		this.time.run();
		return new ApplicationRules(this.scenario, this.calls,
				this.instances.stream().map((instance) -> instance.meters).toList());
	}

	private void planEvent(Instance first, Duration interval) {
		Duration length = this.scenario.length();
		Duration sometime = between(length.dividedBy(5), length.dividedBy(2));
		Duration step = between(Duration.ofSeconds(6), Duration.ofSeconds(20));
		switch (this.scenario.event()) {
			case BUSY_SCHEDULER -> {
				for (Duration at = interval; at.compareTo(length) < 0; at = at.plus(interval.dividedBy(2))) {
					this.time.start(at, () -> first.scheduler.occupy(interval.multipliedBy(9).dividedBy(20)));
				}
			}
			case CLOCK_SET_BACK -> correct(first.clock, step, sometime);
			case CLOCK_SET_FORWARD -> correct(first.clock, step.negated(), sometime);
			case SLOW_START ->
				this.store.slowDown(between(Duration.ofMillis(1_400), Duration.ofMillis(2_200)), sometime);
			case OUTAGE -> this.time.start(sometime,
					() -> this.store.disconnect(between(Duration.ofSeconds(3), interval.multipliedBy(2).plus(step))));
		}
	}

	private void correct(SteppedClock clock, Duration ahead, Duration at) {
		clock.step(ahead);
		this.time.start(at, () -> clock.step(ahead.negated()));
	}

	private Duration between(Duration min, Duration max) {
		return JobScenario.between(this.random, min, max);
	}

	private final class Instance {

		private final VirtualScheduler time = ApplicationSimulation.this.time;

		private final ApplicationScenario scenario = ApplicationSimulation.this.scenario;

		private final SteppedClock clock = new SteppedClock(this.time, this.scenario.zone());

		private final SimulatedTaskScheduler scheduler = new SimulatedTaskScheduler(this.time, this.clock,
				this.scenario.threadForEachCall(), this.scenario.length(), this::call);

		private final GenericApplicationContext context = new GenericApplicationContext();

		private final MeterRegistry meters = new SimpleMeterRegistry();

		private final ThreadLocal<ApplicationRules.Call> current = new ThreadLocal<>();

		private final int id;

		private Instant announced = Instant.MIN;

		Instance(int id) {
			this.id = id;
		}

		private void start() {
			this.context.setEnvironment(new MockEnvironment().withProperty("cron", this.scenario.pace().cron)
				.withProperty("interval", this.scenario.pace().interval.toString()));
			addProxyCreator("first");
			if (this.scenario.secondProxy()) {
				addProxyCreator("second");
			}
			addLibrary();
			this.context.registerBean(ScheduledAnnotationBeanPostProcessor.class);
			this.context.registerBean(SchedulingConfigurer.class,
					() -> (tasks) -> tasks.setTaskScheduler(this.scheduler));
			addJob(this.scenario.bean());
			this.context.refresh();
			this.announced = Instant.ofEpochSecond((long) this.meters.get("distributed.lock.job.next").gauge().value());
		}

		private void addProxyCreator(String name) {
			DefaultAdvisorAutoProxyCreator creator = new DefaultAdvisorAutoProxyCreator();
			creator.setProxyTargetClass(true);
			this.context.registerBean(name, DefaultAdvisorAutoProxyCreator.class, () -> creator);
		}

		private void addLibrary() {
			LockSettings settings = new LockSettings(LockOptions.NONE, Map.of());
			LockRegistry registry = DefaultLockRegistry.builder(ApplicationSimulation.this.store.connect(() -> true))
				.ticker(this.time)
				.build();
			LockedMethodSource methods = new LockedMethodSource(this.context.getEnvironment(), this.context);
			SchedulerZones clocks = new SchedulerZones();
			JobLocks jobs = new JobLocks(new ScheduleParser(this.context.getBeanFactory(), clocks), this.clock,
					() -> settings, () -> StoreTraits.PLAIN);
			new JobMetrics(jobs).bindTo(this.meters);
			this.context.registerBean(SchedulerZones.class, () -> clocks);
			this.context.registerBean(JobLocks.class, () -> jobs);
			this.context.registerBean(DistributedLockAdvisor.class, () -> new DistributedLockAdvisor(methods,
					() -> registry, () -> LockTransactions.NONE, () -> null, () -> jobs, null, 0));
			this.context.registerBean(NestedProxies.class);
			this.context.registerBean(JobCalls.class, () -> new JobCalls(methods));
		}

		private <T extends ScheduledBean> void addJob(Class<T> type) {
			T bean = BeanUtils.instantiateClass(type);
			bean.body = () -> {
				this.current.get().executions().add(this.time.nanos());
				this.time.pass(RUN);
			};
			this.context.registerBean(type, () -> bean);
		}

		private void call(Cause cause, Instant due, Runnable task) {
			SimulatedCall logged = new SimulatedCall(this.id, 0, JobPlan.of(JobBean.Report.class, cause.name(), RUN),
					due, this.time.nanos());
			ApplicationRules.Call call = new ApplicationRules.Call(logged, cause, this.clock.now(), this.announced,
					new ArrayList<>());
			ApplicationSimulation.this.calls.add(call);
			this.current.set(call);
			SimulatedCall.current.set(logged);
			try {
				task.run();
			}
			catch (DistributedLockException ex) {
				logged.aborted = true;
			}
			logged.ended = this.time.nanos();
		}

	}

}
