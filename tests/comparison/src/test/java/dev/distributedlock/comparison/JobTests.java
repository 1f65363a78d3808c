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
package dev.distributedlock.comparison;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.annotation.WhenBusy;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;

import static org.assertj.core.api.Assertions.assertThat;

/** Jobs on a single instance, where a lock should make no difference. */
class JobTests extends Comparison {

	private static final String YEARLY = "0 0 3 1 7 *";

	@Test
	void eachCallFromATestRuns() {
		Yearly job = startWith(Yearly.class);
		job.run();
		job.run();
		job.run();
		assertThat(job.runs()).isEqualTo(3);
	}

	@Test
	void eachCallFromAControllerRuns() {
		Yearly job = startWith(Yearly.class);
		shared(Requests.class).run(job::run);
		shared(Requests.class).run(job::run);
		assertThat(job.runs()).isEqualTo(2);
	}

	@Test
	void eachTaskThatIsSubmittedToTheSchedulerRuns() throws Exception {
		ApplicationContext context = start(Setup.MINIMAL, Yearly.class);
		Yearly job = context.getBean(Yearly.class);
		context.getBean(TaskScheduler.class).schedule(job::run, Instant.now()).get();
		context.getBean(TaskScheduler.class).schedule(job::run, Instant.now()).get();
		assertThat(job.runs()).isEqualTo(2);
	}

	@Test
	void callsFromAnotherJobRun() {
		awaitRuns(start(Setup.MINIMAL, Yearly.class, CallingJob.class).getBean(Yearly.class), 3);
	}

	@Test
	void jobMayAlsoRunAtStartup() {
		assertThat(startWith(AlsoAtStartup.class).runs()).isOne();
	}

	@Test
	void jobWithADisabledCronCanBeCalled() {
		DisabledCron job = startWith(DisabledCron.class);
		job.run();
		job.run();
		assertThat(job.runs()).isEqualTo(2);
	}

	@Test
	void oneTimeTaskRuns() {
		awaitRuns(startWith(OneTime.class), 1);
	}

	@Test
	void jobWithAShortFixedDelayKeepsRunning() {
		awaitRuns(startWith(ShortDelay.class), 20);
	}

	@Test
	void jobThatIsSlowerThanItsFixedRateKeepsRunning() {
		awaitRuns(startWith(SlowerThanRate.class), 6);
	}

	@Test
	void asyncJobKeepsRunning() {
		awaitRuns(startWith(AsyncJob.class), 3);
	}

	@Test
	void pollerWithAnOrdinaryLockKeepsRunning() {
		awaitRuns(startWith(OutboxPoller.class), 3);
	}

	@Test
	void jobsMayShareAName() {
		SharedName jobs = startWith(SharedName.class);
		jobs.full();
		jobs.incremental();
		assertThat(jobs.runs()).isGreaterThanOrEqualTo(2);
	}

	@Test
	void secondCallOfTheRegisteredTaskIsSkipped() {
		expectWarning(Difference.REGISTERED_TASK_IS_A_RUN);
		ApplicationContext context = start(Setup.MINIMAL, Yearly.class);
		Runnable task = context.getBean(ScheduledTaskHolder.class)
			.getScheduledTasks()
			.iterator()
			.next()
			.getTask()
			.getRunnable();
		task.run();
		task.run();
		assertThat(context.getBean(Yearly.class).runs()).isEqualTo(usesLibrary() ? 1 : 2);
	}

	@Test
	void jobWithoutAScheduleFailsAtStartup() {
		assertOnlyLibraryFails(Difference.JOB_WITHOUT_SCHEDULE, () -> {
			Unscheduled job = startWith(Unscheduled.class);
			job.run();
			assertThat(job.runs()).isOne();
		});
	}

	private static void awaitRuns(Job job, int runs) {
		Waits.until(runs + " runs", () -> job.runs() >= runs);
	}

	@EnableScheduling
	abstract static class Job {

		private final AtomicInteger runs = new AtomicInteger();

		void work() {
			HeldLocks.assertAny();
			this.runs.incrementAndGet();
		}

		int runs() {
			return this.runs.get();
		}

	}

	static class Yearly extends Job {

		@Scheduled(cron = YEARLY)
		@ScheduledLock
		void run() {
			work();
		}

	}

	static class CallingJob {

		@Autowired
		private Yearly job;

		@Scheduled(fixedDelay = 100)
		void run() {
			this.job.run();
		}

	}

	static class AlsoAtStartup extends Job {

		@EventListener(ApplicationReadyEvent.class)
		@Scheduled(cron = YEARLY)
		@ScheduledLock
		void run() {
			work();
		}

	}

	static class DisabledCron extends Job {

		@Scheduled(cron = Scheduled.CRON_DISABLED)
		@ScheduledLock
		void run() {
			work();
		}

	}

	static class OneTime extends Job {

		@Scheduled(initialDelay = 100)
		@ScheduledLock
		void run() {
			work();
		}

	}

	static class ShortDelay extends Job {

		@Scheduled(fixedDelay = 100)
		@ScheduledLock
		void run() {
			work();
		}

	}

	static class SlowerThanRate extends Job {

		@Scheduled(fixedRate = 200)
		@ScheduledLock
		void run() {
			Waits.atLeast(Duration.ofMillis(300));
			work();
		}

	}

	@EnableAsync
	static class AsyncJob extends Job {

		@Async
		@Scheduled(fixedRate = 1000)
		@ScheduledLock
		void run() {
			work();
		}

	}

	static class OutboxPoller extends Job {

		@Scheduled(fixedDelay = 100)
		@DistributedLock(name = "outbox", waitTime = "0", whenBusy = WhenBusy.SKIP)
		void poll() {
			work();
		}

	}

	static class SharedName extends Job {

		@Scheduled(cron = YEARLY)
		@ScheduledLock(name = "sync")
		void full() {
			work();
		}

		@Scheduled(cron = "0 30 4 1 * *")
		@ScheduledLock(name = "sync")
		void incremental() {
			work();
		}

	}

	static class Unscheduled extends Job {

		@ScheduledLock
		void run() {
			work();
		}

	}

}
