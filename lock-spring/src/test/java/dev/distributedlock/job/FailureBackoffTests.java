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
import java.util.function.Consumer;

import dev.distributedlock.job.JobCluster.Instance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an instance on which a job fails does not keep it to itself.
 */
class FailureBackoffTests {

	private static final Duration TWENTY_RUNS = Duration.ofMinutes(20);

	private static final Consumer<Instance> WORKS = (it) -> it.clock.pause(Duration.ofMillis(100));

	@ParameterizedTest
	@ValueSource(strings = { "0 * * * * *", "rate PT1M", "delay PT1M" })
	void otherInstancesTakeOverWhateverTheirLagAndTheDurationOfAFailure(String schedule) {
		boolean cron = !schedule.contains("PT");
		for (int lag : new int[] { 0, 5, 50, 500, 2_000, cron ? 4_000 : 20_000 }) {
			for (int failure : new int[] { 0, 100, 3_000, 30_000, 50_000, 60_001, 70_000 }) {
				// A delay counts from the end of a run, so failures postpone the
				// schedule.
				JobCluster cluster = new JobCluster(schedule,
						TWENTY_RUNS.plusMillis(schedule.startsWith("delay") ? 3L * failure : 0));
				List<Instance> all = List.of(
						cluster.start(Duration.ZERO, (it) -> it.failAfter(Duration.ofMillis(failure))),
						cluster.start(Duration.ofMillis(lag), WORKS),
						cluster.start(Duration.ofMillis(2L * lag), WORKS));
				cluster.time.run();
				assertThat(cluster.count(JobOutcome.SUCCEEDED)).as("lag of %d ms, failure after %d ms", lag, failure)
					.isBetween(15L, 22L);
				if (cron) {
					assertThat(all.stream().flatMap((it) -> it.runs.stream())).doesNotHaveDuplicates();
				}
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "0 * * * * *", "rate PT1M", "delay PT1M" })
	void instancesThatHaveFailedOnceStillOvertakeABrokenOne(String schedule) {
		JobCluster cluster = new JobCluster(schedule, TWENTY_RUNS.multipliedBy(3));
		cluster.start(Duration.ZERO, (it) -> it.failAfter(Duration.ZERO));
		cluster.start(Duration.ofMillis(500), (it) -> {
			if (it.runs.size() == 1) {
				it.failAfter(Duration.ZERO);
			}
		});
		cluster.time.run();
		assertThat(cluster.count(JobOutcome.SUCCEEDED)).isBetween(40L, 60L);
	}

	@ParameterizedTest
	@ValueSource(ints = { 70, 130, 300, 615 })
	void otherInstanceTakesOverAfterOneFailureThatOutlastsAFixedRate(int seconds) {
		for (int lag : new int[] { 2, 20, 40 }) {
			JobCluster cluster = new JobCluster("rate PT1M", Duration.ofSeconds(seconds + 300));
			Instance broken = cluster.start(Duration.ZERO, (it) -> it.failAfter(Duration.ofSeconds(seconds)));
			Instance healthy = cluster.start(Duration.ofSeconds(lag), WORKS);
			cluster.time.run();
			assertThat(broken.runs).as("lag of %d s", lag).hasSize(1);
			assertThat(healthy.runs).hasSizeGreaterThanOrEqualTo(5);
		}
	}

	@Test
	void nightlyJobMovesToAnotherInstance() {
		JobCluster cluster = new JobCluster("0 0 3 * * *", Duration.ofHours(25));
		cluster.start(Duration.ZERO, (it) -> it.failAfter(Duration.ZERO));
		Instance healthy = cluster.start(Duration.ofSeconds(2), WORKS);
		cluster.time.run();
		assertThat(healthy.runs).hasSize(1);
	}

	@Test
	void singleFailureCausesNoAdditionalRun() {
		JobCluster cluster = new JobCluster("rate PT1M", Duration.ofMinutes(2));
		cluster.start(Duration.ZERO, (it) -> {
			if (it.runs.size() == 1) {
				it.failAfter(Duration.ZERO);
			}
			it.clock.pause(Duration.ofSeconds(5));
		});
		cluster.start(Duration.ofSeconds(3), WORKS);
		cluster.time.run();
		assertThat(cluster.count(JobOutcome.SUCCEEDED)).isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "rate PT1M", "delay PT1M" })
	void runsAreAnIntervalApartWhateverTheNumberOfFailures(String schedule) {
		for (int failures : new int[] { 1, 2, 3, 5, Integer.MAX_VALUE }) {
			for (int lag : new int[] { 0, 1, 5, 20 }) {
				JobCluster cluster = new JobCluster(schedule, TWENTY_RUNS);
				List<Duration> starts = new ArrayList<>();
				for (int i = 0; i < 3; i++) {
					cluster.start(Duration.ofSeconds((long) i * lag), (it) -> {
						starts.add(Duration.ofNanos(cluster.time.nanos()));
						if (starts.size() <= failures) {
							it.failAfter(Duration.ZERO);
						}
						it.clock.pause(Duration.ofSeconds(5));
					});
				}
				cluster.time.run();
				assertThat(starts).as("%d failures, lag of %d s", failures, lag).hasSizeGreaterThanOrEqualTo(17);
				for (int i = 1; i < starts.size(); i++) {
					assertThat(starts.get(i).minus(starts.get(i - 1))).as("%d failures, lag of %d s", failures, lag)
						.isGreaterThan(Duration.ofSeconds(58));
				}
			}
		}
	}

	@Test
	void instanceSkipsOnlyOneTurnIfTheOtherOneIsGone() {
		JobCluster cluster = new JobCluster("rate PT1M", Duration.ofSeconds(210));
		Instance other = cluster.start(Duration.ofSeconds(20), WORKS);
		Instance instance = cluster.start(Duration.ZERO, (it) -> {
			other.crashed = it.runs.size() > 1;
			if (it.runs.size() <= 2) {
				it.failAfter(Duration.ZERO);
			}
		});
		cluster.time.run();
		assertThat(instance.count(JobOutcome.SKIPPED)).isOne();
		assertThat(instance.count(JobOutcome.SUCCEEDED)).isOne();
	}

	@ParameterizedTest
	@CsvSource({ "0 * * * * *, PT0S, PT0S", "0 * * * * *, PT58S, PT0S", "0 * * * * *, PT0S, PT59S",
			"rate PT1M, PT0S, PT0S", "rate PT1M, PT58S, PT0S", "rate PT1M, PT0S, PT59S", "delay PT1M, PT0S, PT0S" })
	void singleInstanceSkipsAndDelaysNothing(String schedule, Duration work, Duration holdAtLeast) {
		for (int failsEvery : new int[] { 1, 2, 3 }) {
			JobCluster cluster = new JobCluster(schedule, TWENTY_RUNS);
			cluster.declared = cluster.declared.holdAtLeast(holdAtLeast);
			Instance instance = cluster.start(Duration.ZERO, (it) -> {
				assertThat(it.clock.now()).isBefore(it.runs.get(0).plusSeconds(60L * it.runs.size() - 58));
				if (it.runs.size() % failsEvery == 0) {
					it.failAfter(work);
				}
				it.clock.pause(work);
			});
			cluster.time.run();
			assertThat(instance.runs).hasSize(20);
		}
	}

}
