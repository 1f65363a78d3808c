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
import java.util.function.Consumer;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.job.JobCluster.Instance;
import dev.distributedlock.store.StoreTraits;
import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the lease of a run outlasts an outage, and what it costs after a crash.
 */
class JobLeaseTests {

	@ParameterizedTest
	@CsvSource({ "0 0 * * * *,", "0 0 3 * * *,", "0 0 3 * * TUE,", "rate PT1H,", "delay PT1H,", "delay PT48H,",
			"*/5 * * * * *, PT10M", "delay PT5S, PT10M" })
	void runSurvivesFiveMinutesWithoutItsStore(String schedule, Duration leaseTime) {
		// The worst moment is just before a renewal.
		for (int seconds : new int[] { 1, 170, 199, 399 }) {
			JobCluster cluster = new JobCluster(schedule, Duration.ofSeconds(11));
			cluster.declared = (leaseTime != null) ? cluster.declared.leaseTime(leaseTime) : cluster.declared;
			Instance instance = cluster.start(Duration.ZERO, (it) -> {
				it.clock.pause(Duration.ofSeconds(seconds));
				cluster.store.disconnect(Duration.ofMinutes(5));
				it.clock.pause(Duration.ofMinutes(12));
				assertThat(LockContext.leases()).isNotEmpty().allMatch(LockLease::isValid);
			});
			cluster.time.run();
			assertThat(instance.count(JobOutcome.SUCCEEDED)).isOne();
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "SUCCEEDED", "FAILED" })
	void delayCountsFromTheEndOfARunThatHasLostItsClaim(JobOutcome outcome) {
		JobCluster cluster = new JobCluster("delay PT1H", Duration.ofMinutes(100));
		cluster.start(Duration.ZERO, (it) -> {
			it.clock.pause(Duration.ofMinutes(62));
			cluster.store.disconnect(Duration.ofMinutes(5));
			it.clock.pause(Duration.ofMinutes(8));
			if (outcome == JobOutcome.FAILED) {
				it.failAfter(Duration.ZERO);
			}
		});
		Instance other = cluster.start(Duration.ofMinutes(20), (it) -> {
		});
		cluster.time.run();
		assertThat(cluster.count(outcome)).isOne();
		assertThat(other.count(JobOutcome.ELSEWHERE)).isEqualTo(2);
	}

	@ParameterizedTest
	@CsvSource({ "0 0 * * * *, PT1H, PT1M, 0", "0 0 * * * *, PT1H, PT52M, 0", "0 0 * * * *, PT1H, PT58M, 1",
			"0 */5 * * * *, PT5M, PT290S, 1", "0 */2 * * * *, PT2M, PT95S, 1", "rate PT1H, PT1H, PT59M, 1",
			"delay PT1H, PT1H, PT59M, 1" })
	void crashCostsAtMostTheNextRun(String schedule, Duration period, Duration crash, long skipped) {
		JobCluster cluster = new JobCluster(schedule, period.multipliedBy(5).dividedBy(2));
		cluster.start(Duration.ZERO, crashAfter(crash));
		Instance other = cluster.start(Duration.ofSeconds(1), (it) -> {
		});
		cluster.time.run();
		assertThat(other.count(JobOutcome.SKIPPED)).isEqualTo(skipped);
		assertThat(other.count(JobOutcome.SUCCEEDED)).isEqualTo(2 - skipped);
	}

	/**
	 * The instance has a single scheduler thread, which is not available to other jobs
	 * during a call. A call may wait five seconds for any earlier run.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "0 */10 * * * *", "rate PT10M", "delay PT10M" })
	void crashedRunDoesNotKeepTheSchedulerThreadOfAnotherInstanceUntilItsLeaseEnds(String schedule) {
		for (int seconds = 30; seconds < 1_200; seconds += 70) {
			JobCluster cluster = new JobCluster(schedule, Duration.ofMinutes(35));
			cluster.start(Duration.ZERO, crashAfter(Duration.ofSeconds(seconds)));
			Instance other = cluster.start(Duration.ofSeconds(1), (it) -> {
			});
			cluster.time.run();
			assertThat(other.longestCall).as("crash after %d s", seconds).isLessThan(Duration.ofSeconds(6));
			assertThat(other.runs).isNotEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "0 */10 * * * *", "rate PT10M", "delay PT10M" })
	void otherInstanceTakesOverFromARunWhoseLockIsRevoked(String schedule) {
		JobCluster cluster = new JobCluster(schedule, Duration.ofMinutes(55));
		cluster.declared = cluster.declared.warnAfter(Duration.ofMinutes(20));
		cluster.start(Duration.ZERO, (it) -> {
			it.clock.pause(Duration.ofMinutes(22));
			assertThat(it.registry.overdue()).as("only the job, and none of its claims").containsOnlyKeys("report");
			assertThat(it.registry.revokeGrant(it.job.key(), LockContext.current().token())).isTrue();
			it.clock.pause(Duration.ofSeconds(1));
			// Holders are notified on a real thread.
			Awaitility.await().until(() -> it.registry.held().stream().noneMatch((held) -> Job.isClaim(held.key())));
			it.clock.pause(Duration.ofHours(1));
		});
		Instance other = cluster.start(Duration.ofSeconds(1), (it) -> {
		});
		cluster.time.run();
		assertThat(other.count(JobOutcome.SUCCEEDED)).isEqualTo(3);
	}

	private static Consumer<Instance> crashAfter(Duration time) {
		return (it) -> {
			it.clock.pause(time);
			it.crashed = true;
		};
	}

	@ParameterizedTest
	@CsvSource({ "0 0 3 * * *, PT0S, P1D, PT10M", "0 0 3 * * *, PT2M, P1D, PT2M", "0 0 3 * * *, PT0S, PT1M, PT1M",
			"0 */5 * * * *, PT0S, P1D, PT150S", "rate PT20S, PT0S, P1D, PT30S" })
	void defaultLeaseFollowsTheScheduleWithinItsLimits(String schedule, Duration maxHold, Duration maxLease,
			Duration expected) {
		JobCluster cluster = new JobCluster(schedule, Duration.ofSeconds(11));
		cluster.declared = cluster.declared.maxHold(maxHold);
		cluster.traits = StoreTraits.builder().leases(Duration.ofMillis(1), maxLease).build();
		cluster.start(Duration.ZERO,
				(it) -> assertThat(LockContext.current().remaining()).isCloseTo(expected, expected.dividedBy(50)));
		cluster.time.run();
		assertThat(cluster.count(JobOutcome.SUCCEEDED)).isOne();
	}

}
