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
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.DefaultLockRegistry;
import dev.distributedlock.interceptor.DeclarationSite;
import dev.distributedlock.internal.call.LeaseGroup;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.memory.InMemoryLockStore;
import dev.distributedlock.support.LockTemplate;
import dev.distributedlock.testsupport.RecordingLockRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.OneTimeTask;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the time until which a job keeps its lock, and for attempts while the store
 * is unavailable.
 */
class JobSchedulesTests {

	private static final Runnable NOTHING = () -> {
	};

	private static final Instant THREE = Instant.parse("2026-12-22T03:00:00Z");

	private static final DeclarationSite JOB = new DeclarationSite(
			ReflectionUtils.findMethod(JobSchedulesTests.class, "runIsTriedAgainUntilTheStoreAnswers"),
			JobSchedulesTests.class, "@ScheduledLock");

	private static final LockRequest CLAIM = LockRequest.of("report").waitTime(Duration.ZERO);

	private static final LockSettings SETTINGS = new LockSettings(LockOptions.NONE, Map.of());

	static Stream<Arguments> schedules() {
		return Stream.of(
				Arguments.of("until two minutes before the next time", cron("0 0 3 * * *"), "2026-12-22T03:00:00.002Z",
						"2026-12-23T02:58:00Z"),
				Arguments.of("too early is the same run", cron("0 0 3 * * *"), "2026-12-22T02:59:59.999Z",
						"2026-12-23T02:58:00Z"),
				Arguments.of("fixed rate from the start",
						new FixedRateTask(NOTHING, Duration.ofSeconds(5), Duration.ZERO), "2026-12-22T03:00:00Z",
						"2026-12-22T03:00:04.5Z"),
				Arguments.of("fixed delay from the end",
						new FixedDelayTask(NOTHING, Duration.ofMinutes(5), Duration.ZERO), "2026-12-22T03:00:00Z",
						"2026-12-22T03:05:01Z"),
				Arguments.of("once for each deployment", new OneTimeTask(NOTHING, Duration.ZERO),
						"2026-12-22T03:00:00Z", "2026-12-22T03:10:00Z"));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource("schedules")
	void lockIsKeptUntilShortlyBeforeTheNextRun(String name, Task task, String started, String until) {
		Instant start = Instant.parse(started);
		assertThat(Schedule.keptUntil(task, start, start.plusSeconds(2))).isEqualTo(until);
	}

	@Test
	void callBelongsToTheLatestScheduledTime() {
		CronTask task = cron("*/10 * * * * *");
		assertThat(at(task, THREE.plusMillis(9_500)).due()).isEqualTo(THREE);
		assertThat(at(task, THREE.plusMillis(9_990)).due()).as("slightly early").isEqualTo(THREE.plusSeconds(10));
		assertThat(at(task, THREE.plusSeconds(10)).due()).isEqualTo(THREE.plusSeconds(10));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			* * * * * *       | 600
			*/7 * * * * *     | 90
			0 */5 * * * *     | 5
			0 0 3 * * MON-FRI | 13
			0 0 3 1 * *       | 400
			""")
	void numberOfKeysIsBounded(String expression, int limit) {
		CronTask task = cron(expression);
		Set<String> keys = new HashSet<>();
		ZonedDateTime due = THREE.atZone(ZoneId.of("UTC"));
		for (int run = 0; run < 3_000; run++) {
			due = CronExpression.parse(expression).next(due);
			at(task, due.toInstant()).claims().forEach((claim) -> keys.add(claim.id()));
		}
		assertThat(keys).hasSizeLessThanOrEqualTo(limit);
	}

	@Test
	void cronTimeOfAMethodWithSeveralSchedulesIsClaimedForAllReleases() {
		Task hourly = new FixedRateTask(NOTHING, Duration.ofHours(1), Duration.ZERO);
		String time = at(cron("*/2 * * * * *"), THREE).claims().get(0).id();
		assertThat(new Schedule(List.of(cron("0 * * * * *"), hourly), THREE).claims())
			.anyMatch((it) -> it.id().equals(time));
		assertThat(new Schedule(List.of(cron("0 * * * * *"), hourly), THREE.plusSeconds(30)).claims()).hasSize(1);
	}

	/** A release may reorder the annotations. */
	@Test
	void keyDoesNotDependOnTheOrderOfTheSchedules() {
		List<Task> tasks = List.of(SimulatedClock.task("rate PT1H"), SimulatedClock.task("delay PT2H"));
		assertThat(new Schedule(tasks, THREE).claims()).extracting(Schedule.Claim::id)
			.containsExactly("delay=PT2H,rate=PT1H");
	}

	@Test
	void periodOfAnIrregularScheduleIsTheShortestAroundTheRun() {
		assertThat(at(cron("0 0,1 3 * * *"), THREE.plusSeconds(60)).period(Duration.ZERO)).hasMinutes(1);
	}

	@Test
	void runAtStartupDoesNotShortenTheLease() {
		assertThat(new Schedule(List.of(cron("0 0 3 * * *"), new OneTimeTask(NOTHING, Duration.ZERO)), THREE)
			.lease(Duration.ZERO)).hasMinutes(10);
	}

	@Test
	void schedulerIsLateOnceAJobHasWaitedForHalfItsInterval() {
		CronTask task = cron("*/2 * * * * *");
		assertThat(at(task, THREE.plusMillis(2_900)).isHalfAnIntervalLate(THREE)).isFalse();
		assertThat(at(task, THREE.plusMillis(3_100)).isHalfAnIntervalLate(THREE)).isTrue();
	}

	private static Schedule at(Task task, Instant triggered) {
		return new Schedule(List.of(task), triggered);
	}

	@Test
	void runIsTriedAgainUntilTheStoreAnswers() throws Throwable {
		Away store = new Away(Duration.ofMinutes(1), 5);
		assertThat(run(nightly(store), store)).isEqualTo("ran");
		assertThat(store.attempts).as("five failures, the claim by name and by method, and the lock").isEqualTo(8);
	}

	@Test
	void runIsRetriedForAtMostTenMinutes() {
		Away store = new Away(Duration.ofMinutes(1), Integer.MAX_VALUE);
		JobLocks jobs = nightly(store);
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> run(jobs, store));
		assertThat(store.now).isEqualTo(THREE.plus(Duration.ofMinutes(10)));
	}

	@Test
	void runIsRetriedForHalfOfAShortPeriod() {
		Away store = new Away(Duration.ofSeconds(1), Integer.MAX_VALUE);
		JobLocks jobs = jobs(store, new FixedRateTask(NOTHING, Duration.ofMinutes(1), Duration.ZERO));
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> run(jobs, store));
		assertThat(store.attempts).isEqualTo(29);
	}

	@Test
	void failureThatNeedsAnOperatorIsNotRetried() {
		Away store = new Away(Duration.ofSeconds(1), Integer.MAX_VALUE);
		store.retryable = false;
		JobLocks jobs = nightly(store);
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> run(jobs, store));
		assertThat(store.attempts).isOne();
	}

	@Test
	void interruptEndsTheAttempts() {
		Away store = new Away(Duration.ofSeconds(1), Integer.MAX_VALUE);
		JobLocks jobs = nightly(store);
		Thread.currentThread().interrupt();
		assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> run(jobs, store));
		assertThat(Thread.interrupted()).isTrue();
		assertThat(store.attempts).isOne();
	}

	/** Another instance that asks after the lease would repeat the run. */
	@Test
	void runBeginsOnlyWhenTheStoreKeepsItsLockUntilTheNextOne() throws Throwable {
		Away store = new Away(Duration.ofSeconds(1), 0);
		AtomicInteger renewals = new AtomicInteger();
		LockStore silentOnce = new DelegatingLockStore(new InMemoryLockStore()) {
			@Override
			public CompletionStage<Boolean> renew(LockKey key, String owner, long token, Duration lease) {
				return (renewals.getAndIncrement() > 0) ? super.renew(key, owner, token, lease)
						: CompletableFuture.failedStage(new LockStoreException("planned by test", null, true));
			}
		};
		try (DefaultLockRegistry registry = DefaultLockRegistry.builder(silentOnce).build()) {
			LockTemplate template = new LockTemplate(registry);
			run(nightly(store), new JobCall(CLAIM.key(), (request) -> template.acquire("report", List.of(request)),
					registry::findHolder, () -> {
						assertThat(renewals).hasValueGreaterThanOrEqualTo(2);
						assertThat(registry
							.findHolder(CLAIM.key()
								.with("@ScheduledLock")
								.with(at(cron("0 0 3 * * *"), THREE).claims().get(0).id()))
							.orElseThrow()
							.remaining()).isGreaterThan(Duration.ofHours(20));
						return null;
					}, null));
			assertThat(registry.held()).as("the unconfirmed claim").isEmpty();
		}
	}

	@Test
	void runOfALongIntervalMayBeSomeSecondsEarly() {
		CronTask daily = cron("0 0 3 * * *");
		assertThat(at(daily, THREE.minusSeconds(4)).due()).isEqualTo(THREE);
		assertThat(at(daily, THREE.minusSeconds(6)).due()).isEqualTo(THREE.minus(Duration.ofDays(1)));
	}

	private static Object run(JobLocks jobs, Away store) throws Throwable {
		return run(jobs, new JobCall(CLAIM.key(), store, (key) -> Optional.empty(), () -> "ran", null));
	}

	private static Object run(JobLocks jobs, JobCall call) throws Throwable {
		try (JobRun run = jobs.begin(jobs.register(JOB, CLAIM, () -> false))) {
			return run.proceed(call);
		}
	}

	private static JobLocks nightly(Away store) {
		return jobs(store, new CronTask(NOTHING, new CronTrigger("0 0 3 * * *", ZoneId.of("UTC"))));
	}

	private static JobLocks jobs(Away store, Task task) {
		return new JobLocks((job) -> new JobSchedules.Declared(List.of(task), true), store, () -> SETTINGS,
				() -> StoreTraits.PLAIN);
	}

	private static CronTask cron(String expression) {
		return new CronTask(NOTHING, new CronTrigger(expression, ZoneId.of("UTC")));
	}

	/** A store that fails, while its clock advances with each attempt. */
	private static final class Away implements Function<LockRequest, LeaseGroup>, JobClock {

		private final Duration timeout;

		private final int failures;

		private Instant now = THREE;

		private int attempts;

		private boolean retryable = true;

		private Away(Duration timeout, int failures) {
			this.timeout = timeout;
			this.failures = failures;
		}

		@Override
		public Instant now() {
			return this.now;
		}

		@Override
		public boolean pause(Duration time) {
			return !Thread.currentThread().isInterrupted();
		}

		@Override
		public LeaseGroup apply(LockRequest request) {
			this.now = this.now.plus(this.timeout);
			if (this.attempts++ < this.failures) {
				throw new LockStoreException("planned by test", null, this.retryable);
			}
			return new LockTemplate(new RecordingLockRegistry()).acquire("report", List.of(request));
		}

	}

}
