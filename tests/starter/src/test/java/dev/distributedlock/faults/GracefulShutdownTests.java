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
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockOperations;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.autoconfigure.DistributedLockAutoConfiguration;
import dev.distributedlock.autoconfigure.store.InMemoryLockStoreAutoConfiguration;
import dev.distributedlock.autoconfigure.transaction.LockTransactionAutoConfiguration;
import dev.distributedlock.leader.LeaderElection;
import dev.distributedlock.store.LockStore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolExecutorFactoryBean;
import org.springframework.scheduling.config.ScheduledTaskHolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that locks work for as long as the application waits for the work that uses them.
 * The work outlasts the shutdown timeout, and then acquires further locks.
 */
class GracefulShutdownTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private final CountDownLatch closing = new CountDownLatch(1);

	@ParameterizedTest
	@ValueSource(strings = { "await-termination=false", "await-termination=true" })
	void executorOfSpringBoot(String mode) {
		assertThatWorkEnds(Shop.class, (context) -> context.getBean("applicationTaskExecutor", Executor.class),
				"spring.task.execution.shutdown." + mode,
				"spring.task.execution.shutdown.await-termination-period=30s");
	}

	@ParameterizedTest
	@ValueSource(strings = { "await-termination=false", "await-termination=true" })
	void schedulerOfSpringBoot(String mode) {
		assertThatWorkEnds(Scheduling.class,
				(context) -> (task) -> context.getBean(TaskScheduler.class).schedule(task, Instant.EPOCH),
				"spring.task.scheduling.shutdown." + mode,
				"spring.task.scheduling.shutdown.await-termination-period=30s");
	}

	@ParameterizedTest
	@ValueSource(classes = { ThreadPerTask.class, OwnExecutor.class, FactoryOfExecutor.class })
	void executorOfTheApplication(Class<?> configuration) {
		assertThatWorkEnds(configuration, (context) -> context.getBean("own", Executor.class));
	}

	@Test
	void beanThatOwnsAnExecutor() {
		assertThatWorkEnds(Importer.class, (context) -> context.getBean(Importer.class).threads);
	}

	@Test
	void listenerThatStopsLast() {
		assertThatWorkEnds(Listener.class, (context) -> context.getBean(Listener.class).threads);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void destructionCallbackMayAcquireTheFirstLock(boolean lazy) {
		Flusher flusher;
		try (ConfigurableApplicationContext context = start(Flusher.class, "spring.main.lazy-initialization=" + lazy)) {
			flusher = context.getBean(Flusher.class);
		}
		assertThat(flusher.flushed).containsExactly("stock", "code");
	}

	@Test
	@Tag("merge")
	void leaderKeepsItsLockWhileTheApplicationWaitsForItsWork() {
		CompletableFuture<Boolean> result;
		try (ConfigurableApplicationContext context = start(OwnExecutor.class,
				"distributed-lock.leader.elections=feed")) {
			LeaderElection election = context.getBean(LeaderElection.class);
			Awaitility.await().atMost(PATIENCE).until(election::isLeader);
			LockStore store = context.getBean(LockStore.class);
			CountDownLatch started = new CountDownLatch(1);
			result = CompletableFuture.supplyAsync(() -> {
				try (LockContext.Scope scope = election.attach().orElseThrow()) {
					started.countDown();
					// An election waits for ten seconds.
					awaitShutdown(LockContext.current(), Duration.ofSeconds(11));
					return store.holder(LockContext.current().key()).toCompletableFuture().join().isPresent();
				}
			}, context.getBean("own", Executor.class));
			Awaitility.await().atMost(PATIENCE).until(() -> started.getCount() == 0);
		}
		assertThat(result).isCompletedWithValue(true);
	}

	@Test
	void runThatStartsDuringTheShutdownIsStillClaimed() {
		AtomicInteger runs;
		try (ConfigurableApplicationContext context = start(Report.class)) {
			Runnable task = context.getBean(ScheduledTaskHolder.class)
				.getScheduledTasks()
				.iterator()
				.next()
				.getTask()
				.getRunnable();
			runs = context.getBean(Report.class).triggerNowAndAtTheEnd(task);
		}
		assertThat(runs).hasValue(1);
	}

	@Test
	void workThatNobodyWaitsForLosesItsLockAfterTheTimeout() {
		LockLease lease;
		try (ConfigurableApplicationContext context = start(Shop.class)) {
			lease = context.getBean(LockRegistry.class)
				.acquireAsync(LockRequest.of("stock"))
				.toCompletableFuture()
				.join();
		}
		assertThatExceptionOfType(LockLostException.class).isThrownBy(lease::close);
	}

	private void assertThatWorkEnds(Class<?> configuration, Function<ApplicationContext, Executor> executor,
			String... properties) {
		CompletableFuture<String> result;
		try (ConfigurableApplicationContext context = start(configuration, properties)) {
			Stock stock = context.getBean(Stock.class);
			LockMonitor monitor = context.getBean(LockMonitor.class);
			result = CompletableFuture.supplyAsync(() -> {
				stock.update(() -> awaitShutdown(LockContext.current(), Duration.ofMillis(300)));
				return stock.update(() -> {
				});
			}, executor.apply(context));
			Awaitility.await().atMost(PATIENCE).until(() -> !monitor.held().isEmpty());
		}
		assertThat(result).isCompletedWithValue("stock");
	}

	private void awaitShutdown(LockLease lease, Duration longer) {
		Awaitility.await().pollInSameThread().atMost(PATIENCE).until(() -> this.closing.getCount() == 0);
		Awaitility.await()
			.pollInSameThread()
			.during(longer)
			.atMost(PATIENCE)
			.failFast(() -> !lease.isValid())
			.until(lease::isValid);
	}

	private ConfigurableApplicationContext start(Class<?> configuration, String... properties) {
		ApplicationListener<ApplicationEvent> listener = (event) -> {
			if (event instanceof ContextClosedEvent) {
				this.closing.countDown();
			}
		};
		return new SpringApplicationBuilder(configuration, Shop.class).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.registerShutdownHook(false)
			.listeners(listener)
			.properties("distributed-lock.store=in-memory", "distributed-lock.shutdown-timeout=20ms")
			.properties(properties)
			.run();
	}

	private static void drain(ExecutorService threads) {
		threads.shutdown();
		Awaitility.await().atMost(PATIENCE).until(threads::isTerminated);
	}

	@Configuration(proxyBeanMethods = false)
	@AutoConfigurationPackage
	@Import(Stock.class)
	@ImportAutoConfiguration({ AopAutoConfiguration.class, TaskExecutionAutoConfiguration.class,
			TaskSchedulingAutoConfiguration.class, InMemoryLockStoreAutoConfiguration.class,
			LockTransactionAutoConfiguration.class, DistributedLockAutoConfiguration.class,
			DistributedLockAopAutoConfiguration.class })
	static class Shop {

	}

	static class Stock {

		@DistributedLock(name = "stock")
		public String update(Runnable work) {
			work.run();
			return LockContext.current().name();
		}

	}

	@EnableScheduling
	static class Scheduling {

	}

	/** What Spring Boot uses with virtual threads. */
	static class ThreadPerTask {

		@Bean
		SimpleAsyncTaskExecutor own() {
			SimpleAsyncTaskExecutor executor = new SimpleAsyncTaskExecutor();
			executor.setTaskTerminationTimeout(PATIENCE.toMillis());
			return executor;
		}

	}

	static class FactoryOfExecutor {

		@Bean
		ThreadPoolExecutorFactoryBean own() {
			ThreadPoolExecutorFactoryBean factory = new ThreadPoolExecutorFactoryBean();
			factory.setWaitForTasksToCompleteOnShutdown(true);
			factory.setAwaitTerminationMillis(PATIENCE.toMillis());
			return factory;
		}

	}

	/** Is triggered once more after Spring has forgotten its tasks. */
	@EnableScheduling
	static class Report implements DisposableBean {

		private final AtomicInteger runs = new AtomicInteger();

		private Runnable trigger;

		@Scheduled(cron = "0 0 3 1 1 *")
		@ScheduledLock
		public void write() {
			this.runs.incrementAndGet();
		}

		public AtomicInteger triggerNowAndAtTheEnd(Runnable task) {
			this.trigger = task;
			task.run();
			return this.runs;
		}

		@Override
		public void destroy() {
			this.trigger.run();
		}

	}

	static class OwnExecutor {

		@Bean(destroyMethod = "finish")
		Pool own() {
			return new Pool();
		}

	}

	static class Pool extends ScheduledThreadPoolExecutor {

		Pool() {
			super(1);
		}

		void finish() {
			drain(this);
		}

	}

	static class Importer implements DisposableBean {

		private final ExecutorService threads = Executors.newSingleThreadExecutor();

		@Override
		public void destroy() {
			drain(this.threads);
		}

	}

	static class Listener implements SmartLifecycle {

		private final ExecutorService threads = Executors.newSingleThreadExecutor();

		@Override
		public void start() {
		}

		@Override
		public void stop() {
			drain(this.threads);
		}

		@Override
		public boolean isRunning() {
			return !this.threads.isShutdown();
		}

		@Override
		public int getPhase() {
			return Integer.MIN_VALUE;
		}

	}

	static class Flusher implements DisposableBean {

		private final List<String> flushed = new ArrayList<>();

		private final Stock stock;

		private final LockOperations locks;

		Flusher(Stock stock, LockOperations locks) {
			this.stock = stock;
			this.locks = locks;
		}

		@Override
		public void destroy() {
			this.flushed.add(this.stock.update(() -> {
			}));
			this.flushed.add(this.locks.execute(LockRequest.of("code"), LockLease::name));
		}

	}

}
