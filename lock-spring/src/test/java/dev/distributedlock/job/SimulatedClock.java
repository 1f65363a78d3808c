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
import java.time.ZoneOffset;

import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.scheduling.support.CronTrigger;

/**
 * The clock of one instance in virtual time. A schedule is a cron expression,
 * {@code rate PT1H} or {@code delay PT1H}.
 */
record SimulatedClock(VirtualScheduler time, Instant start) implements JobClock {

	static Task task(String schedule) {
		Runnable nothing = () -> {
		};
		if (schedule.startsWith("rate")) {
			return new FixedRateTask(nothing, interval(schedule), Duration.ZERO);
		}
		if (schedule.startsWith("delay")) {
			return new FixedDelayTask(nothing, interval(schedule), Duration.ZERO);
		}
		return new CronTask(nothing, new CronTrigger(schedule, ZoneOffset.UTC));
	}

	static Duration interval(String schedule) {
		return Duration.parse(schedule.substring(schedule.indexOf(' ') + 1));
	}

	@Override
	public Instant now() {
		return this.start.plusNanos(this.time.nanos());
	}

	@Override
	public boolean pause(Duration duration) {
		this.time.pass(duration);
		return true;
	}

	static boolean isCron(String schedule) {
		return !schedule.contains("PT");
	}

	static Instant next(String cron, Instant after) {
		return CronExpression.parse(cron).next(after.atZone(ZoneOffset.UTC)).toInstant();
	}

}
