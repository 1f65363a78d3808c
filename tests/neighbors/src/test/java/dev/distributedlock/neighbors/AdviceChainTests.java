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
package dev.distributedlock.neighbors;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.autoconfigure.DistributedLockAopAutoConfiguration;
import dev.distributedlock.event.LockNotAcquiredEvent;
import io.github.resilience4j.bulkhead.annotation.Bulkhead;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.circuitbreaker.annotation.CircuitBreaker;
import io.github.resilience4j.ratelimiter.annotation.RateLimiter;
import io.github.resilience4j.retry.annotation.Retry;
import io.github.resilience4j.timelimiter.annotation.TimeLimiter;
import org.aopalliance.intercept.MethodInterceptor;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.retry.annotation.EnableRetry;
import org.springframework.retry.annotation.Recover;
import org.springframework.retry.annotation.Retryable;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the position of the lock among the advice of Resilience4j and Spring Retry.
 */
class AdviceChainTests {

	private static final String[] RECIPE = {
			"resilience4j.retry.instances.orders.retry-exception-predicate=dev.distributedlock.support.LockRetryPredicate",
			"resilience4j.circuitbreaker.instances.orders.ignore-exceptions=dev.distributedlock.LockBusyException" };

	private static ConfigurableApplicationContext context;

	private final Orders orders = context.getBean(Orders.class);

	private final AtomicInteger runs = new AtomicInteger();

	@BeforeAll
	static void start() {
		context = Applications.with(Retries.class, Orders.class)
			.properties(RECIPE)
			.properties("resilience4j.circuitbreaker.instances.orders.minimum-number-of-calls=3",
					"resilience4j.timelimiter.instances.orders.timeout-duration=50ms",
					"distributed-lock.defaults.wait-time=0", "distributed-lock.locks.orders.lease-time=6s")
			.run();
	}

	@AfterAll
	static void stop() {
		context.close();
	}

	@Test
	void guideHasTheRecipe() {
		assertThat(Path.of("../../docs/guides/other-libraries.md")).content().contains(RECIPE);
	}

	@ParameterizedTest
	@MethodSource("registrations")
	void chainDoesNotDependOnTheOrderOfRegistration(List<Class<?>> configurations, Class<?> bean) {
		try (ConfigurableApplicationContext other = Applications.with(configurations.toArray(Class<?>[]::new))
			.sources(bean)
			.properties("spring.main.allow-circular-references=true")
			.run()) {
			assertThat(other.getBean(Chain.class).callers())
				.containsSubsequence("RetryAspect", "CircuitBreakerAspect", "RateLimiterAspect", "RetryTemplate",
						"DistributedLockAdvisor", "OldLock", "TransactionInterceptor")
				.containsSubsequence("BulkheadAspect", "DistributedLockAdvisor", "OldAspect", "TransactionInterceptor");
		}
	}

	static Stream<Arguments> registrations() {
		Class<?> lock = DistributedLockAopAutoConfiguration.class;
		return Stream.of(Arguments.of(List.of(Retries.class, OldLock.class, OldAspect.class), Chain.class),
				Arguments.of(List.of(OldAspect.class, OldLock.class, Retries.class), Chain.class),
				Arguments.of(List.of(lock, OldLock.class, OldAspect.class, Retries.class), Chain.class),
				Arguments.of(List.of(OldLock.class, lock, OldAspect.class, Retries.class), SelfInjected.class));
	}

	static Stream<BiConsumer<Orders, Runnable>> retries() {
		return Stream.of(Orders::withResilience4j, Orders::withSpringRetry);
	}

	@ParameterizedTest
	@MethodSource("retries")
	void busyLockIsRetried(BiConsumer<Orders, Runnable> call) {
		context.getBean(Retries.class).rival = hold("orders");
		call.accept(this.orders, this.runs::incrementAndGet);
		assertThat(this.runs).hasValue(1);
	}

	@ParameterizedTest
	@MethodSource("retries")
	void workThatFinishedAfterALossIsNotRepeated(BiConsumer<Orders, Runnable> call) {
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> call.accept(this.orders, () -> {
			this.runs.incrementAndGet();
			lose();
		}));
		assertThat(this.runs).hasValue(1);
	}

	@ParameterizedTest
	@MethodSource("retries")
	void workOutsideTheTransactionThatWasRolledBackIsNotRepeated(BiConsumer<Orders, Runnable> call) {
		assertThatExceptionOfType(LockLostException.class).isThrownBy(() -> call.accept(this.orders, () -> {
			this.runs.incrementAndGet();
			context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> lose());
		}));
		assertThat(this.runs).hasValue(1);
	}

	@Test
	void methodThatWasRolledBackIsRepeatedUnderANewLock() {
		List<Long> tokens = new ArrayList<>();
		this.orders.inTransaction(() -> {
			tokens.add(LockContext.current().token());
			if (tokens.size() == 1) {
				lose();
			}
		});
		assertThat(tokens).hasSize(2).doesNotHaveDuplicates();
	}

	@ParameterizedTest
	@MethodSource("retries")
	void workBeforeABusyNestedLockIsNotRepeated(BiConsumer<Orders, Runnable> call) {
		try (LockLease rival = hold("stock")) {
			assertThatExceptionOfType(LockBusyException.class).isThrownBy(() -> call.accept(this.orders, () -> {
				this.runs.incrementAndGet();
				this.orders.reserve();
			}));
		}
		assertThat(this.runs).hasValue(1);
	}

	@Test
	void breakerIgnoresABusyLockAndCountsTimeouts() {
		CircuitBreakerRegistry breakers = context.getBean(CircuitBreakerRegistry.class);
		CompletableFuture<String> work = new CompletableFuture<>();
		assertThat(this.orders.limited(1, work).join()).isEqualTo("TimeoutException");
		for (int i = 0; i < 10; i++) {
			assertThat(this.orders.limited(1, work).join()).as("the abandoned work keeps its lock")
				.isEqualTo("LockBusyException");
		}
		assertThat(breakers.circuitBreaker("orders").getState()).hasToString("CLOSED");
		this.orders.limited(2, work).join();
		this.orders.limited(3, work).join();
		assertThat(breakers.circuitBreaker("orders").getState()).hasToString("OPEN");
		work.complete("done");
	}

	private static LockLease hold(String name) {
		return context.getBean(LockRegistry.class).acquireAsync(LockRequest.of(name)).toCompletableFuture().join();
	}

	private static void lose() {
		LockLease lease = LockContext.current();
		context.getBean(LockMonitor.class).revokeGrant(lease.key(), lease.token());
		Awaitility.await().until(() -> !lease.isValid());
	}

	@EnableRetry
	static class Retries {

		volatile LockLease rival;

		@EventListener(LockNotAcquiredEvent.class)
		void releaseRival() {
			if (this.rival != null) {
				this.rival.close();
			}
		}

	}

	static class Orders {

		@Retry(name = "orders")
		@DistributedLock(name = "orders")
		public void withResilience4j(Runnable work) {
			work.run();
		}

		@Retryable(
				exceptionExpression = "#root instanceof T(dev.distributedlock.DistributedLockException) and retryable")
		@DistributedLock(name = "orders")
		public void withSpringRetry(Runnable work) {
			work.run();
		}

		@Retry(name = "orders")
		@DistributedLock(name = "orders")
		@Transactional
		public void inTransaction(Runnable work) {
			work.run();
		}

		@Retryable(retryFor = IllegalStateException.class)
		@DistributedLock(name = "stock")
		public void reserve() {
		}

		@Recover
		public void rethrow(DistributedLockException failure) {
			throw failure;
		}

		@Recover
		public void recover(IllegalStateException failure) {
		}

		@CircuitBreaker(name = "orders", fallbackMethod = "fallback")
		@TimeLimiter(name = "orders")
		@DistributedLock(name = "limited", key = "#id")
		public CompletableFuture<String> limited(int id, CompletableFuture<String> work) {
			return work;
		}

		public CompletableFuture<String> fallback(Exception failure) {
			return CompletableFuture.completedFuture(failure.getClass().getSimpleName());
		}

	}

	static class Chain {

		@Retry(name = "chain")
		@CircuitBreaker(name = "chain")
		@RateLimiter(name = "chain")
		@Bulkhead(name = "chain")
		@Retryable
		@DistributedLock(name = "chain")
		@Transactional
		public List<String> callers() {
			List<String> callers = new ArrayList<>();
			StackWalker.getInstance()
				.forEach((frame) -> callers.add(0, frame.getClassName().replaceFirst(".*[.$]", "")));
			return callers;
		}

	}

	static class SelfInjected extends Chain {

		@Autowired
		Chain self;

	}

	/** An advisor with the order from the migration guide, like that of lock4j. */
	static class OldLock extends NameMatchMethodPointcutAdvisor {

		OldLock() {
			setMappedName("callers");
			setOrder(Ordered.LOWEST_PRECEDENCE - 1);
			setAdvice((MethodInterceptor) (call) -> call.proceed());
		}

	}

	@Aspect
	@Order(Ordered.LOWEST_PRECEDENCE - 1)
	static class OldAspect {

		@Around("execution(* dev.distributedlock.neighbors..callers())")
		Object around(ProceedingJoinPoint call) throws Throwable {
			return call.proceed();
		}

	}

}
