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
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.internal.call.LeaseGroup;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.support.LockTemplate;

import org.springframework.scheduling.config.Task;
import org.springframework.util.ReflectionUtils;

/**
 * Instances that run one job on the real engine, in virtual time that begins ten seconds
 * before three o'clock.
 */
final class JobCluster {

	static final Instant THREE = Instant.parse("2026-12-22T03:00:00Z");

	/** Without {@code @Scheduled}, each call counts as a scheduled one. */
	static final DeclarationSite SITE = new DeclarationSite(ReflectionUtils.findMethod(Runnable.class, "run"),
			Runnable.class, "@ScheduledLock");

	final VirtualScheduler time = new VirtualScheduler();

	final UnreliableStore store = new UnreliableStore(this.time, new Random(1));

	private final List<Instance> instances = new ArrayList<>();

	private final List<String> schedules;

	private final Duration length;

	LockRequest declared = LockRequest.of("report");

	LockOptions configured = LockOptions.NONE;

	StoreTraits traits = StoreTraits.PLAIN;

	/** Whether each call continues on another thread, as with {@code @Async}. */
	boolean asynchronous;

	/** Several schedules are separated by {@code " and "}. */
	JobCluster(String schedules, Duration length) {
		this.schedules = List.of(schedules.split(" and "));
		this.length = length;
	}

	/**
	 * Adds an instance that starts after a delay, and whose clock is behind by as much.
	 */
	Instance start(Duration lag, Consumer<Instance> work) {
		Instance instance = new Instance(lag, work);
		this.instances.add(instance);
		this.time.start(lag, () -> {
			instance.job.activity().schedulerStarts(instance.clock.now());
			SimulatedScheduler scheduler = new SimulatedScheduler(instance.clock, this.length);
			this.schedules.forEach((schedule) -> scheduler.add(schedule, (due) -> instance.call(schedule, due)));
			scheduler.start(1);
		});
		return instance;
	}

	long count(JobOutcome outcome) {
		return this.instances.stream().mapToLong((instance) -> instance.count(outcome)).sum();
	}

	final class Instance {

		/** The cron times that have run here, or else the starts of the runs. */
		final List<Instant> runs = new ArrayList<>();

		final SimulatedClock clock;

		final DefaultLockRegistry registry;

		final Job job;

		private final JobLocks jobs;

		private final Consumer<Instance> work;

		boolean crashed;

		/** How long the scheduler thread is busy with other jobs before the next call. */
		Duration nextCallDelay = Duration.ZERO;

		/** The longest time for which a call has occupied the scheduler thread. */
		Duration longestCall = Duration.ZERO;

		Consumer<LockKey> beforeAcquire = (key) -> {
		};

		Instance(Duration lag, Consumer<Instance> work) {
			JobCluster cluster = JobCluster.this;
			this.work = work;
			this.clock = new SimulatedClock(cluster.time, THREE.minusSeconds(10).minus(lag));
			LockSettings settings = new LockSettings(LockOptions.NONE, Map.of("report", cluster.configured));
			this.registry = DefaultLockRegistry.builder(cluster.store.connect(() -> !this.crashed))
				.settings(settings)
				.ticker(cluster.time)
				.build();
			List<Task> tasks = cluster.schedules.stream().map(SimulatedClock::task).toList();
			this.jobs = new JobLocks((site) -> new JobSchedules.Declared(tasks, true), this.clock, () -> settings,
					() -> cluster.traits);
			this.job = this.jobs.register(SITE, cluster.declared, () -> false);
		}

		long count(JobOutcome outcome) {
			return this.job.activity().count(outcome);
		}

		void failAfter(Duration duration) {
			this.clock.pause(duration);
			throw new UncheckedIOException(new IOException("planned by test"));
		}

		private LeaseGroup acquire(LockRequest request) {
			this.beforeAcquire.accept(request.key());
			return new LockTemplate(this.registry).acquire("job", List.of(request));
		}

		private void call(String schedule, Instant due) {
			if (this.crashed) {
				return;
			}
			this.clock.pause(this.nextCallDelay);
			this.nextCallDelay = Duration.ZERO;
			Instant called = this.clock.now();
			try (JobRun run = this.jobs.begin(this.job)) {
				if (JobCluster.this.asynchronous) {
					JobCluster.this.time.start(Duration.ZERO, () -> proceed(run, schedule, due));
				}
				else {
					proceed(run, schedule, due);
				}
			}
			this.longestCall = Schedule.longer(this.longestCall, Duration.between(called, this.clock.now()));
		}

		private void proceed(JobRun run, String schedule, Instant due) {
			try {
				run.proceed(new JobCall(this.job.key(), this::acquire, this.registry::findHolder, () -> {
					this.runs.add(SimulatedClock.isCron(schedule) ? due : this.clock.now());
					this.work.accept(this);
					return null;
				}, null));
			}
			catch (DistributedLockException | UncheckedIOException ex) {
				// Spring logs it, and the job has counted it.
			}
			catch (Throwable ex) {
				throw new AssertionError(ex);
			}
		}

	}

}
