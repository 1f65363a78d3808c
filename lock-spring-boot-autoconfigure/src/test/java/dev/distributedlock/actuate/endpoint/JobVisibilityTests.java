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
package dev.distributedlock.actuate.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.actuate.endpoint.LocksEndpointAutoConfiguration;
import dev.distributedlock.autoconfigure.observation.LockMetricsAutoConfiguration;
import dev.distributedlock.job.JobClock;
import dev.distributedlock.job.JobOutcome;
import dev.distributedlock.job.JobStatus;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.memory.InMemoryLockStore;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests what the endpoint and the meters of two instances say about their jobs.
 */
@ExtendWith(OutputCaptureExtension.class)
class JobVisibilityTests {

	private static final Instant DUE = Instant.parse("2026-01-01T03:00:00Z");

	private final LockStore store = new InMemoryLockStore();

	private Instant now = DUE;

	@Test
	void bothInstancesKnowWhereAFailedJobRan() {
		withTwoInstances((one, two) -> {
			assertThat(status(two, "report").latestRun()).isNull();
			assertThatIllegalStateException().isThrownBy(() -> trigger(one, "report", () -> {
				assertThat(status(two, "report").running().instance()).isEqualTo("one");
				this.now = DUE.plusSeconds(7);
				assertThat(gauge(one, "running")).isEqualTo(7);
				throw new IllegalStateException("secret");
			}));
			assertThat(status(one, "report"))
				.isEqualTo(new JobStatus("report", "Jobs.report()", List.of("cron 0 0 3 1 1 *"), Duration.ofMinutes(10),
						DUE.plus(Duration.ofDays(365)), null, new JobStatus.Start("one", DUE), new JobStatus.Run(DUE,
								Duration.ofSeconds(7), JobOutcome.FAILED, "java.lang.IllegalStateException")));
			assertThat(status(two, "report").latestRun().instance()).isEqualTo("one");
			assertThat(status(two, "report").lastLocalRun()).isNull();
			assertThat(count(one, "report", "failed")).isOne();
			assertThat(gauge(one, "last.failure")).isEqualTo(DUE.getEpochSecond() + 7);
			assertThat(gauge(one, "last.success")).isZero();
		});
	}

	@Test
	void onlyTheInstanceThatRanTheJobReportsASuccess() {
		withTwoInstances((one, two) -> {
			trigger(one, "report");
			trigger(two, "report");
			assertThat(List.of(count(one, "report", "succeeded"), count(two, "report", "elsewhere"),
					count(two, "report", "succeeded")))
				.containsExactly(1L, 1L, 0L);
			assertThat(gauge(one, "last.success")).isEqualTo(DUE.getEpochSecond());
			assertThat(gauge(two, "last.success")).isZero();
			assertThat(gauge(two, "next")).isEqualTo(DUE.plus(Duration.ofDays(365)).getEpochSecond());
		});
	}

	@Test
	void claimsAreNotListedAndDoNotUseUpTheLimit() {
		withTwoInstances((one, two) -> trigger(one, "report", () -> {
			for (int i = 0; i < 500; i++) {
				two.getBean(LockRegistry.class)
					.acquire(LockRequest.of("other", "@ScheduledLock", i).holdAtLeast(Duration.ofMinutes(1)))
					.close();
			}
			LocksDescriptor locks = one.getBean(LocksEndpoint.class).locks(true, null, null, 1, null);
			assertThat(locks.held()).hasSize(1);
			assertThat(locks.stored()).singleElement().matches((lock) -> lock.key().equals(locks.held().get(0).key()));
			assertThat(locks.truncated()).isFalse();
			assertThat(locks.jobs()).extracting(JobStatus::name).containsExactly("Jobs.poll", "report");
		}));
	}

	@Test
	void longRunCausesOneWarningAndNoTimeouts(CapturedOutput output) {
		withTwoInstances((one, two) -> {
			for (int run = 0; run < 2; run++) {
				one.getBean(Jobs.class).setWork(() -> {
					assertThat(status(two, "Jobs.poll").running().instance()).isEqualTo("one");
					assertThat(LockContext.current().remaining()).isGreaterThan(Duration.ofMinutes(58));
					CompletableFuture.runAsync(() -> IntStream.range(0, 3).forEach((i) -> trigger(two, "poll"))).join();
				});
				one.getBean(Jobs.class).poll();
			}
			assertThat(count(two, "Jobs.poll", "skipped")).isEqualTo(6);
			assertThat(two.getBean(MeterRegistry.class)
				.get("distributed.lock.attempts")
				.tag("outcome", "timeout")
				.counters()).allMatch((counter) -> counter.count() == 0);
			assertThat(output.getAll().lines().filter((line) -> line.contains("Skipped a run"))).hasSize(2);
		});
	}

	private static JobStatus status(ApplicationContext instance, String job) {
		return instance.getBean(LocksEndpoint.class).holder(job, null, null).jobs().get(0);
	}

	private static long count(ApplicationContext instance, String job, String outcome) {
		return (long) instance.getBean(MeterRegistry.class)
			.get("distributed.lock.job.runs")
			.tags("job.name", job, "outcome", outcome)
			.functionCounter()
			.count();
	}

	private static long gauge(ApplicationContext instance, String name) {
		return (long) instance.getBean(MeterRegistry.class)
			.get("distributed.lock.job." + name)
			.tag("job.name", "report")
			.gauge()
			.value();
	}

	private static void trigger(ApplicationContext instance, String method, Runnable work) {
		instance.getBean(Jobs.class).setWork(work);
		trigger(instance, method);
	}

	private static void trigger(ApplicationContext instance, String method) {
		new ScheduledMethodRunnable(instance.getBean(Jobs.class), ReflectionUtils.findMethod(Jobs.class, method)).run();
	}

	private void withTwoInstances(BiConsumer<ApplicationContext, ApplicationContext> test) {
		instance("one").run((one) -> instance("two").run((two) -> {
			for (ApplicationContext instance : List.of(one, two)) {
				instance.getBeansOfType(MeterBinder.class)
					.values()
					.forEach((it) -> it.bindTo(instance.getBean(MeterRegistry.class)));
			}
			test.accept(one, two);
		}));
	}

	private ApplicationContextRunner instance(String name) {
		return new ApplicationContextRunner()
			.withPropertyValues("distributed-lock.instance-name=" + name,
					"management.endpoints.web.exposure.include=locks")
			.withBean(LockStore.class, () -> this.store, (bean) -> bean.setDestroyMethodName(""))
			.withBean(JobClock.class, () -> () -> this.now)
			.withBean(SimpleMeterRegistry.class)
			.withBean(ScheduledAnnotationBeanPostProcessor.class)
			.withBean(Jobs.class)
			.withConfiguration(AutoConfigurations.of(DistributedLockAutoConfiguration.class,
					DistributedLockAopAutoConfiguration.class, LockMetricsAutoConfiguration.class,
					LocksEndpointAutoConfiguration.class));
	}

	static class Jobs {

		private Runnable work = () -> {
		};

		public void setWork(Runnable work) {
			this.work = work;
		}

		@Scheduled(cron = "0 0 3 1 1 *", zone = "UTC")
		@ScheduledLock(name = "report")
		public void report() {
			this.work.run();
		}

		@Scheduled(fixedRate = 200, initialDelay = 3_600_000)
		@ScheduledLock(leaseTime = "1h")
		public void poll() {
			this.work.run();
		}

	}

}
