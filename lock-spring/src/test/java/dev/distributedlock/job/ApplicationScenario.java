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
import java.time.ZoneId;
import java.util.List;
import java.util.Random;

/**
 * An application with one job, and what happens to it in an
 * {@link ApplicationSimulation}.
 *
 * @param seed determines all that is left to chance
 * @param bean the job
 * @param pace the values of its schedules
 * @param zone the zone of the scheduler's clock
 * @param secondProxy whether a second proxy creator applies all advice again
 * @param threadForEachCall whether the scheduler is a {@code SimpleAsyncTaskScheduler}
 * @param instances how many instances there are
 * @param event what happens during the simulation
 */
record ApplicationScenario(long seed, Class<? extends ScheduledBean> bean, Pace pace, ZoneId zone, boolean secondProxy,
		boolean threadForEachCall, int instances, Event event) {

	private static final List<Class<? extends ScheduledBean>> BEANS = List.of(ScheduledBean.Cron.class,
			ScheduledBean.TwoCrons.class, ScheduledBean.CronAndStartup.class, ScheduledBean.CronAndRate.class,
			ScheduledBean.Rate.class, ScheduledBean.RateAndStartup.class, ScheduledBean.Delay.class,
			ScheduledBean.DelayAndStartup.class);

	private static final List<String> ZONES = List.of("Asia/Dubai", "Asia/Shanghai", "Asia/Kathmandu",
			"Australia/Sydney");

	/** Consecutive seeds have each combination of job and pace in turn. */
	static ApplicationScenario random(int seed, Event event) {
		Random random = JobScenario.random(seed * 31L + event.name().hashCode());
		return new ApplicationScenario(seed, BEANS.get(seed % BEANS.size()),
				Pace.values()[seed / BEANS.size() % Pace.values().length],
				ZoneId.of(ZONES.get(random.nextInt(ZONES.size()))), random.nextInt(3) == 0, random.nextBoolean(),
				(random.nextInt(6) == 0) ? 1 : random.nextInt(2, 4), event);
	}

	Duration length() {
		return this.pace.interval.multipliedBy(this.pace.intervals);
	}

	enum Pace {

		OFFICE_HOURS("0 0 9-17 * * *", Duration.ofHours(1), 5),

		SECONDS("*/4 * * * * *", Duration.ofSeconds(4), 30),

		MINUTES("0 * * * * *", Duration.ofMinutes(1), 10),

		NIGHTS("0 0 3 * * *", Duration.ofHours(20), 3);

		final String cron;

		final Duration interval;

		private final int intervals;

		Pace(String cron, Duration interval, int intervals) {
			this.cron = cron;
			this.interval = interval;
			this.intervals = intervals;
		}

	}

	enum Event {

		/** The scheduler of one instance is often busy for almost half the interval. */
		BUSY_SCHEDULER,

		/** The wall clock of one instance is ahead, until it is set back. */
		CLOCK_SET_BACK,

		/** The wall clock of one instance is behind, until it is set forward. */
		CLOCK_SET_FORWARD,

		/**
		 * The instances start while each command takes about as long as its timeout of
		 * two seconds.
		 */
		SLOW_START,

		/** The store is unavailable for a while, and keeps its data. */
		OUTAGE;

		boolean affectsStore() {
			return this == SLOW_START || this == OUTAGE;
		}

	}

}
