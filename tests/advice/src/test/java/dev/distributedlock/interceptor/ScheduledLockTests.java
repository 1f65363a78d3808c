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
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.internal.hook.LockTransactions;
import dev.distributedlock.job.JobClock;
import dev.distributedlock.store.DelegatingLockStore;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.StoreTraits;
import dev.distributedlock.store.memory.InMemoryLockStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for scheduled jobs on the real engine.
 */
@ExtendWith(OutputCaptureExtension.class)
class ScheduledLockTests {

	/** When the jobs are due. */
	private static final ZonedDateTime THREE = ZonedDateTime.of(2026, 1, 1, 3, 0, 0, 0, ZoneId.systemDefault());

	/** The claim of a job that is due at three, for three intervals of a year. */
	private static final LockKey CLAIM = LockKey.of("report", "@ScheduledLock",
			THREE.toEpochSecond() % Duration.ofDays(3 * 365).toSeconds() + "/" + Duration.ofDays(3 * 365).toSeconds());

	private final ApplicationContextRunner runner = LockedBeans.engine()
		.withUserConfiguration(Scheduling.class)
		.withBean(Jobs.class);

	@Test
	void runIsNotRepeatedBeforeTheNextTime() {
		this.runner.run((context) -> {
			Jobs jobs = context.getBean(Jobs.class);
			run(jobs, "report");
			run(jobs, "report");
			assertThat(jobs.runs()).isOne();
			assertThat(context.getBean(LockMonitor.class).findHolder(CLAIM))
				.hasValueSatisfying((holder) -> assertThat(holder.remaining()).isGreaterThan(Duration.ofMinutes(1)));
		});
	}

	/**
	 * An instance could not ask before, and the store was unavailable when the run ended.
	 */
	@Test
	void lockIsKeptUntilTheNextTimeFromTheBeginningOfTheRun() {
		this.runner.run((context) -> {
			Jobs jobs = context.getBean(Jobs.class);
			run(jobs, "report");
			assertThat(jobs.remaining()).isGreaterThan(Duration.ofMinutes(1));
		});
	}

	/** The claim of a punctual instance may have ended by then. */
	@Test
	void runWhoseClaimIsGrantedAfterTheNextTimeIsSkipped(CapturedOutput output) {
		this.runner.run((context) -> {
			Jobs jobs = context.getBean(Jobs.class);
			context.getBean(Scheduling.class).responseTime = Duration.ofDays(600);
			run(jobs, "report");
			assertThat(jobs.runs()).isZero();
			assertThat(output).contains("Skipped a run of job Jobs.report", "so late");
			context.getBean(Scheduling.class).responseTime = Duration.ZERO;
			run(jobs, "report");
			assertThat(jobs.runs()).isOne();
		});
	}

	@Test
	void lockWithTheNameOfAJobExcludesIt() {
		this.runner.withPropertyValues("distributed-lock.defaults.wait-time=0s").run((context) -> {
			LockRegistry locks = context.getBean(LockRegistry.class);
			try (LockLease held = locks.acquireAsync(LockRequest.of("report")).toCompletableFuture().join()) {
				context.getBean(Jobs.class).report();
			}
			assertThat(context.getBean(Jobs.class).runs()).isZero();
		});
	}

	@Test
	void jobsThatShareANameEachRunOnce() {
		this.runner.withBean(Namesake.class).run((context) -> {
			for (int instance = 0; instance < 2; instance++) {
				run(context.getBean(Jobs.class), "report");
				run(context.getBean(Namesake.class), "archive");
			}
			assertThat(context.getBean(Jobs.class).runs()).isOne();
			assertThat(context.getBean(Namesake.class).locks()).containsExactly(LockKey.of("report"));
		});
	}

	@Test
	void scheduledMethodWithAPlainLockStartsAndOnlyCronIsReported(CapturedOutput output) {
		this.runner.withBean(Poller.class).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).containsOnlyOnce("use @ScheduledLock")
			.contains("Poller.nightly")
			.doesNotContain("Poller.poll");
	}

	/** As with Redlock, whose leases end within its restart delay. */
	@Test
	void jobRunsOnAStoreWhoseLeasesAreShorterThanItsPeriod() {
		LockStore store = new DelegatingLockStore(new InMemoryLockStore()) {
			@Override
			public StoreTraits traits() {
				return StoreTraits.builder().leases(Duration.ofMillis(1), Duration.ofMinutes(1)).build();
			}
		};
		this.runner.withBean("limited", LockStore.class, () -> store, (bean) -> bean.setPrimary(true))
			.run((context) -> {
				Jobs jobs = context.getBean(Jobs.class);
				run(jobs, "report");
				run(jobs, "report");
				assertThat(jobs.runs()).isOne();
				assertThat(jobs.remaining()).isBetween(Duration.ofSeconds(31), Duration.ofMinutes(1));
			});
	}

	@Test
	void leaseOfAManualCallEndsByTheNextScheduledTime() {
		this.runner.withBean(Namesake.class).run((context) -> {
			context.getBean(Scheduling.class).now = THREE.minusMinutes(2);
			assertThat(context.getBean(Namesake.class).archive()).isBetween(Duration.ofMinutes(1),
					Duration.ofMinutes(2));
		});
	}

	@Test
	void failedRunCountsAsARun() {
		this.runner.run((context) -> {
			Jobs jobs = context.getBean(Jobs.class);
			assertThatIllegalStateException().isThrownBy(() -> run(jobs, "failing"));
			context.getBean(Scheduling.class).now = THREE.plusMinutes(1);
			run(jobs, "failing");
		});
	}

	@Test
	void manualCallsRunAlthoughTheScheduledRunIsDone() {
		this.runner.run((context) -> {
			Jobs jobs = context.getBean(Jobs.class);
			run(jobs, "report");
			jobs.report();
			jobs.report();
			assertThat(jobs.runs()).isEqualTo(3);
		});
	}

	@Test
	void unscheduledJobIsReported(CapturedOutput output) {
		this.runner.run((context) -> assertThat(output).doesNotContain("@EnableScheduling"));
		LockedBeans.engine()
			.withBean(Jobs.class)
			.run((context) -> assertThat(output).contains("no configuration has @EnableScheduling: [failing, report]"));
	}

	/** Calls a method as the scheduler does. */
	private static void run(Object jobs, String method) throws NoSuchMethodException {
		new ScheduledMethodRunnable(jobs, method).run();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	static class Scheduling implements LockTransactions {

		private ZonedDateTime now = THREE;

		private Duration responseTime = Duration.ZERO;

		@Bean
		JobClock clock() {
			return () -> this.now.toInstant();
		}

		@Override
		public void beforeAcquire(String call, List<LockRequest> requests, Object... arguments) {
			this.now = this.now.plus(this.responseTime);
		}

	}

	static class Namesake {

		private final List<LockKey> locks = new ArrayList<>();

		@Scheduled(cron = "0 0 3 1 1 *")
		@ScheduledLock(name = "report")
		public Duration archive() {
			this.locks.add(LockContext.current().key());
			return LockContext.current().remaining();
		}

		public List<LockKey> locks() {
			return this.locks;
		}

	}

	static class Poller {

		@Scheduled(fixedDelay = 1000, initialDelay = 3_600_000)
		@DistributedLock(name = "outbox")
		public void poll() {
		}

		@Scheduled(cron = "0 0 3 1 1 *")
		@DistributedLock(name = "nightly")
		public void nightly() {
		}

	}

	static class Jobs {

		private final AtomicInteger runs = new AtomicInteger();

		private Duration remaining = Duration.ZERO;

		@Autowired
		private LockMonitor monitor;

		public Duration remaining() {
			return this.remaining;
		}

		public int runs() {
			return this.runs.get();
		}

		@Scheduled(cron = "0 0 3 1 1 *")
		@ScheduledLock(name = "report")
		public void report() {
			this.runs.incrementAndGet();
			this.remaining = this.monitor.held()
				.stream()
				.filter((held) -> held.key().equals(CLAIM))
				.findAny()
				.map(LockMonitor.Held::remaining)
				.or(() -> this.monitor.findHolder(CLAIM).map(LockHolder::remaining))
				.orElse(Duration.ZERO);
		}

		@Scheduled(cron = "0 0 3 1 1 *")
		@ScheduledLock(name = "failing")
		public void failing() {
			throw new IllegalStateException("planned by test");
		}

	}

}
