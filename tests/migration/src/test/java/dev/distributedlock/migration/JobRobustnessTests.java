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

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.annotation.WhenBusy;
import dev.distributedlock.job.JobLocks;
import dev.distributedlock.job.JobOutcome;
import dev.distributedlock.migration.Deployment.Call;
import dev.distributedlock.migration.ShedLockJobs.Reports;
import dev.distributedlock.migration.ShedLockJobs.Scheduling;
import dev.distributedlock.migration.ShedLockJobs.ShedLockConfiguration;
import dev.distributedlock.testsupport.TcpProxy;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Jobs on PostgreSQL that must work as well as they do with ShedLock.
 */
class JobRobustnessTests {

	private static final Logger logger = LoggerFactory.getLogger(JobRobustnessTests.class);

	private final Deployment deployment = new Deployment();

	@BeforeEach
	void createTables() {
		this.deployment.jdbc()
			.sql("create table shedlock (name text primary key, lock_until timestamp, locked_at timestamp, locked_by text);"
					+ "create table export_schedule (cron text); create table invoice (job text);"
					+ "create table tenant_schedule (tenant text, cron text)")
			.update();
	}

	@AfterEach
	void stop() {
		this.deployment.close();
	}

	@Test
	void jobsCommitAfterAnOutageThatEndsAnOrdinaryLease() {
		URI database = URI.create(this.deployment.url().substring("jdbc:".length()));
		try (TcpProxy network = new TcpProxy(database.getHost(), database.getPort());
				ConfigurableApplicationContext instance = start(List
					.of("distributed-lock.defaults.lease-time=3s", "spring.datasource.url="
							+ this.deployment.url().replace(database.getAuthority(), "127.0.0.1:" + network.port())),
						Jobs.class)) {
			CountDownLatch started = new CountDownLatch(3);
			CompletableFuture<Void> recovered = new CompletableFuture<>();
			List<Call> runs = Stream.of("nightlyWithShedLock", "nightly", "frequent")
				.map((job) -> Call.start(() -> trigger(instance, job, () -> {
					started.countDown();
					recovered.join();
					instance.getBean(TransactionTemplate.class)
						.executeWithoutResult((status) -> instance.getBean(JdbcClient.class)
							.sql("insert into invoice values (?)")
							.param(job)
							.update());
				})))
				.toList();
			Deployment.until("the jobs run", () -> started.getCount() == 0);
			network.refusing(true);
			network.cut();
			Deployment.until("a claim has expired",
					() -> instance.getBean(LockMonitor.class)
						.held()
						.stream()
						.anyMatch((held) -> held.state() == LockMonitor.State.LOST));
			network.refusing(false);
			recovered.complete(null);
			runs.forEach((run) -> assertThat(run.result()).succeedsWithin(Deployment.PATIENCE));
			assertThat(this.deployment.jdbc().sql("select job from invoice").query(String.class).list()).hasSize(3);
		}
	}

	@Test
	void crashedJobsDoNotHoldUpTheOnlySchedulerThread() {
		// What a crashed instance leaves behind, with either library.
		this.deployment.jdbc().sql("insert into shedlock values ('import', '2999-01-01', now(), 'crashed')").update();
		ConfigurableApplicationContext crashed = start(List.of(), Export.class);
		crashed.getBean(LockRegistry.class).acquire(LockRequest.of("import").holdAtLeast(Duration.ofHours(3))).close();
		ConfigurableApplicationContext survivor = start(List.of(), OneThread.class);
		Queue<String> runs = survivor.getBean(OneThread.class).runs();
		Deployment.until("the import has been called",
				() -> survivor.getBean(JobLocks.class).all().get(0).activity().count(JobOutcome.SKIPPED) > 0
						|| runs.contains("import"));
		int before = runs.size();
		Deployment.until("the other job runs", () -> runs.size() > before + 3);
		assertThat(runs).containsOnly("outbox");
	}

	@Test
	void pollerRunsOnEachInstanceAsWithShedLock() {
		List<String> runs = new ArrayList<>();
		for (ConfigurableApplicationContext instance : List.of(start(List.of(), Jobs.class),
				start(List.of(), Jobs.class))) {
			Stream.of("pollWithShedLock", "poll", "hourly")
				.forEach((job) -> trigger(instance, job, () -> runs.add(job)));
		}
		assertThat(runs).containsExactly("pollWithShedLock", "poll", "hourly", "pollWithShedLock", "poll");
	}

	@Test
	void scheduleFromTheDatabaseRunsOnceAndSurvivesAnInvalidValue() {
		this.deployment.jdbc().sql("insert into export_schedule values ('* * * * * *')").update();
		List<ConfigurableApplicationContext> instances = List.of(start(List.of(), ExportSchedule.class),
				start(List.of(), ExportSchedule.class));
		ToLongFunction<JobOutcome> count = (outcome) -> instances.stream()
			.mapToLong((it) -> it.getBean(JobLocks.class).all().get(0).activity().count(outcome))
			.sum();
		this.deployment.jdbc().sql("update export_schedule set cron = 'invalid'").update();
		Deployment.until("the second instance has skipped three calls",
				() -> count.applyAsLong(JobOutcome.ELSEWHERE) >= 3);
		assertThat(count.applyAsLong(JobOutcome.SUCCEEDED)).isOne();
		this.deployment.jdbc().sql("update export_schedule set cron = '0 0 3 29 2 *'").update();
		Deployment.until("the new schedule applies",
				() -> instances.get(0)
					.getBean(ScheduledTaskHolder.class)
					.getScheduledTasks()
					.stream()
					.map(ScheduledTask::nextExecution)
					.anyMatch((next) -> next != null && next.isAfter(Instant.now().plusSeconds(5))));
	}

	@Test
	void jobForEachTenantRunsOnceForEach() {
		this.deployment.jdbc()
			.sql("insert into tenant_schedule select unnest(array['a', 'b', 'c']), '0 0 3 29 2 *'")
			.update();
		for (ConfigurableApplicationContext instance : List.of(start(List.of(), TenantSchedules.class),
				start(List.of(), TenantSchedules.class))) {
			assertThat(instance.getBean(ScheduledTaskHolder.class).getScheduledTasks()).hasSize(3)
				.allSatisfy((task) -> task.getTask().getRunnable().run());
		}
		assertThat(this.deployment.jdbc().sql("select job from invoice").query(String.class).list())
			.containsExactlyInAnyOrder("a", "b", "c");
	}

	private ConfigurableApplicationContext start(List<String> properties, Class<?> jobs) {
		List<String> all = new ArrayList<>(properties);
		all.addAll(List.of("distributed-lock.store=jdbc", "distributed-lock.jdbc.initialize-schema=always",
				"nightly=0 0 " + LocalTime.now().plusHours(12).getHour() + " * * *"));
		return this.deployment.start(all, jobs, Scheduling.class, ShedLockConfiguration.class);
	}

	private static void trigger(ConfigurableApplicationContext instance, String job, Runnable work) {
		Reports.WORK.set(work);
		try {
			new ScheduledMethodRunnable(instance.getBean(Jobs.class), ReflectionUtils.findMethod(Jobs.class, job))
				.run();
		}
		finally {
			Reports.WORK.remove();
		}
	}

	static class Jobs {

		@Scheduled(cron = "${nightly}")
		@SchedulerLock(name = "nightly")
		public void nightlyWithShedLock() {
			Reports.WORK.get().run();
		}

		@Scheduled(cron = "${nightly}")
		@ScheduledLock
		public void nightly() {
			Reports.WORK.get().run();
		}

		@Scheduled(fixedDelay = 1000, initialDelay = 3_600_000)
		@ScheduledLock(leaseTime = "PT1H")
		public void frequent() {
			Reports.WORK.get().run();
		}

		@Scheduled(fixedDelay = 3_600_000, initialDelay = 3_600_000)
		@ScheduledLock
		public void hourly() {
			Reports.WORK.get().run();
		}

		@Scheduled(fixedDelay = 3_600_000, initialDelay = 3_600_000)
		@SchedulerLock(name = "outbox")
		public void pollWithShedLock() {
			Reports.WORK.get().run();
		}

		@Scheduled(fixedDelay = 3_600_000, initialDelay = 3_600_000)
		// tag::poller[]
		@DistributedLock(name = "outbox", leaseTime = "PT1H", waitTime = "0", whenBusy = WhenBusy.SKIP)
		// end::poller[]
		public void poll() {
			Reports.WORK.get().run();
		}

	}

	static class OneThread {

		private final Queue<String> runs = new ConcurrentLinkedQueue<>();

		public Queue<String> runs() {
			return this.runs;
		}

		@Scheduled(fixedRate = 3_600_000)
		@ScheduledLock(name = "import")
		public void importAll() {
			this.runs.add("import");
		}

		@Scheduled(fixedRate = 3_600_000)
		@SchedulerLock(name = "import")
		public void importWithShedLock() {
			this.runs.add("import with ShedLock");
		}

		@Scheduled(fixedDelay = 100)
		public void outbox() {
			this.runs.add("outbox");
		}

	}

	static class Export {

		@ScheduledLock(name = "export", holdAtLeast = "10m", leaseTime = "10m")
		public void run() {
		}

	}

	@Import(Export.class)
	static class ExportSchedule {

		// tag::database[]
		@Bean
		SchedulingConfigurer exportSchedule(Export export, JdbcClient jdbc) {
			Supplier<String> stored = () -> jdbc.sql("select cron from export_schedule").query(String.class).single();
			AtomicReference<Trigger> trigger = new AtomicReference<>(new CronTrigger(stored.get()));
			return (tasks) -> tasks.addTriggerTask(export::run, (context) -> {
				try {
					trigger.set(new CronTrigger(stored.get()));
				}
				catch (RuntimeException ex) {
					// If a trigger throws, Spring never runs the job again.
					logger.warn("Keeping the previous schedule", ex);
				}
				return trigger.get().nextExecution(context);
			});
		}
		// end::database[]

	}

	static class TenantExport {

		private final JdbcClient jdbc;

		TenantExport(JdbcClient jdbc) {
			this.jdbc = jdbc;
		}

		// tag::tenant[]
		@DistributedLock(name = "export", key = "#tenant", holdAtLeast = "30s", leaseTime = "10m", waitTime = "0",
				whenBusy = WhenBusy.SKIP)
		public void run(String tenant) {
			this.jdbc.sql("insert into invoice values (?)").param(tenant).update();
		}
		// end::tenant[]

	}

	@Import(TenantExport.class)
	static class TenantSchedules {

		// tag::tenants[]
		@Bean
		SchedulingConfigurer tenantSchedules(TenantExport export, JdbcClient jdbc) {
			return (tasks) -> jdbc.sql("select tenant, cron from tenant_schedule").query((row) -> {
				String tenant = row.getString("tenant");
				tasks.addCronTask(() -> export.run(tenant), row.getString("cron"));
			});
		}
		// end::tenants[]

	}

}
