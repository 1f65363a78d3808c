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
package dev.distributedlock.migration;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.annotation.WhenBusy;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * An application that uses ShedLock on its database.
 */
final class ShedLockJobs {

	private ShedLockJobs() {
	}

	@EnableScheduling
	static class Scheduling {

	}

	@EnableSchedulerLock(defaultLockAtMostFor = "1h")
	static class ShedLockConfiguration {

		@Bean
		LockProvider lockProvider(DataSource dataSource) {
			return new JdbcTemplateLockProvider(dataSource);
		}

	}

	/** Simulates the work of the jobs. */
	static class Reports {

		/** The work of the jobs that the current thread runs. */
		static final ThreadLocal<Runnable> WORK = ThreadLocal.withInitial(() -> () -> {
		});

		final AtomicInteger imports = new AtomicInteger();

		void write() {
			WORK.get().run();
		}

		void importAll() {
			this.imports.incrementAndGet();
		}

	}

	abstract static class Jobs {

		@Autowired
		Reports reports;

		public abstract void report();

		abstract void importData();

		public abstract void run(String name, Runnable task);

	}

	static class Before extends Jobs {

		private final LockingTaskExecutor executor;

		Before(LockProvider provider) {
			this.executor = new DefaultLockingTaskExecutor(provider);
		}

		@Override
		@Scheduled(cron = "${report.cron}")
		@SchedulerLock(name = "report", lockAtLeastFor = "PT5M", lockAtMostFor = "PT1H")
		public void report() {
			this.reports.write();
		}

		@Override
		@SchedulerLock(name = "import", lockAtLeastFor = "PT30M")
		void importData() {
			this.reports.importAll();
		}

		@Override
		public void run(String name, Runnable task) {
			this.executor.executeWithLock(task,
					new LockConfiguration(Instant.now(), name, Duration.ofHours(1), Duration.ofMinutes(5)));
		}

	}

	static class Both extends Jobs {

		private final LockingTaskExecutor executor;

		private final LockOperations locks;

		Both(LockProvider provider, LockOperations locks) {
			this.executor = new DefaultLockingTaskExecutor(provider);
			this.locks = locks;
		}

		@Override
		// tag::both[]
		@Scheduled(cron = "${report.cron}")
		@ScheduledLock(name = "report", leaseTime = "PT1H") // new
		@SchedulerLock(name = "report", lockAtLeastFor = "PT5M", lockAtMostFor = "PT1H") // old
		public void report() {
			this.reports.write();
		}
		// end::both[]

		@Override
		// tag::unscheduled[]
		@DistributedLock(name = "import", waitTime = "0", whenBusy = WhenBusy.SKIP, holdAtLeast = "PT30M")
		@SchedulerLock(name = "import", lockAtLeastFor = "PT30M") // remove in release 2
		void importData() {
			this.reports.importAll();
		}
		// end::unscheduled[]

		@Override
		// tag::executor[]
		public void run(String name, Runnable task) {
			Duration atLeast = Duration.ofMinutes(5);
			this.locks.tryRun(LockRequest.of(name).waitTime(Duration.ZERO).holdAtLeast(atLeast), (lease) -> {
				// In release 2, replace these statements with task.run()
				LockConfiguration old = new LockConfiguration(Instant.now(), name, Duration.ofHours(1), atLeast);
				this.executor.executeWithLock(task, old);
			});
		}
		// end::executor[]

	}

	static class After extends Jobs {

		private final LockOperations locks;

		After(LockOperations locks) {
			this.locks = locks;
		}

		@Override
		@Scheduled(cron = "${report.cron}")
		@ScheduledLock(name = "report", leaseTime = "PT1H")
		public void report() {
			this.reports.write();
		}

		@Override
		@DistributedLock(name = "import", waitTime = "0", whenBusy = WhenBusy.SKIP, holdAtLeast = "PT30M")
		void importData() {
			this.reports.importAll();
		}

		@Override
		public void run(String name, Runnable task) {
			this.locks.tryRun(LockRequest.of(name).waitTime(Duration.ZERO).holdAtLeast(Duration.ofMinutes(5)),
					(lease) -> task.run());
		}

	}

	/** Calls a locked method while the context is still starting. */
	record Startup(Jobs jobs) implements InitializingBean {

		@Override
		public void afterPropertiesSet() {
			this.jobs.importData();
		}

	}

	static class RunNow {

		@Autowired
		Reports reports;

		@Scheduled(cron = "${cleanup.cron}")
		@ScheduledLock(name = "cleanup")
		public boolean cleanUp() {
			this.reports.write();
			return true; // a call that was skipped returns false
		}

	}

}
