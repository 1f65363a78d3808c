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
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.distributedlock.LockOptions;
import dev.distributedlock.job.ApplicationScenario.Event;
import dev.distributedlock.job.ApplicationScenario.Pace;
import dev.distributedlock.job.JobScenario.Faults;
import dev.distributedlock.job.JobScenario.InstancePlan;
import dev.distributedlock.job.JobScenario.JobPlan;
import dev.distributedlock.job.JobScenario.Release;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that jobs never overlap, that no scheduled time or interval runs twice even if
 * runs fail, and that a missing run has a warning unless its instance has crashed.
 * Without faults, compares waiting, lost runs and warnings with ShedLock. Application
 * contexts vary the scheduler, its zone, the clocks, the proxies and the schedules. Set
 * {@code test.job.seeds} for more simulations.
 */
@Tag("merge")
class JobSimulationTests {

	private static final int SEEDS = Integer.getInteger("test.job.seeds", 40);

	/** The days beside ShedLock that are simulated for each change. */
	private static final int SHORT_RUN = 4;

	/** Each combination of schedules at each pace, apart from the slowest. */
	private static final int APPLICATIONS = 24;

	private static final JobPlan OUTBOX = JobPlan.of(JobBean.Outbox.class, "*/30 * * * * *", Duration.ofMillis(100));

	private final Logger library = (Logger) LoggerFactory.getLogger("dev.distributedlock");

	private final Logger jobs = (Logger) Job.logger;

	private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
		@Override
		protected void append(ILoggingEvent event) {
			Optional.ofNullable(SimulatedCall.current.get()).ifPresent((call) -> call.log.add(event));
		}
	};

	@BeforeEach
	void captureLog() {
		this.library.setAdditive(false);
		this.appender.start();
		this.jobs.setLevel(Level.DEBUG);
		this.library.addAppender(this.appender);
	}

	@AfterEach
	void restoreLogging() {
		this.library.detachAppender(this.appender);
		this.jobs.setLevel(null);
		this.library.setAdditive(true);
	}

	@ParameterizedTest(name = "faults: {0}")
	@EnumSource
	void eachScheduledRunHappensOnceOrIsReported(Faults faults) {
		List<String> violations = new ArrayList<>();
		long runs = 0;
		for (int seed = 0; seed < SEEDS; seed++) {
			JobSimulation simulation = JobSimulation.run(new RandomScenarios(seed).deployment(faults));
			for (String violation : simulation.violations()) {
				violations.add("seed " + seed + ": " + violation);
			}
			runs += simulation.runs().size();
			assertThat(simulation.keys()).as("keys of seed %d", seed).isLessThan(300);
		}
		assertThat(violations).isEmpty();
		assertThat(runs).isGreaterThan(SEEDS * ((faults == Faults.OUTAGE) ? 4L : 15L));
	}

	@ParameterizedTest
	@ValueSource(strings = { "lost", "overlap" })
	void leaseThatIsShorterThanTheOutageIsDetected(String violation) {
		assertThat(IntStream.range(0, 40)
			.mapToObj((seed) -> new RandomScenarios(seed).deployment(Faults.OUTAGE)
				.with("report", LockOptions.builder().leaseTime(Duration.ofSeconds(30))))
			.map((scenario) -> JobSimulation.run(scenario).violations())
			.anyMatch((found) -> found.stream().anyMatch((it) -> it.startsWith(violation)))).isTrue();
	}

	@Test
	void runThatIsSkippedWithoutAWarningIsDetected() {
		this.jobs.setLevel(Level.OFF);
		assertThat(IntStream.range(0, 40)
			.mapToObj((seed) -> JobSimulation.run(new RandomScenarios(seed).deployment(Faults.STALLS)).violations())
			.filter((found) -> !found.isEmpty())
			.findFirst()).hasValueSatisfying(
					(found) -> assertThat(found).allMatch((it) -> it.startsWith("missing without a warning")));
	}

	@ParameterizedTest
	@EnumSource
	void eachDueJobOfAnApplicationRunsOnceAndIsCounted(Event event) {
		assertThat(IntStream.range(0, APPLICATIONS).boxed().flatMap((seed) -> violations(seed, event))).isEmpty();
	}

	@Tag("proof")
	@ParameterizedTest
	@EnumSource
	void eachDueJobOfFurtherApplicationsRunsOnceAndIsCounted(Event event) {
		assertThat(IntStream.range(APPLICATIONS, APPLICATIONS + 4 * SEEDS)
			.boxed()
			.flatMap((seed) -> violations(seed, event))).isEmpty();
	}

	/** Each run needs several commands, so it begins long after its time. */
	@Test
	void runsThatBeginCloseTogetherAfterASlowStartAreForDifferentTimes() {
		List<Long> gaps = new ArrayList<>();
		for (int seed = 0; seed < 4; seed++) {
			ApplicationRules rules = ApplicationSimulation.run(new ApplicationScenario(seed, ScheduledBean.Cron.class,
					Pace.SECONDS, ZoneOffset.UTC, false, seed % 2 == 0, 3, Event.SLOW_START));
			assertThat(rules.violations()).isEmpty();
			List<Long> starts = rules.calls().stream().flatMap((call) -> call.executions().stream()).sorted().toList();
			IntStream.range(1, starts.size()).forEach((i) -> gaps.add(starts.get(i) - starts.get(i - 1)));
		}
		assertThat(gaps).anyMatch((gap) -> gap < Duration.ofSeconds(1).toNanos());
	}

	@Test
	void bodyThatRunsTwiceOrNeverIsDetected() {
		ApplicationRules rules = ApplicationSimulation.run(new ApplicationScenario(0, ScheduledBean.Cron.class,
				Pace.MINUTES, ZoneOffset.UTC, false, false, 1, Event.BUSY_SCHEDULER));
		rules.calls().get(0).executions().add(0L);
		rules.calls().get(1).executions().clear();
		rules.calls().get(2).executions().clear();
		assertThat(rules.violations()).extracting((it) -> it.substring(0, it.indexOf(':')))
			.containsExactly("meters", "twice", "missing", "missing");
	}

	private static Stream<String> violations(int seed, Event event) {
		ApplicationScenario scenario = ApplicationScenario.random(seed, event);
		return ApplicationSimulation.run(scenario).violations().stream().limit(1).map((it) -> it + " of " + scenario);
	}

	static IntStream seeds() {
		return IntStream.range(0, SHORT_RUN);
	}

	static IntStream furtherSeeds() {
		return IntStream.range(SHORT_RUN, Math.max(SHORT_RUN + 1, Integer.getInteger("test.job.seeds", 16)));
	}

	@ParameterizedTest(name = "seed {0}")
	@MethodSource("seeds")
	void dayOfARandomApplicationIsNoWorseThanWithShedLock(int seed) {
		assertThat(new ShedLockComparison(new RandomScenarios(seed).day()).violations()).isEmpty();
	}

	@Tag("proof")
	@ParameterizedTest(name = "seed {0}")
	@MethodSource("furtherSeeds")
	void furtherDaysAreNoWorseThanWithShedLock(int seed) {
		dayOfARandomApplicationIsNoWorseThanWithShedLock(seed);
	}

	@ParameterizedTest
	@ValueSource(ints = { 3, 240, 1_200, 3_500, 9_000 })
	void lateRunAtAFixedRateDoesNotDelayTheFollowingOnes(int seconds) {
		Release release = Release.withOneThread(
				JobPlan.of(JobBean.Import.class, "delay PT48H", Duration.ofSeconds(seconds)),
				JobPlan.of(JobBean.Report.class, "rate PT1H", Duration.ofSeconds(1)), OUTBOX);
		JobScenario scenario = JobScenario.healthy(release.runs(Duration.ZERO, Duration.ofHours(5)));
		assertThat(new ShedLockComparison(scenario).violations()).isEmpty();
		assertThat(JobSimulation.run(scenario).runs()).filteredOn((run) -> run.job == 1).hasSize(5 - seconds / 3_600);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 200, 1_000, 4_000 })
	void backlogAtAFixedRateIsDroppedWithOneLogLine(int runMillis) {
		Release release = Release.withOneThread(JobPlan.of(JobBean.Report.class, "0 0 3 * * *", Duration.ofMinutes(30)),
				JobPlan.of(JobBean.Outbox.class, "rate PT5S", Duration.ofMillis(runMillis)));
		JobScenario scenario = JobScenario.healthy(release.runs(Duration.ZERO, Duration.ofHours(1)));
		assertThat(new ShedLockComparison(scenario).violations()).isEmpty();
		assertThat(JobSimulation.run(scenario).calls()).filteredOn((call) -> call.lines(Level.INFO, "Skipped") > 0)
			.hasSize(1);
	}

	@ParameterizedTest
	@CsvSource({ "0 0 * * * *, 62", "0 0 * * * *, 75", "rate PT1H, 62", "rate PT1H, 75" })
	void runThatOutlastsItsIntervalHoldsUpNeitherOtherJobsNorItsSuccessor(String schedule, int minutes) {
		assertThat(new ShedLockComparison(slowImport(schedule, minutes)).violations()).isEmpty();
	}

	/** Also shows that the job's own wait time applies. */
	@Test
	void blockedSchedulerAndLostRunsAreDetected() {
		JobScenario scenario = slowImport("0 0 * * * *", 110).with("import",
				LockOptions.builder().waitTime(Duration.ofHours(1)));
		assertThat(new ShedLockComparison(scenario).violations()).extracting((it) -> it.substring(0, it.indexOf(':')))
			.contains("blocked", "lost runs");
	}

	/** An instance warns whenever it leaves a failing job to the other. */
	@Test
	void warningsThatNoEarlierRunExplainsAreDetected() {
		Release release = Release.withOneThread(JobPlan.of(JobBean.Report.class, "rate PT1M", Duration.ZERO));
		JobScenario scenario = JobScenario.healthy(new InstancePlan(release, Duration.ZERO, Duration.ofMinutes(10), 1),
				release.runs(Duration.ofSeconds(30), Duration.ofMinutes(10)));
		assertThat(new ShedLockComparison(scenario).violations()).anyMatch((it) -> it.startsWith("logged"));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3 })
	void singleInstanceLeavesNoRunOfAFailingJobToItselfOrItsPredecessor(int restarts) {
		Release release = Release.withOneThread(JobPlan.of(JobBean.Report.class, "rate PT1H", Duration.ZERO));
		JobScenario scenario = JobScenario.healthy(IntStream.rangeClosed(0, restarts)
			.mapToObj((i) -> new InstancePlan(release, Duration.ofMinutes(10L * i),
					Duration.ofMinutes(10L * i + ((i < restarts) ? 9 : 390)), 1))
			.toArray(InstancePlan[]::new));
		assertThat(JobSimulation.run(scenario).runs()).hasSize(7);
	}

	private static JobScenario slowImport(String schedule, int minutes) {
		Release release = Release.withOneThread(JobPlan.of(JobBean.Import.class, schedule, Duration.ofMinutes(minutes)),
				OUTBOX);
		return JobScenario.healthy(release.runs(Duration.ZERO, Duration.ofHours(8)),
				release.runs(Duration.ofSeconds(1), Duration.ofHours(8)));
	}

}
