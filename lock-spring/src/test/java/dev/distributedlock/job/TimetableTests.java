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
import java.util.List;
import java.util.stream.Stream;

import dev.distributedlock.job.Schedule.Claim;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.scheduling.config.OneTimeTask;
import org.springframework.scheduling.config.Task;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which time and schedule a call is for. The scheduler starts at 02:50.
 */
class TimetableTests {

	private static final Instant THREE = JobCluster.THREE;

	private static final Task NIGHTLY = SimulatedClock.task("0 0 3 * * *");

	private static final Task AT_STARTUP = new OneTimeTask(() -> {
	}, Duration.ofSeconds(10));

	private final VirtualScheduler time = new VirtualScheduler();

	private final SteppedClock clock = new SteppedClock(this.time, ZoneOffset.UTC);

	private final Timetable timetable = new Timetable(this.clock);

	@ParameterizedTest
	@CsvSource({ "0 0 3 * * *, PT10S", "0 0 3 * * *, PT8H", "0 0 * * * *, PT20M", "*/4 0 3 * * *, PT10S" })
	void callAfterTheClockWasSetBackIsForTheTimeThatSpringHasWaitedFor(String cron, Duration step) {
		this.clock.step(step.negated());
		Schedule call = callAfter("PT10M", SimulatedClock.task(cron));
		assertThat(call.due()).isEqualTo(THREE);
		assertThat(call.headStart(this.clock.now())).isLessThanOrEqualTo(Duration.ofSeconds(5));
		assertThat(call.timeToNext(this.clock.now())).isEqualTo(call.timeToNext(THREE));
	}

	/** The keys of cron times repeat after ten minutes. */
	@Test
	void earlyCallDoesNotTakeTheKeyOfATimeThatOthersHaveYetToRun() {
		this.clock.step(Duration.ofHours(-1));
		assertThat(callAfter("PT1M", SimulatedClock.task("0 * * * * *")).due()).isEqualTo(this.clock.now());
	}

	@Test
	void eachScheduleIsEarlyOnce() {
		Task[] tasks = { NIGHTLY, SimulatedClock.task("0 0 4 * * *") };
		this.clock.step(Duration.ofSeconds(-10));
		assertThat(Stream.of("PT10M", "PT1H", "PT23H10S").map((wait) -> callAfter(wait, tasks).due()))
			.containsExactly(THREE, THREE.plus(Duration.ofHours(1)), THREE.plus(Duration.ofDays(1)));
	}

	@Test
	void additionalCallDoesNotTakeTheNextTime() {
		this.clock.step(Duration.ofSeconds(-10));
		callAfter("PT10M", NIGHTLY);
		assertThat(callAfter("PT23H59M55S", NIGHTLY).due()).isEqualTo(THREE);
	}

	@Test
	void lateCronCallBesideARunAtStartupClaimsItsTime() {
		List<String> startup = ids(callAfter("PT10S", NIGHTLY, AT_STARTUP));
		assertThat(startup).singleElement().asString().contains("once");
		assertThat(ids(callAfter("PT25M", NIGHTLY, AT_STARTUP))).startsWith(startup.get(0))
			.hasSize(3)
			.containsAll(ids(new Schedule(List.of(NIGHTLY), THREE)));
	}

	@Test
	void intervalIsClaimedOnceTheRunAtStartupIsOver() {
		Task hourly = SimulatedClock.task("rate PT1H");
		assertThat(ids(callAfter("PT0S", hourly, AT_STARTUP))).containsExactly("once,rate=PT1H");
		assertThat(ids(callAfter("PT10S", hourly, AT_STARTUP))).containsExactly("once,rate=PT1H");
		assertThat(ids(callAfter("PT1H", hourly, AT_STARTUP))).containsExactly("once,rate=PT1H", "rate=PT1H");
	}

	@Test
	void newBeanRunsAtStartupAgain() {
		Task hourly = SimulatedClock.task("rate PT1H");
		callAfter("PT1H", hourly, AT_STARTUP);
		this.timetable.schedulerStarts();
		assertThat(ids(callAfter("PT10S", hourly, AT_STARTUP))).containsExactly("once,rate=PT1H");
	}

	private Schedule callAfter(String wait, Task... tasks) {
		this.time.start(Duration.parse(wait), () -> {
		});
		this.time.run();
		return this.timetable.recordCall(new Schedule(List.of(tasks), this.clock.now()));
	}

	private static List<String> ids(Schedule schedule) {
		return schedule.claims().stream().map(Claim::id).toList();
	}

}
