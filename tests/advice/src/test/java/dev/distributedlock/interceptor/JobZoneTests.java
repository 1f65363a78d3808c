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

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Supplier;

import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.job.JobClock;
import dev.distributedlock.job.JobLocks;
import org.junit.jupiter.api.Test;

import org.springframework.aop.framework.autoproxy.DefaultAdvisorAutoProxyCreator;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.support.CronTrigger;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a cron expression has the zone in which Spring evaluates it. The job is due
 * at noon, and each scheduler has its own offset.
 */
class JobZoneTests {

	private static final Instant NOW = Instant.parse("2026-12-22T00:00:00Z");

	private final ApplicationContextRunner library = LockedBeans.engine().withBean(JobClock.class, () -> () -> NOW);

	private final ApplicationContextRunner runner = this.library.withUserConfiguration(Scheduling.class)
		.withBean("taskScheduler", TaskScheduler.class, pool(1))
		.withBean("reports", TaskScheduler.class, pool(2));

	@Test
	void zoneIsThatOfTheDefaultScheduler() {
		this.runner.withBean(Report.class).run((context) -> {
			assertOffset(context, 1);
			assertThat(context.getBean(ScheduledTaskHolder.class).getScheduledTasks()).hasSize(1);
		});
	}

	@Test
	void zoneIsThatOfThePrimaryScheduler() {
		this.runner.withBean("primary", TaskScheduler.class, pool(3), (bean) -> bean.setPrimary(true))
			.withBean(Report.class)
			.run((context) -> assertOffset(context, 3));
	}

	@Test
	void zoneIsThatOfTheSchedulerThatTheJobNames() {
		this.runner.withPropertyValues("scheduler=reports")
			.withBean(QualifiedReport.class)
			.run((context) -> assertOffset(context, 2));
	}

	/** Spring then ignores the name in the annotation. */
	@Test
	void zoneIsThatOfAConfiguredSchedulerThatIsNoBean() {
		try (SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler()) {
			scheduler.setClock(clock(4));
			SchedulingConfigurer own = (tasks) -> tasks.setScheduler(scheduler);
			this.runner.withPropertyValues("scheduler=reports")
				.withBean(SchedulingConfigurer.class, () -> own)
				.withBean(QualifiedReport.class)
				.run((context) -> {
					assertOffset(context, 4);
					assertThat(context.getBean(SchedulingConfigurer.class)).isSameAs(own);
				});
		}
	}

	@Test
	void zoneOfTheAnnotationComesFirst() {
		this.runner.withPropertyValues("zone=GMT+00:05")
			.withBean(Report.class)
			.run((context) -> assertOffset(context, 5));
	}

	@Test
	void zoneIsThatOfTheSchedulerOfAChildContext() {
		this.runner.run((parent) -> new ApplicationContextRunner().withParent(parent)
			.withBean(DefaultAdvisorAutoProxyCreator.class)
			.withBean("taskScheduler", TaskScheduler.class, pool(6))
			.withUserConfiguration(Scheduling.class, Report.class)
			.run((child) -> {
				// The parent finds such a job with its first call.
				child.getBean(Report.class).write();
				assertOffset(parent, 6);
			}));
	}

	@Test
	void schedulerMayRejectOtherTriggers() {
		try (SimpleAsyncTaskScheduler scheduler = new OnlyCron()) {
			scheduler.setClock(clock(7));
			this.runner.withBean(SchedulingConfigurer.class, () -> (tasks) -> tasks.setScheduler(scheduler))
				.withBean(Report.class)
				.run((context) -> assertOffset(context, 7));
		}
	}

	private static void assertOffset(ApplicationContext context, int minutes) {
		assertThat(context.getBean(JobLocks.class).all().get(0).nextTime())
			.isEqualTo(Instant.parse("2026-12-22T12:00:00Z").minusSeconds(60L * minutes));
	}

	private static Supplier<TaskScheduler> pool(int offset) {
		return () -> {
			ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
			scheduler.setClock(clock(offset));
			return scheduler;
		};
	}

	private static Clock clock(int offsetMinutes) {
		return Clock.fixed(NOW, ZoneOffset.ofHoursMinutes(0, offsetMinutes));
	}

	@EnableScheduling
	static class Scheduling {

	}

	static class Report {

		@Scheduled(cron = "0 0 12 * * *", zone = "${zone:}")
		@ScheduledLock(name = "report")
		public void write() {
		}

	}

	static class QualifiedReport {

		@Scheduled(cron = "0 0 12 * * *", scheduler = "${scheduler}")
		@ScheduledLock(name = "report")
		public void write() {
		}

	}

	@SuppressWarnings("serial")
	static class OnlyCron extends SimpleAsyncTaskScheduler {

		@Override
		public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
			return super.schedule(task, (CronTrigger) trigger);
		}

	}

}
