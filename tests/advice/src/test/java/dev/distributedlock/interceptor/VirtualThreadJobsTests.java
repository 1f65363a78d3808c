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
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockContext;
import dev.distributedlock.annotation.ScheduledLock;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.task.ThreadPoolTaskSchedulerBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the upgrade step in {@code CHANGELOG.md} for a slow {@code fixedDelay} job.
 * Spring Boot ignores the property for virtual threads before Java 21.
 */
class VirtualThreadJobsTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	@Test
	void slowJobDelaysNoOtherWithASchedulerOfTheApplication() {
		Jobs jobs = new Jobs();
		LockedBeans.engine()
			.withConfiguration(AutoConfigurations.of(TaskSchedulingAutoConfiguration.class))
			.withPropertyValues("spring.threads.virtual.enabled=true", "spring.task.scheduling.pool.size=2")
			.withUserConfiguration(Scheduling.class)
			.withBean(Jobs.class, () -> jobs)
			.run((context) -> {
				try {
					assertThat(context).hasNotFailed();
					assertThat(jobs.report).succeedsWithin(PATIENCE).isEqualTo("report");
					assertThat(jobs.cleanup).succeedsWithin(PATIENCE).isEqualTo("cleanup");
				}
				finally {
					jobs.end.complete(true);
				}
			});
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	static class Scheduling {

		@Bean
		ThreadPoolTaskScheduler taskScheduler(ThreadPoolTaskSchedulerBuilder builder) {
			return builder.build();
		}

	}

	/** Each job reports the name of its lock, and keeps its thread. */
	static class Jobs {

		private final CompletableFuture<String> report = new CompletableFuture<>();

		private final CompletableFuture<String> cleanup = new CompletableFuture<>();

		private final CompletableFuture<Boolean> end = new CompletableFuture<>();

		@Scheduled(fixedDelayString = "PT1H")
		@ScheduledLock(name = "report")
		public void report() {
			this.report.complete(LockContext.current().name());
			this.end.join();
		}

		@Scheduled(fixedDelayString = "PT1H")
		@ScheduledLock(name = "cleanup")
		public void cleanUp() {
			this.cleanup.complete(LockContext.current().name());
			this.end.join();
		}

	}

}
