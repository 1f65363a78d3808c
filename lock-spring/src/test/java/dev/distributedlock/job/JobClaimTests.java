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

import dev.distributedlock.LockKey;
import dev.distributedlock.LockOptions;
import dev.distributedlock.store.StoreTraits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the claims with which instances agree on who runs a job.
 */
class JobClaimTests {

	/** If a row changes, instances of two versions both run the job. */
	@ParameterizedTest
	@CsvSource({ "0 * * * * *, 0/600", "rate PT1H, rate=PT1H", "delay PT1H, delay=PT1H" })
	void keysDoNotChange(String schedule, String id) {
		JobCluster cluster = new JobCluster(schedule, Duration.ofSeconds(11));
		cluster.start(Duration.ZERO, (it) -> {
		});
		cluster.time.run();
		assertThat(cluster.store.keys()).extracting(LockKey::value)
			.containsExactlyInAnyOrder("report", "report:@ScheduledLock:" + id,
					"report:@ScheduledLock:java.lang.Runnable.run:" + id);
	}

	@Test
	void instanceWhoseAttemptHasFailedAcceptsTheConfirmedClaimOfAnother() {
		JobCluster cluster = new JobCluster("0 0 * * * *", Duration.ofMinutes(1));
		cluster.start(Duration.ZERO, (it) -> cluster.store.disconnect(Duration.ofSeconds(10)));
		JobCluster.Instance late = cluster.start(Duration.ofSeconds(2), (it) -> {
		});
		cluster.time.run();
		assertThat(late.runs).isEmpty();
		assertThat(late.count(JobOutcome.ELSEWHERE)).isOne();
	}

	@Test
	void lateRunAtAFixedRateCostsASingleInstanceNoRun() {
		JobCluster cluster = new JobCluster("rate PT1M", Duration.ofSeconds(270));
		JobCluster.Instance instance = cluster.start(Duration.ZERO, JobClaimTests::delaySecondCall);
		cluster.time.run();
		assertThat(instance.runs).hasSize(5);
	}

	@Test
	void lateRunAtAFixedRateIsNotFollowedByTwoInOneInterval() {
		JobCluster cluster = new JobCluster("rate PT1M", Duration.ofSeconds(270));
		cluster.start(Duration.ZERO, JobClaimTests::delaySecondCall);
		cluster.start(Duration.ofSeconds(10), (it) -> {
		});
		cluster.time.run();
		assertThat(cluster.count(JobOutcome.SUCCEEDED)).isEqualTo(5);
	}

	@Test
	void instanceThatHasJustStartedDoesNotRepeatTheRunAfterALateOne() {
		JobCluster cluster = new JobCluster("rate PT1M", Duration.ofSeconds(170));
		cluster.start(Duration.ZERO, JobClaimTests::delaySecondCall);
		JobCluster.Instance started = cluster.start(Duration.ofSeconds(130), (it) -> {
		});
		cluster.time.run();
		assertThat(started.count(JobOutcome.ELSEWHERE)).isOne();
	}

	/** The claim of the late run ends during the pause, and another instance takes it. */
	@Test
	void instanceThatIsPausedWhileItCatchesUpDoesNotRepeatTheRunOfAnother() {
		JobCluster cluster = new JobCluster("rate PT1M", Duration.ofSeconds(170));
		JobCluster.Instance paused = cluster.start(Duration.ZERO, JobClaimTests::delaySecondCall);
		paused.beforeAcquire = (key) -> paused.clock
			.pause(Duration.ofSeconds(key.value().endsWith("catch-up") ? 15 : 0));
		JobCluster.Instance other = cluster.start(Duration.ofSeconds(130), (it) -> {
		});
		cluster.time.run();
		assertThat(other.runs).hasSize(1);
		assertThat(paused.runs).hasSize(2);
	}

	@ParameterizedTest
	@CsvSource({ "rate PT1H and 0 4 3 * * *", "delay PT1H and 0 4 3 * * *" })
	void runOfASecondScheduleDoesNotDelayTheFollowingOnes(String schedules) {
		JobCluster cluster = new JobCluster(schedules, Duration.ofMinutes(210));
		JobCluster.Instance instance = cluster.start(Duration.ZERO, (it) -> {
		});
		cluster.time.run();
		assertThat(instance.runs).hasSize(5);
		assertThat(instance.longestCall).isLessThan(Duration.ofSeconds(1));
	}

	@Test
	void runAfterALateOneStillWaitsForItsMinimumHoldTime() {
		JobCluster cluster = new JobCluster("rate PT10M", Duration.ofMinutes(25));
		cluster.declared = cluster.declared.holdAtLeast(Duration.ofSeconds(598));
		JobCluster.Instance instance = cluster.start(Duration.ZERO, JobClaimTests::delaySecondCall);
		cluster.time.run();
		assertThat(instance.runs).hasSize(3);
		assertThat(instance.runs.get(2)).isAfter(instance.runs.get(1).plusSeconds(597));
	}

	/** As with a random initial delay, or a slow {@code SchedulingConfigurer}. */
	@ParameterizedTest
	@ValueSource(ints = { -90, -20, 20, 40, 100 })
	void punctualRunFollowsALateOneIfTheSchedulerHasNotStartedWhenExpected(int seconds) {
		JobCluster cluster = new JobCluster("rate PT1M", Duration.ofMinutes(10));
		JobCluster.Instance instance = cluster.start(Duration.ZERO,
				(it) -> it.nextCallDelay = Duration.ofSeconds((it.runs.size() % 2 == 1) ? 45 : 0));
		cluster.time.start(Duration.ZERO,
				() -> instance.job.activity().schedulerStarts(instance.clock.now().minusSeconds(seconds)));
		cluster.time.run();
		assertThat(instance.runs).hasSize(10);
	}

	@Test
	void runThatHasWaitedForItsLockStandsForTheTimesThatHavePassed() {
		JobCluster cluster = new JobCluster("rate PT1M", Duration.ofSeconds(200));
		cluster.configured = LockOptions.builder().waitTime(Duration.ofMinutes(10)).build();
		JobCluster.Instance instance = cluster.start(Duration.ofSeconds(1), (it) -> {
		});
		cluster.time.start(Duration.ZERO,
				() -> instance.registry.acquire(cluster.declared.holdAtLeast(Duration.ofSeconds(150))).close());
		cluster.time.run();
		assertThat(instance.runs).as("after 150 and 181 seconds").hasSize(2);
	}

	@Test
	void backlogWaitsOnlyOnceForABusyLock() {
		JobCluster cluster = new JobCluster("rate PT1M", Duration.ofSeconds(1_850));
		JobCluster.Instance instance = cluster.start(Duration.ZERO, (it) -> {
		});
		instance.nextCallDelay = Duration.ofMinutes(30);
		cluster.time.start(Duration.ZERO,
				() -> instance.registry.acquire(cluster.declared.holdAtLeast(Duration.ofHours(1))).close());
		cluster.time.run();
		assertThat(instance.count(JobOutcome.SKIPPED)).isEqualTo(31);
		assertThat(Duration.ofNanos(cluster.time.nanos())).isLessThan(Duration.ofSeconds(1_806));
	}

	/** The other instance is due between the ends of the first run's two claims. */
	@Test
	void callThatIsSkippedKeepsNoClaim() {
		JobCluster cluster = new JobCluster("rate PT1H", Duration.ofMinutes(61));
		JobCluster.Instance first = cluster.start(Duration.ZERO, (it) -> {
		});
		first.beforeAcquire = (key) -> first.clock.pause(Duration.ofMillis(key.value().contains(".run") ? 600 : 0));
		JobCluster.Instance other = cluster.start(Duration.ofMillis(3_599_300), (it) -> {
		});
		cluster.time.run();
		assertThat(other.count(JobOutcome.ELSEWHERE)).isOne();
		assertThat(first.runs).hasSize(2);
	}

	/** Such a claim is renewed during the run, and is left to the store at its end. */
	@Test
	void delayOfAnAsynchronousRunCountsFromItsStartIfTheStoreLimitsLeases() {
		JobCluster cluster = new JobCluster("delay PT5M", Duration.ofMinutes(11));
		cluster.asynchronous = true;
		cluster.traits = StoreTraits.builder().leases(Duration.ofMillis(1), Duration.ofMinutes(1)).build();
		JobCluster.Instance instance = cluster.start(Duration.ZERO, (it) -> it.clock.pause(Duration.ofSeconds(290)));
		cluster.time.run();
		assertThat(instance.runs).hasSize(3);
	}

	private static void delaySecondCall(JobCluster.Instance instance) {
		instance.nextCallDelay = Duration.ofSeconds((instance.runs.size() == 1) ? 8 : 0);
	}

}
