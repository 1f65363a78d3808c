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

import java.lang.reflect.Method;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.job.Job;
import dev.distributedlock.job.JobClock;
import dev.distributedlock.job.JobLocks;
import dev.distributedlock.job.JobOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a scheduled run is claimed however Spring's tasks are made, or else causes a
 * warning whose advice works.
 */
@ExtendWith(OutputCaptureExtension.class)
class JobScheduleDetectionTests {

	private static final String WARNING = "Each instance may run job";

	private static final String YEARLY = "0 0 3 1 1 *";

	private final ApplicationContextRunner runner = LockedBeans.engine()
		.withPropertyValues("report.cron=" + YEARLY)
		.withBean(Report.class);

	@ParameterizedTest
	@ValueSource(classes = { ScheduledAnnotationBeanPostProcessor.class, Wrapping.class })
	void runIsClaimed(Class<?> processor, CapturedOutput output) {
		this.runner.withBean(processor).run((context) -> {
			context.getBean(Report.class).write();
			assertThat(runsAfterTwoTriggers(context)).as("the manual call, and one run").isEqualTo(2);
		});
		assertThat(output).doesNotContain(WARNING);
	}

	static Stream<Arguments> unknownSchedules() {
		return Stream.of(Arguments.of(Replacing.class, YEARLY), Arguments.of(Configurer.class, "-"),
				Arguments.of(OtherMethod.class, "-"),
				Arguments.of(ScheduledAnnotationBeanPostProcessor.class, "#{@seconds.incrementAndGet()} 0 3 1 1 *"));
	}

	@ParameterizedTest
	@MethodSource("unknownSchedules")
	void unclaimedRunIsReportedOnceUnlessItHasAMinimumHoldTime(Class<?> scheduling, String cron,
			CapturedOutput output) {
		ApplicationContextRunner runner = this.runner.withBean(scheduling)
			.withBean("seconds", AtomicInteger.class, AtomicInteger::new)
			.withPropertyValues("report.cron=" + cron);
		for (String remedy : List.of("report.hold=1m", "distributed-lock.locks.report.hold-at-least=1m")) {
			runner.withPropertyValues(remedy).run((context) -> assertThat(runsAfterTwoTriggers(context)).isOne());
		}
		assertThat(output).doesNotContain("WARN");
		runner.run((context) -> assertThat(runsAfterTwoTriggers(context)).isEqualTo(2));
		assertThat(output).containsOnlyOnce(WARNING).contains("holdAtLeast");
	}

	@Test
	void runThatATaskHandsToAnotherThreadIsReported(CapturedOutput output) {
		AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
		this.runner.withBean(Replacing.class).withBean(JobClock.class, () -> now::get).run((context) -> {
			now.set(job(context).nextTime());
			context.getBean(Report.class).write();
		});
		assertThat(output).containsOnlyOnce(WARNING);
	}

	@Test
	void scheduleChangesOnlyWhenSpringSchedulesTheJobAgain() {
		this.runner.withBean(ScheduledAnnotationBeanPostProcessor.class).run((context) -> {
			TestPropertyValues.of("report.cron=0 0 4 1 1 *").applyTo(context);
			assertThat(schedules(context)).containsExactly("cron " + YEARLY);
			ScheduledAnnotationBeanPostProcessor processor = context
				.getBean(ScheduledAnnotationBeanPostProcessor.class);
			processor.getScheduledTasks().forEach(ScheduledTask::cancel);
			processor.postProcessAfterInitialization(context.getBean(Report.class), "report");
			assertThat(schedules(context)).containsExactly("cron 0 0 4 1 1 *");
		});
	}

	@Test
	void schedulesReplaceThoseOfTheOverriddenMethod() {
		LockedBeans.engine()
			.withBean(ScheduledAnnotationBeanPostProcessor.class)
			.withBean(OtherReport.class)
			.run((context) -> assertThat(schedules(context)).containsExactly("cron 0 0 5 1 1 *", "fixedDelay PT2H"));
	}

	@Test
	void scheduleIsNotResolvedIfSchedulingIsDisabled() {
		LockedBeans.engine().withBean(Report.class).run((context) -> assertThat(schedules(context)).isEmpty());
	}

	private static List<String> schedules(ApplicationContext context) {
		return job(context).status(null, (key) -> Optional.empty()).schedules();
	}

	private static Job job(ApplicationContext context) {
		return context.getBean(JobLocks.class).all().get(0);
	}

	private static long runsAfterTwoTriggers(ApplicationContext context) {
		for (ScheduledTask task : context.getBean(ScheduledTaskHolder.class).getScheduledTasks()) {
			task.getTask().getRunnable().run();
			task.getTask().getRunnable().run();
		}
		return job(context).activity().count(JobOutcome.SUCCEEDED);
	}

	static class Report {

		@Scheduled(cron = "${report.cron}")
		@ScheduledLock(name = "report", holdAtLeast = "${report.hold:0}")
		public void write() {
		}

	}

	static class OtherReport extends Report {

		@Override
		@Scheduled(cron = "0 0 5 1 1 *")
		@Scheduled(fixedDelay = 2, initialDelay = 2, timeUnit = TimeUnit.HOURS)
		public void write() {
		}

	}

	static class Wrapping extends ScheduledAnnotationBeanPostProcessor {

		@Override
		protected Runnable createRunnable(Object target, Method method, String qualifier) {
			Runnable task = super.createRunnable(target, method, qualifier);
			return () -> CompletableFuture.runAsync(task).join();
		}

	}

	static class Replacing extends ScheduledAnnotationBeanPostProcessor {

		@Override
		protected Runnable createRunnable(Object target, Method method, String qualifier) {
			return ((Report) target)::write;
		}

	}

	@EnableScheduling
	record Configurer(Report report) implements SchedulingConfigurer {

		@Override
		public void configureTasks(ScheduledTaskRegistrar tasks) {
			tasks.addCronTask(this.report::write, YEARLY);
		}

	}

	@EnableScheduling
	record OtherMethod(Report report) {

		@Scheduled(cron = YEARLY)
		void trigger() {
			this.report.write();
		}

	}

}
