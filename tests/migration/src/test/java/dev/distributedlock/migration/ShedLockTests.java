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

import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.migration.Deployment.Call;
import dev.distributedlock.migration.ShedLockJobs.After;
import dev.distributedlock.migration.ShedLockJobs.Before;
import dev.distributedlock.migration.ShedLockJobs.Both;
import dev.distributedlock.migration.ShedLockJobs.Jobs;
import dev.distributedlock.migration.ShedLockJobs.Reports;
import dev.distributedlock.migration.ShedLockJobs.RunNow;
import dev.distributedlock.migration.ShedLockJobs.Scheduling;
import dev.distributedlock.migration.ShedLockJobs.ShedLockConfiguration;
import dev.distributedlock.migration.ShedLockJobs.Startup;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.config.ScheduledTaskHolder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Rolling deployments of {@link ShedLockJobs}, with the JDBC store and its table from
 * Liquibase.
 */
@TestInstance(Lifecycle.PER_CLASS)
class ShedLockTests {

	/** Twelve hours away, so that the tests start all runs. */
	private final String cron = "0 0 " + LocalTime.now().plusHours(12).getHour() + " * * *";

	private final List<String> properties = List.of("spring.config.import=classpath:jdbc-store.yaml",
			"spring.liquibase.enabled=true", "spring.liquibase.change-log=classpath:db/distributed-lock.yaml",
			"report.cron=" + this.cron, "cleanup.cron=" + this.cron, "distributed-lock.defaults.wait-time=0");

	private Deployment deployment;

	private ConfigurableApplicationContext before;

	private ConfigurableApplicationContext both;

	private ConfigurableApplicationContext after;

	@BeforeAll
	void start() {
		this.deployment = new Deployment();
		this.deployment.jdbc()
			.sql("create table shedlock (name varchar(64) primary key, lock_until timestamp not null, "
					+ "locked_at timestamp not null, locked_by varchar(255) not null)")
			.update();
		this.both = start(Both.class, ShedLockConfiguration.class, Startup.class);
		this.before = start(Before.class, ShedLockConfiguration.class, Startup.class);
		this.after = start(After.class, RunNow.class, Startup.class);
	}

	@AfterAll
	void stop() {
		if (this.deployment != null) {
			this.deployment.close();
		}
	}

	@Test
	void onlyTheReleaseWithBothLocksRunsAJobOnce() {
		assertRuns(ShedLockTests::runAsScheduler);
	}

	@Test
	void onlyTheReleaseWithBothLocksRunsATaskInCodeOnce() {
		assertRuns((instance) -> instance.getBean(Jobs.class).run("task", Reports.WORK.get()));
	}

	@Test
	void methodThatIsCalledAtStartupRunsOnTheFirstInstanceOnly() {
		assertThat(List.of(this.both, this.before, this.after))
			.extracting((instance) -> instance.getBean(Reports.class).imports.get())
			.containsExactly(1, 0, 0);
	}

	@Test
	void manualCallIsSkippedOnlyWhileTheJobRuns() {
		RunNow job = this.after.getBean(RunNow.class);
		List<Future<Boolean>> during = new ArrayList<>();
		Call running = Call.start(() -> {
			Reports.WORK.set(() -> {
				CompletableFuture<Boolean> manual = CompletableFuture.supplyAsync(job::cleanUp,
						(task) -> new Thread(task).start());
				during.add(manual);
				manual.join();
			});
			runAsScheduler(this.after, "cleanUp");
		});
		assertThat(running.result()).succeedsWithin(Deployment.PATIENCE);
		assertThat(during).singleElement().satisfies((manual) -> assertThat(manual.get()).isFalse());
		assertThat(job.cleanUp()).isTrue();
	}

	@Test
	void monitorKnowsWhetherAJobRunsOnAnotherInstance() {
		endAllLocks();
		List<Boolean> running = new ArrayList<>();
		Status status = new Status(this.both.getBean(LockMonitor.class));
		Call call = Call.start(() -> {
			Reports.WORK.set(() -> running.add(status.isRunning()));
			runAsScheduler(this.after);
		});
		assertThat(call.result()).succeedsWithin(Deployment.PATIENCE);
		assertThat(running).containsExactly(true);
		assertThat(status.isRunning()).isFalse();
	}

	@Test
	void testOnH2GetsTheTableAndCanDropTheMinimumTime() {
		List<String> h2 = new ArrayList<>(this.properties);
		h2.addAll(List.of("spring.datasource.url=jdbc:h2:mem:migration",
				"distributed-lock.jdbc.initialize-schema=never", "distributed-lock.locks[import].hold-at-least=0"));
		try (ConfigurableApplicationContext instance = this.deployment.start(h2, After.class, Reports.class,
				Startup.class)) {
			instance.getBean(Jobs.class).importData();
			assertThat(instance.getBean(Reports.class).imports).hasValue(2);
		}
	}

	/** Ten times, the job is due on two instances. */
	private void assertRuns(Consumer<ConfigurableApplicationContext> job) {
		assertThat(runs(job, this.before, this.both)).isEqualTo("10 runs, 10 stored");
		assertThat(runs(job, this.both, this.after)).isEqualTo("10 runs, 10 stored");
		assertThat(runs(job, this.before, this.after)).isEqualTo("20 runs, 10 stored");
	}

	private String runs(Consumer<ConfigurableApplicationContext> job, ConfigurableApplicationContext one,
			ConfigurableApplicationContext other) {
		AtomicInteger runs = new AtomicInteger();
		Function<ConfigurableApplicationContext, LongConsumer> due = (instance) -> (id) -> {
			Reports.WORK.set(() -> {
				runs.incrementAndGet();
				instance.getBean(Coupons.class).issue(id);
			});
			job.accept(instance);
		};
		int stored = this.deployment.storedOf20(due.apply(one), due.apply(other), this::endAllLocks);
		return runs + " runs, " + stored + " stored";
	}

	/** Simulates the time until the next run. */
	private void endAllLocks() {
		this.deployment.jdbc()
			.sql("update shedlock set lock_until = '2000-01-01'; delete from distributed_lock")
			.update();
	}

	private ConfigurableApplicationContext start(Class<?>... beans) {
		return this.deployment.start(this.properties,
				Stream.concat(Stream.of(beans), Stream.of(Scheduling.class, Reports.class)).toArray(Class<?>[]::new));
	}

	private static void runAsScheduler(ConfigurableApplicationContext instance) {
		runAsScheduler(instance, "report");
	}

	private static void runAsScheduler(ConfigurableApplicationContext instance, String method) {
		instance.getBean(ScheduledTaskHolder.class)
			.getScheduledTasks()
			.stream()
			.filter((task) -> task.toString().endsWith("." + method))
			.findFirst()
			.orElseThrow()
			.getTask()
			.getRunnable()
			.run();
	}

	private record Status(LockMonitor monitor) {

		boolean isRunning() {
			// tag::running[]
			return this.monitor.findHolder(LockKey.of("report")).isPresent();
			// end::running[]
		}

	}

}
