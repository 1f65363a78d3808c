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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.job.JobClock;
import dev.distributedlock.job.JobLocks;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.autoproxy.DefaultAdvisorAutoProxyCreator;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.TaskExecutor;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests the jobs of beans that are created after startup. Spring starts such a job before
 * it lists the job's task, and here the first run always wins that race.
 */
@ExtendWith(OutputCaptureExtension.class)
class LateJobBeanTests {

	private static final AtomicInteger runs = new AtomicInteger();

	private final LockStore store = new DelegatingLockStore(new InMemoryLockStore()) {
		@Override
		public void close() {
			// It outlives each instance.
		}
	};

	private volatile Instant now = Instant.parse("2026-12-22T03:00:00Z");

	private final ApplicationContextRunner withoutScheduling = LockedBeans.engine()
		.withPropertyValues("report.interval=1h")
		.withBean(JobClock.class, () -> () -> this.now)
		.withBean("shared", LockStore.class, () -> this.store, (bean) -> bean.setPrimary(true));

	private final ApplicationContextRunner runner = this.withoutScheduling.withUserConfiguration(Scheduling.class);

	@BeforeEach
	void reset() {
		runs.set(0);
	}

	@ParameterizedTest
	@ValueSource(classes = { Delay.class, Rate.class, Asynchronous.class })
	void lazyJobRunsOnOneOfThreeInstances(Class<?> job, CapturedOutput output) {
		for (int instance = 0; instance < 3; instance++) {
			inScope(job, BeanDefinition.SCOPE_SINGLETON).run((context) -> context.getBean(job));
		}
		assertThat(runs).hasValue(1);
		assertThat(output).doesNotContain("WARN");
	}

	@ParameterizedTest
	@ValueSource(classes = { Delay.class, Rate.class })
	void prototypesShareOneRun(Class<?> job, CapturedOutput output) {
		inScope(job, BeanDefinition.SCOPE_PROTOTYPE).run((context) -> {
			for (int bean = 0; bean < 3; bean++) {
				context.getBean(job);
				this.now = this.now.plusSeconds(600);
			}
		});
		assertThat(runs).hasValue(1);
		assertThat(output).doesNotContain("WARN");
	}

	@ParameterizedTest
	@ValueSource(classes = { Delay.class, Rate.class })
	void refreshedBeanRunsOnceForEachSchedule(Class<?> job, CapturedOutput output) {
		for (int instance = 0; instance < 2; instance++) {
			inScope(job, "refresh").withInitializer(
					(context) -> context.getBeanFactory().registerScope("refresh", new SimpleThreadScope() {
						@Override
						public void registerDestructionCallback(String name, Runnable callback) {
							// The test destroys the bean.
						}
					}))
				.run((context) -> {
					for (String interval : List.of("1h", "1h", "2h")) {
						TestPropertyValues.of("report.interval=" + interval).applyTo(context);
						context.getBean(job);
						this.now = this.now.plusSeconds(300);
						assertThat(context.getBean(JobLocks.class).all().get(0).spacing())
							.isEqualTo(Duration.parse("PT" + interval));
						context.getBeanFactory().destroyScopedBean("job");
					}
				});
		}
		assertThat(runs).hasValue(2);
		assertThat(output).doesNotContain("WARN");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void jobOfAChildContextThatUsesTheAdviceOfItsParentRunsOnce(boolean parentSchedules, CapturedOutput output) {
		for (int instance = 0; instance < 2; instance++) {
			(parentSchedules ? this.runner : this.withoutScheduling)
				.run((parent) -> new ApplicationContextRunner().withParent(parent)
					.withBean(DefaultAdvisorAutoProxyCreator.class)
					.withUserConfiguration(Scheduling.class, Delay.class)
					.run((child) -> {
						this.now = this.now.plusSeconds(300);
						assertThat(parent.getBean(JobLocks.class).all().get(0).spacing()).as("later runs").hasHours(1);
					}));
		}
		assertThat(runs).hasValue(1);
		assertThat(output).doesNotContain("WARN");
	}

	@Test
	void lazyJobOfAChildContextWithItsOwnAdviceRunsOnce() {
		for (int instance = 0; instance < 2; instance++) {
			this.runner.run((parent) -> inScope(Delay.class, BeanDefinition.SCOPE_SINGLETON).withParent(parent)
				.run((child) -> child.getBean(Delay.class)));
		}
		assertThat(runs).hasValue(1);
	}

	@Test
	void furtherCallsWithinAFixedDelayAreLoggedOnce(CapturedOutput output) {
		inScope(Delay.class, BeanDefinition.SCOPE_PROTOTYPE).run((context) -> {
			Runnable task = new ScheduledMethodRunnable(context.getBean(Delay.class), "run");
			task.run();
			task.run();
		});
		assertThat(runs).hasValue(1);
		assertThat(output).containsOnlyOnce("Skipped a run").doesNotContain("WARN");
	}

	@Test
	void randomScheduleIsStillReported(CapturedOutput output) {
		inScope(Delay.class, BeanDefinition.SCOPE_SINGLETON).withBean("hours", AtomicInteger.class, AtomicInteger::new)
			.withPropertyValues("report.interval=#{@hours.incrementAndGet()}h")
			.run((context) -> context.getBean(Delay.class));
		assertThat(output).containsOnlyOnce("Each instance may run job");
	}

	private <T> ApplicationContextRunner inScope(Class<T> job, String scope) {
		return this.runner.withBean("job", job, () -> BeanUtils.instantiateClass(job), (bean) -> {
			bean.setScope(scope);
			bean.setLazyInit(true);
		});
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@EnableAsync
	static class Scheduling {

		/** Makes the first call of a task before it returns, and no further one. */
		@Bean
		TaskScheduler taskScheduler() {
			return mock(TaskScheduler.class, (call) -> {
				if (call.getMethod().getName().startsWith("schedule")) {
					taskExecutor().execute(call.getArgument(0));
				}
				return call.getMethod().getName().equals("getClock") ? Clock.systemUTC() : null;
			});
		}

		@Bean
		TaskExecutor taskExecutor() {
			return (task) -> CompletableFuture.runAsync(task, new SimpleAsyncTaskExecutor()).join();
		}

	}

	static class Delay {

		@Scheduled(fixedDelayString = "${report.interval}")
		@ScheduledLock(name = "report")
		public void run() {
			runs.incrementAndGet();
		}

	}

	static class Rate {

		@Scheduled(fixedRateString = "${report.interval}")
		@ScheduledLock(name = "report")
		public void run() {
			runs.incrementAndGet();
		}

	}

	static class Asynchronous {

		@Async
		@Scheduled(fixedDelayString = "${report.interval}")
		@ScheduledLock(name = "report")
		public void run() {
			runs.incrementAndGet();
		}

	}

}
