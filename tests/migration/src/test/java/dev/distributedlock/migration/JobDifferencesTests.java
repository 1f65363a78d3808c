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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.migration.Deployment.Call;
import dev.distributedlock.migration.ShedLockJobs.Reports;
import dev.distributedlock.migration.ShedLockJobs.Scheduling;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.TaskExecutionOutcome.Status;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Uses of ShedLock that need more than {@code @ScheduledLock} with the same name.
 */
@TestInstance(Lifecycle.PER_CLASS)
class JobDifferencesTests {

	private Deployment deployment;

	private Jobs jobs;

	private ConfigurableApplicationContext other;

	@BeforeAll
	void start() {
		this.deployment = new Deployment();
		this.jobs = this.deployment.start(Jobs.class).getBean(Jobs.class);
		this.other = this.deployment.start(Jobs.class);
	}

	@AfterAll
	void stop() {
		if (this.deployment != null) {
			this.deployment.close();
		}
	}

	@Test
	void firstRunAfterARestartIsSkippedButARunnerIsNot() {
		assertThat(runsAtStartup()).isEqualTo(1);
		assertThat(runsAtStartup()).isZero();
		try (ConfigurableApplicationContext instance = this.deployment.start(List.of("keys.initial-delay=PT15M"),
				Scheduling.class, Keys.class, KeysAtStartup.class)) {
			assertThat(instance.getBean(Keys.class).runs()).isEqualTo(1);
		}
	}

	@Test
	void lockWithTheNameOfAJobExcludesIt() {
		assertThat(during(this.jobs::purge, () -> isGranted("purge"))).containsExactly(false);
	}

	@Test
	void jobsWithTheSameNameExcludeEachOther() {
		Jobs otherJobs = this.other.getBean(Jobs.class);
		assertThat(during(this.jobs::advance, otherJobs::expire)).containsExactly(false);
		assertThat(otherJobs.expire()).isTrue();
	}

	private int runsAtStartup() {
		try (ConfigurableApplicationContext instance = this.deployment.start(Scheduling.class, Keys.class)) {
			Deployment.until("the scheduler has called the job",
					() -> instance.getBean(ScheduledTaskHolder.class)
						.getScheduledTasks()
						.stream()
						.anyMatch((task) -> task.getTask().getLastExecutionOutcome().status() == Status.SUCCESS));
			return instance.getBean(Keys.class).runs();
		}
	}

	private boolean isGranted(String name) {
		return this.other.getBean(LockOperations.class)
			.tryExecute(LockRequest.of(name).waitTime(Duration.ZERO), (lease) -> true)
			.isPresent();
	}

	/** Returns whether a rival on another thread has run while a job was running. */
	private static List<Boolean> during(Runnable job, Supplier<Boolean> rival) {
		List<Boolean> ran = new ArrayList<>();
		Call call = Call.start(() -> {
			Reports.WORK
				.set(() -> ran.add(CompletableFuture.supplyAsync(rival, (task) -> new Thread(task).start()).join()));
			job.run();
		});
		assertThat(call.result()).succeedsWithin(Deployment.PATIENCE);
		return ran;
	}

	static class Keys {

		private final AtomicInteger runs = new AtomicInteger();

		@Scheduled(initialDelayString = "${keys.initial-delay:0}", fixedDelayString = "PT15M")
		@ScheduledLock(name = "keys")
		public void ensureKeys() {
			this.runs.incrementAndGet();
		}

		public int runs() {
			return this.runs.get();
		}

	}

	record KeysAtStartup(Keys keys) implements ApplicationRunner {

		@Override
		public void run(ApplicationArguments arguments) {
			this.keys.ensureKeys();
		}

	}

	static class Jobs {

		@Scheduled(fixedDelay = 60_000)
		@ScheduledLock(name = "purge")
		public void purge() {
			Reports.WORK.get().run();
		}

		@Scheduled(fixedDelay = 60_000)
		@ScheduledLock(name = "processes")
		public void advance() {
			Reports.WORK.get().run();
		}

		@Scheduled(fixedDelay = 60_000)
		@ScheduledLock(name = "processes")
		public boolean expire() {
			return true;
		}

	}

}
