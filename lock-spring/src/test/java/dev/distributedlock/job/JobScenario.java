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

import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import dev.distributedlock.LockOptions;
import dev.distributedlock.annotation.ScheduledLock;

import org.springframework.util.ReflectionUtils;

/**
 * An application, and what happens to it in a {@link JobSimulation}.
 *
 * @param seed determines all that is left to chance
 * @param instances its instances; a restart begins a new one
 * @param faults what goes wrong apart from the jobs themselves
 * @param configured the options for each lock name
 */
record JobScenario(long seed, List<InstancePlan> instances, Faults faults, Map<String, LockOptions> configured) {

	/** The time of day at which each scenario begins. */
	static final Instant START = Instant.parse("2026-12-22T02:50:00Z");

	static JobScenario healthy(InstancePlan... instances) {
		return new JobScenario(0, List.of(instances), Faults.NONE, Map.of());
	}

	/** Consecutive seeds would otherwise begin with similar numbers. */
	static Random random(long seed) {
		return new Random(new SplittableRandom(seed).nextLong());
	}

	static Duration between(Random random, Duration min, Duration max) {
		return Duration.ofMillis(random.nextLong(min.toMillis(), max.toMillis()));
	}

	JobScenario with(String name, LockOptions.Builder options) {
		return new JobScenario(this.seed, this.instances, this.faults, Map.of(name, options.build()));
	}

	boolean hasOneInstanceAtATime() {
		return IntStream.range(1, this.instances.size())
			.allMatch((i) -> this.instances.get(i).start().compareTo(this.instances.get(i - 1).stop()) >= 0);
	}

	enum Faults {

		NONE,

		/** Crashes, lost replies, and stalls of a few seconds. */
		STALLS,

		/** Crashes, long runs, and an outage of up to five minutes. */
		OUTAGE

	}

	/**
	 * One version of the application.
	 *
	 * @param threads the size of the scheduler's pool
	 * @param manualCalls whether each instance also calls the first job, or takes its
	 * lock
	 * @param jobs the jobs, each of which keeps its position in later releases
	 */
	record Release(int threads, boolean manualCalls, List<JobPlan> jobs) {

		static Release withOneThread(JobPlan... jobs) {
			return new Release(1, false, List.of(jobs));
		}

		InstancePlan runs(Duration start, Duration stop) {
			return new InstancePlan(this, start, stop, 0);
		}

	}

	record InstancePlan(Release release, Duration start, Duration stop, double failureRate) {
	}

	/**
	 * One job.
	 *
	 * @param type its bean
	 * @param schedule in the format of {@link SimulatedClock}
	 * @param length how long a run takes that begins at a given time of the simulation
	 */
	record JobPlan(Class<? extends JobBean> type, String schedule, UnaryOperator<Duration> length) {

		static JobPlan of(Class<? extends JobBean> type, String schedule, Duration length) {
			return new JobPlan(type, schedule, (now) -> length);
		}

		Method method() {
			return ReflectionUtils.findMethod(this.type, "run");
		}

		String name() {
			return method().getAnnotation(ScheduledLock.class).name();
		}

		boolean isCron() {
			return SimulatedClock.isCron(this.schedule);
		}

		Duration period() {
			return period(this.schedule);
		}

		static Duration period(String schedule) {
			if (!SimulatedClock.isCron(schedule)) {
				return SimulatedClock.interval(schedule);
			}
			Instant first = SimulatedClock.next(schedule, START);
			return Duration.between(first, SimulatedClock.next(schedule, first));
		}

	}

}
