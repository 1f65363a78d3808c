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
package dev.distributedlock.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.health.LockHealthContributorAutoConfiguration;
import dev.distributedlock.store.redis.autoconfigure.RedisLockStoreAutoConfiguration;
import dev.distributedlock.testsupport.LibraryThreads;
import dev.distributedlock.testsupport.RedisKeys;
import dev.distributedlock.testsupport.RedisServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a whole application context whose Redis fails under load and recovers.
 */
@ExtendWith({ LibraryThreads.class, OutputCaptureExtension.class })
@Tag("merge")
class RedisOutageIntegrationTests {

	/** Timeouts that even a busy machine can meet. */
	private static final String[] PATIENT = { "distributed-lock.command-timeout=15s",
			"distributed-lock.redis.connect-timeout=15s", "management.health.distributedlock.timeout=15s" };

	@RegisterExtension
	private final RedisKeys keys = new RedisKeys();

	private final ApplicationContextRunner contexts = new ApplicationContextRunner().withConfiguration(
			AutoConfigurations.of(DataRedisAutoConfiguration.class, RedisLockStoreAutoConfiguration.class,
					DistributedLockAutoConfiguration.class, LockHealthContributorAutoConfiguration.class));

	@Test
	void healthFollowsAnOutageUnderLoadAndLocksWorkAgainAfterwards() {
		try (RedisServer redis = RedisServer.start()) {
			ApplicationContextRunner instance = this.contexts.withPropertyValues(
					"spring.data.redis.port=" + redis.port(), "distributed-lock.key-prefix=" + this.keys.prefix());
			// Loads the client, which may take longer than the timeouts below.
			instance.withPropertyValues(PATIENT).run((context) -> assertThat(context).hasNotFailed());
			instance.withPropertyValues("distributed-lock.defaults.wait-time=1s", "distributed-lock.command-timeout=1s")
				.run((context) -> {
					HealthIndicator health = context.getBean(HealthIndicator.class);
					try (Load load = new Load(context.getBean(LockOperations.class))) {
						Awaitility.await("load").until(() -> load.sections.get() > 50);
						Awaitility.await("health is UP").until(() -> status(health).equals(Status.UP));
						redis.kill();
						Awaitility.await("health is DOWN").until(() -> status(health).equals(Status.DOWN));
						Awaitility.await("callers are told").until(() -> load.troubles.get() > 0);
						redis.launch();
						Awaitility.await("health is UP again")
							.atMost(Duration.ofSeconds(60))
							.until(() -> status(health).equals(Status.UP));
						int before = load.sections.get();
						Awaitility.await("locks are granted again")
							.atMost(Duration.ofSeconds(60))
							.until(() -> load.sections.get() > before + 50);
						assertThat(load.unexpected).isEmpty();
					}
					this.keys.assertNoneLeft(redis);
				});
			this.keys.assertNoSubscription(redis);
		}
	}

	@Test
	void jobThatIsDueDuringAnOutageRunsOnceAfterRecovery(CapturedOutput output) {
		AtomicInteger runs = new AtomicInteger();
		try (RedisServer redis = RedisServer.start()) {
			ApplicationContextRunner instance = this.contexts
				.withConfiguration(
						AutoConfigurations.of(DistributedLockAopAutoConfiguration.class, AopAutoConfiguration.class))
				.withPropertyValues("spring.data.redis.port=" + redis.port(),
						"distributed-lock.key-prefix=" + this.keys.prefix())
				.withUserConfiguration(Scheduling.class)
				.withBean(Nightly.class, runs);
			instance.run((one) -> instance.run((other) -> {
				redis.kill();
				CompletableFuture<Void> first = CompletableFuture.runAsync(scheduled(one));
				CompletableFuture<Void> second = CompletableFuture.runAsync(scheduled(other));
				Awaitility.await("both try again")
					.atMost(Duration.ofMinutes(1))
					.until(() -> output.toString().split("Job Nightly.report cannot start yet").length == 3);
				assertThat(runs).hasValue(0);
				redis.launch();
				assertThat(first).succeedsWithin(Duration.ofMinutes(1));
				assertThat(second).succeedsWithin(Duration.ofMinutes(1));
				assertThat(runs).hasValue(1);
			}));
		}
	}

	/** Returns the task that the scheduler runs. */
	private static Runnable scheduled(ApplicationContext context) throws NoSuchMethodException {
		return new ScheduledMethodRunnable(context.getBean(Nightly.class), "report");
	}

	@Test
	void busyLocksAreNotStoreFailures() {
		RedisServer redis = RedisServer.shared();
		ApplicationContextRunner instance = this.contexts.withPropertyValues(PATIENT)
			.withPropertyValues("spring.data.redis.port=" + redis.port(),
					"distributed-lock.key-prefix=" + this.keys.prefix(), "distributed-lock.defaults.wait-time=2s");
		instance.run((other) -> instance.run((context) -> {
			try (LockLease held = other.getBean(LockRegistry.class)
				.acquire(LockRequest.of("load", 0).waitTime(Duration.ofSeconds(30)))) {
				assertThat(
						context.getBean(LockOperations.class).tryExecute(LockRequest.of("load", 0), (lease) -> "ran"))
					.isEmpty();
				assertThat(status(context.getBean(HealthIndicator.class))).isEqualTo(Status.UP);
				assertThat(held.isValid()).isTrue();
			}
		}));
	}

	private static Status status(HealthIndicator indicator) {
		var health = indicator.health();
		assertThat(health).isNotNull();
		return health.getStatus();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	static class Scheduling {

	}

	static class Nightly {

		private final AtomicInteger runs;

		Nightly(AtomicInteger runs) {
			this.runs = runs;
		}

		@Scheduled(cron = "0 0 3 1 1 *")
		@ScheduledLock
		public void report() {
			this.runs.incrementAndGet();
		}

	}

	/** Threads that acquire locks as fast as they can. */
	private static final class Load implements AutoCloseable {

		private final AtomicInteger sections = new AtomicInteger();

		private final AtomicInteger troubles = new AtomicInteger();

		private final Queue<RuntimeException> unexpected = new ConcurrentLinkedQueue<>();

		private final AtomicBoolean stop = new AtomicBoolean();

		private final ExecutorService threads = Executors.newFixedThreadPool(4);

		private final List<Future<?>> workers = new ArrayList<>();

		Load(LockOperations locks) {
			for (int i = 0; i < 4; i++) {
				LockRequest request = LockRequest.of("load", i % 2);
				this.workers.add(this.threads.submit(() -> run(locks, request)));
			}
		}

		private void run(LockOperations locks, LockRequest request) {
			while (!this.stop.get()) {
				try {
					locks.execute(request, (lease) -> this.sections.incrementAndGet());
				}
				catch (LockStoreException ex) {
					this.troubles.incrementAndGet();
				}
				catch (LockLostException ex) {
					// The lock was held when Redis lost its data, and the loss is
					// reported as expected.
				}
				catch (LockBusyException ex) {
					// Waited behind a holder in this JVM whose release has not been
					// answered.
				}
				catch (RuntimeException ex) {
					this.unexpected.add(ex);
				}
			}
		}

		@Override
		public void close() throws Exception {
			this.stop.set(true);
			for (Future<?> worker : this.workers) {
				worker.get(20, TimeUnit.SECONDS);
			}
			this.threads.shutdown();
		}

	}

}
