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
package dev.distributedlock.interceptor;

import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.job.JobClock;
import dev.distributedlock.job.JobLocks;
import dev.distributedlock.job.JobOutcome;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.TaskExecutor;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for jobs that other code calls as well as their scheduler, and for the log of
 * skipped runs.
 */
@ExtendWith(OutputCaptureExtension.class)
class ManualJobCallTests {

	private static final String YEARLY = "0 0 3 1 1 *";

	private static final ZonedDateTime DUE = ZonedDateTime.of(2026, 1, 1, 3, 0, 0, 0, ZoneId.systemDefault());

	private static final AtomicInteger runs = new AtomicInteger();

	private static volatile ZonedDateTime now = DUE;

	private final ApplicationContextRunner runner = LockedBeans.engine()
		.withPropertyValues("distributed-lock.defaults.wait-time=0s")
		.withUserConfiguration(Scheduling.class);

	@BeforeEach
	void reset() {
		runs.set(0);
		now = DUE;
	}

	@Test
	void manualCallDoesNotCountAsTheScheduledRun() {
		this.runner.withBean(Report.class).run((context) -> {
			context.getBean(Report.class).run();
			schedule(context.getBean(Report.class));
			assertThat(runs).hasValue(2);
		});
	}

	@Test
	void manualCallIsSkippedAndLoggedWhileTheJobRuns(CapturedOutput output) {
		this.runner.withBean(Report.class).run((context) -> {
			try (LockLease running = elsewhere(context)) {
				context.getBean(Report.class).run();
			}
			assertThat(output).contains("WARN", "Skipped a manual call of job Report.run");
			assertThat(runs).hasValue(0);
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "defaults", "locks.report" })
	void scheduledRunWaitsForAManualCall(String scope) {
		this.runner.withPropertyValues("distributed-lock." + scope + ".wait-time=1m")
			.withBean(Report.class)
			.run((context) -> {
				CompletableFuture<Void> run;
				try (LockLease running = elsewhere(context)) {
					run = CompletableFuture.runAsync(() -> schedule(context.getBean(Report.class)));
					Awaitility.await().until(() -> !context.getBean(LockMonitor.class).waiting().isEmpty());
					assertThat(runs).hasValue(0);
				}
				run.join();
				assertThat(runs).hasValue(1);
			});
	}

	@Test
	void scheduledRunThatTimesOutIsLogged(CapturedOutput output) {
		this.runner.withBean(ReportEachSecond.class).run((context) -> {
			try (LockLease running = elsewhere(context)) {
				schedule(context.getBean(ReportEachSecond.class));
			}
			assertThat(runs).hasValue(0);
			assertThat(output).contains("WARN", "Skipped a run of job ReportEachSecond.run", "has not ended");
		});
	}

	@Test
	void runThatAnotherInstanceHasClaimedIsSkippedWithoutAWarning(CapturedOutput output) {
		this.runner.withBean(Report.class).run((context) -> {
			try (LockLease claim = elsewhere(context, "@ScheduledLock", DUE.toEpochSecond() % 600 + "/600")) {
				schedule(context.getBean(Report.class));
			}
			assertThat(runs).hasValue(0);
			assertThat(output).doesNotContain("Skipped");
		});
	}

	@Test
	void runBlockedByAClaimOfTheSameInstanceIsLogged(CapturedOutput output) {
		this.runner.withBean(Report.class).run((context) -> {
			schedule(context.getBean(Report.class));
			schedule(context.getBean(Report.class));
			assertThat(runs).hasValue(1);
			assertThat(output).contains("Skipped a run of job Report.run", "too recent");
		});
	}

	/** The first run is late, so its claim ends only after the second one is due. */
	@Test
	void onTimeRunWaitsForALateRunsClaimToEnd(CapturedOutput output) {
		this.runner.withBean(ReportEachSecond.class).run((context) -> {
			schedule(context.getBean(ReportEachSecond.class));
			now = now.plus(Duration.ofMillis(850));
			schedule(context.getBean(ReportEachSecond.class));
			assertThat(runs).hasValue(2);
			assertThat(output).doesNotContain("Skipped");
		});
	}

	@Test
	void punctualRunAtAFixedRateFollowsAVeryLateOne(CapturedOutput output) {
		this.runner.withBean(HourlyReport.class).run((context) -> {
			schedule(context.getBean(HourlyReport.class));
			now = now.plusMinutes(20);
			schedule(context.getBean(HourlyReport.class));
			assertThat(runs).hasValue(2);
			assertThat(output).doesNotContain("Skipped");
		});
	}

	@Test
	void delayOfAnAsynchronousJobCountsFromItsStart() {
		this.runner.withBean(SlowAsynchronousReport.class).run((context) -> {
			schedule(context.getBean(SlowAsynchronousReport.class));
			assertThat(context.getBean(LockMonitor.class).held()).isEmpty();
			assertThat(SlowAsynchronousReport.leases).as("the claim is not held open").hasValue(1);
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void scheduleOfAnotherBeanWithTheSameMethodDoesNotShortenTheClaim(boolean subclasses) {
		this.runner.withPropertyValues("spring.aop.proxy-target-class=" + subclasses)
			.withBean("report", Report.class)
			.withBean(OtherTask.class)
			.run((context) -> {
				schedule(context.getBean("report"));
				assertThat(context.getBean(LockMonitor.class)
					.findHolder(LockKey.of("report", "@ScheduledLock", DUE.toEpochSecond() % 600 + "/600")))
					.hasValueSatisfying((claim) -> assertThat(claim.remaining()).isGreaterThan(Duration.ofMinutes(2)));
			});
	}

	@Test
	void callFromAnAsynchronousMethodIsManual() {
		this.runner.withBean(Report.class).withBean(Button.class).run((context) -> {
			schedule(context.getBean(Report.class));
			context.getBean(Button.class).press(context.getBean(Report.class));
			assertThat(runs).hasValue(2);
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void callFromAnotherJobWithTheSameMethodNameIsManual(boolean subclasses) {
		this.runner.withPropertyValues("spring.aop.proxy-target-class=" + subclasses)
			.withBean("report", Report.class)
			.withBean("all", AllReports.class)
			.run((context) -> {
				schedule(context.getBean("report"));
				schedule(context.getBean("report"));
				assertThat(runs).hasValue(1);
				schedule(context.getBean("all"));
				assertThat(runs).hasValue(2);
			});
	}

	@Test
	void asynchronousJobRunsOncePerScheduleAndOnEveryManualCall() {
		this.runner.withBean(AsynchronousReport.class).run((context) -> {
			AsynchronousReport report = context.getBean(AsynchronousReport.class);
			schedule(report);
			schedule(report);
			assertThat(runs).hasValue(1);
			report.run();
			assertThat(runs).hasValue(2);
		});
	}

	@Test
	void retryOfARunIsNotSkipped() {
		this.runner.withBean(RetriedReport.class).run((context) -> {
			schedule(context.getBean(RetriedReport.class));
			assertThat(runs).hasValue(2);
			assertThat(context.getBean(JobLocks.class).all().get(0).activity().count(JobOutcome.FAILED)).isZero();
			schedule(context.getBean(RetriedReport.class));
			assertThat(runs).hasValue(2);
		});
	}

	private static LockLease elsewhere(ApplicationContext context, Object... key) {
		return context.getBean(LockRegistry.class)
			.acquireAsync(LockRequest.of("report", key))
			.toCompletableFuture()
			.join();
	}

	/** Calls a job as the scheduler does. */
	private static void schedule(Object job) {
		try {
			new ScheduledMethodRunnable(job, "run").run();
		}
		catch (NoSuchMethodException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static int count() {
		assertThat(LockContext.current().key()).isEqualTo(LockKey.of("report"));
		return runs.incrementAndGet();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@EnableAsync
	@EnableResilientMethods
	static class Scheduling {

		@Bean
		JobClock clock() {
			return () -> now.toInstant();
		}

		/** Runs each task on another thread, and waits for it. */
		@Bean
		TaskExecutor taskExecutor() {
			return (task) -> CompletableFuture.runAsync(task, new SimpleAsyncTaskExecutor()).join();
		}

	}

	static class Report implements Runnable {

		@Override
		@Scheduled(cron = YEARLY)
		@ScheduledLock(name = "report")
		public void run() {
			count();
		}

	}

	static class ReportEachSecond {

		@Scheduled(fixedRate = 1000, initialDelay = 3_600_000)
		@ScheduledLock(name = "report")
		public void run() {
			count();
		}

	}

	static class HourlyReport {

		@Scheduled(fixedRate = 3_600_000, initialDelay = 3_600_000)
		@ScheduledLock(name = "report")
		public void run() {
			count();
		}

	}

	static class OtherTask implements Runnable {

		@Override
		@Scheduled(fixedRate = 60_000, initialDelay = 3_600_000)
		@ScheduledLock(name = "other")
		public void run() {
		}

	}

	static class SlowAsynchronousReport {

		static final AtomicInteger leases = new AtomicInteger();

		@Autowired
		private LockMonitor monitor;

		@Async
		@Scheduled(fixedDelay = 3_600_000, initialDelay = 3_600_000)
		@ScheduledLock(name = "report")
		public void run() {
			leases.set(this.monitor.held().size());
		}

	}

	static class AsynchronousReport {

		@Async
		@Scheduled(cron = YEARLY)
		@ScheduledLock(name = "report")
		public void run() {
			count();
		}

	}

	static class RetriedReport {

		@Retryable(delay = 1)
		@Scheduled(cron = YEARLY)
		@ScheduledLock(name = "report")
		public void run() {
			if (count() == 1) {
				throw new IllegalStateException("planned by test");
			}
		}

	}

	static class AllReports implements Runnable {

		private final ApplicationContext context;

		AllReports(ApplicationContext context) {
			this.context = context;
		}

		@Override
		@Scheduled(cron = YEARLY)
		@ScheduledLock(name = "all")
		public void run() {
			this.context.getBean("report", Runnable.class).run();
		}

	}

	static class Button {

		@Async
		public void press(Runnable job) {
			job.run();
		}

	}

}
