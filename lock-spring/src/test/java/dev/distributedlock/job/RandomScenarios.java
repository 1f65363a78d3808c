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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

import dev.distributedlock.LockOptions;
import dev.distributedlock.job.JobScenario.Faults;
import dev.distributedlock.job.JobScenario.InstancePlan;
import dev.distributedlock.job.JobScenario.JobPlan;
import dev.distributedlock.job.JobScenario.Release;
import org.jspecify.annotations.Nullable;

/**
 * Generates a {@link JobScenario} from a seed.
 */
final class RandomScenarios {

	static final Duration DEPLOYMENT_LENGTH = Duration.ofMinutes(24);

	private static final List<String> DEPLOYMENT_SCHEDULES = List.of("*/15 * * * * *", "*/20 * * * * *", "0 * * * * *",
			"10,40 */2 * * * *", "0 */5 * * * *", "0 0 * * * *", "0 0 3 * * *", "0 5 3 * * *", "rate PT30S",
			"rate PT1H", "delay PT45S", "delay PT2H");

	private static final List<String> DAY_SCHEDULES = List.of("*/30 * * * * *", "0 */5 * * * *", "0 0 * * * *",
			"rate PT30S", "rate PT1M", "rate PT10M", "rate PT1H", "delay PT30S", "delay PT15M");

	private final long seed;

	private final Random random;

	RandomScenarios(long seed) {
		this.seed = seed;
		this.random = JobScenario.random(seed);
	}

	/**
	 * Three instances with a thread for each job. Halfway through, a rolling deployment
	 * changes the schedules, renames a job, or adds one with the same name. For some
	 * seeds, the jobs always fail on one instance, and for others they often fail on all.
	 */
	JobScenario deployment(Faults faults) {
		Release before = release(null, faults);
		Release after = release(before, faults);
		int broken = this.random.nextInt(6);
		double failures = (this.random.nextInt(3) == 0) ? 0.7 : 0;
		List<InstancePlan> instances = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			double failureRate = (i == broken) ? 1 : failures;
			Duration replaced = between(Duration.ofMinutes(8), Duration.ofMinutes(13));
			Duration restarted = between(Duration.ofMinutes(15), Duration.ofMinutes(20));
			instances.add(new InstancePlan(before, Duration.ZERO, replaced, failureRate));
			instances.add(new InstancePlan(after, replaced, restarted, failureRate));
			instances.add(new InstancePlan(after, restarted, DEPLOYMENT_LENGTH, failureRate));
		}
		JobScenario scenario = new JobScenario(this.seed, instances, faults, Map.of());
		// Frequent jobs need a lease of their own to survive an outage.
		return (faults == Faults.OUTAGE && this.seed % 2 == 0)
				? scenario.with("report", LockOptions.builder().leaseTime(Duration.ofMinutes(10))) : scenario;
	}

	private Release release(@Nullable Release previous, Faults faults) {
		List<JobPlan> old = (previous != null) ? previous.jobs() : List.of();
		boolean shared = this.random.nextBoolean();
		// The identity of a job is lost if it is renamed while it shares its name.
		boolean renamed = old.size() == 1 && !shared && this.random.nextBoolean();
		List<Class<? extends JobBean>> types = shared ? List.of(JobBean.Report.class, JobBean.Namesake.class)
				: List.of(renamed ? JobBean.RenamedReport.class : JobBean.Report.class);
		List<JobPlan> jobs = new ArrayList<>();
		for (int i = 0; i < types.size(); i++) {
			boolean kept = i < old.size() && this.random.nextInt(4) == 0;
			jobs.add(new JobPlan(types.get(i), kept ? old.get(i).schedule() : oneOf(DEPLOYMENT_SCHEDULES),
					(now) -> runLength(faults)));
		}
		return new Release(jobs.size(), true, jobs);
	}

	private Duration runLength(Faults faults) {
		// Without faults, the work fits into the time that a run waits.
		boolean brief = faults == Faults.NONE || this.random.nextInt(10) > 0;
		boolean lengthy = faults == Faults.OUTAGE && this.random.nextInt(3) == 0;
		return between(Duration.ZERO,
				lengthy ? Duration.ofMinutes(8) : brief ? Duration.ofMillis(600) : Duration.ofSeconds(50));
	}

	/**
	 * A day without faults. Four jobs share one or more scheduler threads on one to three
	 * instances, each of which is restarted once.
	 */
	JobScenario day() {
		Release release = new Release(oneOf(List.of(1, 1, 2, 4)), false, List.of(job(JobBean.Report.class),
				job(JobBean.Import.class), job(JobBean.Outbox.class), job(JobBean.Cleanup.class)));
		List<InstancePlan> instances = new ArrayList<>();
		for (int left = oneOf(List.of(1, 1, 2, 2, 3)); left > 0; left--) {
			Duration stopped = between(Duration.ofHours(1), Duration.ofHours(23));
			instances.add(release.runs(between(Duration.ZERO, Duration.ofMinutes(2)), stopped));
			instances.add(release.runs(stopped.plusSeconds(20), Duration.ofDays(1)));
		}
		return new JobScenario(this.seed, instances, Faults.NONE, Map.of());
	}

	/**
	 * A run takes up to a twentieth of its period, and one in 25 takes 30 times as long.
	 * That depends only on the time, so that both libraries get the same load.
	 */
	private JobPlan job(Class<? extends JobBean> type) {
		String schedule = oneOf(DAY_SCHEDULES);
		Duration period = JobPlan.period(schedule);
		long first = this.random.nextLong();
		return new JobPlan(type, schedule, (now) -> {
			// The offset keeps cron times away from the boundaries.
			Random run = JobScenario.random(first + now.plusSeconds(10).dividedBy(period));
			return JobScenario.between(run, Duration.ZERO, period.dividedBy(20))
				.multipliedBy((run.nextInt(25) == 0) ? 30 : 1);
		});
	}

	private <T> T oneOf(List<T> values) {
		return values.get(this.random.nextInt(values.size()));
	}

	private Duration between(Duration min, Duration max) {
		return JobScenario.between(this.random, min, max);
	}

}
