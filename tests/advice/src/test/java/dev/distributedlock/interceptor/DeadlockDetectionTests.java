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
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockMonitor;
import dev.distributedlock.LockRequest;
import dev.distributedlock.Ticker;
import dev.distributedlock.annotation.DistributedLock;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Mono;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for locked methods that wait for each other, with each value of
 * {@code distributed-lock.deadlock-detection}.
 */
class DeadlockDetectionTests {

	private final FastTime time = new FastTime();

	private final AtomicInteger reports = new AtomicInteger();

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final CyclicBarrier both = new CyclicBarrier(2);

	private final ApplicationContextRunner runner = LockedBeans.engine()
		.withPropertyValues("distributed-lock.defaults.wait-time=30m", "distributed-lock.defaults.lease-time=30m",
				"distributed-lock.command-timeout=10m")
		.withBean(Ticker.class, () -> this.time)
		.withBean(LockListener.class, () -> new LockListener() {

			@Override
			public void deadlocked(LockRequest request) {
				DeadlockDetectionTests.this.reports.incrementAndGet();
			}

		})
		.withBean(Accounts.class);

	@AfterEach
	void stopThreads() {
		this.threads.shutdownNow();
	}

	private ApplicationContextRunner fail() {
		return this.runner.withPropertyValues("distributed-lock.deadlock-detection=fail");
	}

	@ParameterizedTest
	@EnumSource
	void oneOfTwoCallsFailsAndTheOtherContinues(Kind kind) {
		fail().run((context) -> {
			Accounts accounts = context.getBean(Accounts.class);
			assertOneFails(start(() -> kind.nested(accounts, "a", "b", this::meet)),
					start(() -> kind.nested(accounts, "b", "a", this::meet)));
		});
	}

	@Test
	void reactiveCallWithSeveralKeysIsKnownToHoldSomeOfThem() {
		fail().run((context) -> {
			Accounts accounts = context.getBean(Accounts.class);
			CompletableFuture<String> nested = start(() -> Kind.REACTIVE.nested(accounts, "b", "a", this::meet));
			await("b").until(() -> context.getBean(LockMonitor.class).held().size() == 1);
			CompletableFuture<String> several = accounts.all(List.of("b", "a")).toFuture();
			await("a, too").until(() -> context.getBean(LockMonitor.class).held().size() == 2);
			meet();
			assertOneFails(nested, several);
		});
	}

	@Test
	void callsAreOnlyReportedByDefault() {
		this.runner.run((context) -> {
			List<CompletableFuture<String>> calls = cross(context.getBean(Accounts.class));
			await("the report").untilAtomic(this.reports, (count) -> assertThat(count).isOne());
			assertThat(calls).noneMatch(CompletableFuture::isDone);
			this.threads.shutdownNow();
			await("the end").until(() -> calls.stream().allMatch(CompletableFuture::isDone));
		});
	}

	@Test
	void nothingHappensIfDetectionIsOff() {
		this.runner.withPropertyValues("distributed-lock.deadlock-detection=off").run((context) -> {
			List<CompletableFuture<String>> calls = cross(context.getBean(Accounts.class));
			await("both wait").until(() -> context.getBean(LockMonitor.class).waiting().size() == 2);
			long end = this.time.nanos() + Duration.ofSeconds(30).toNanos();
			await("some time").until(() -> this.time.nanos() - end > 0);
			assertThat(this.reports).hasValue(0);
			assertThat(calls).noneMatch(CompletableFuture::isDone);
			this.threads.shutdownNow();
			await("the end").until(() -> calls.stream().allMatch(CompletableFuture::isDone));
		});
	}

	private List<CompletableFuture<String>> cross(Accounts accounts) {
		return List.of(start(() -> Kind.BLOCKING.nested(accounts, "a", "b", this::meet)),
				start(() -> Kind.BLOCKING.nested(accounts, "b", "a", this::meet)));
	}

	private CompletableFuture<String> start(Supplier<String> call) {
		return CompletableFuture.supplyAsync(call, this.threads);
	}

	private static ConditionFactory await(String what) {
		return Awaitility.await(what).atMost(Duration.ofMinutes(1));
	}

	private void meet() {
		try {
			this.both.await();
		}
		catch (InterruptedException | BrokenBarrierException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void assertOneFails(CompletableFuture<String> one, CompletableFuture<String> other) {
		await("the end of both").until(() -> one.isDone() && other.isDone());
		CompletableFuture<String> victim = one.isCompletedExceptionally() ? one : other;
		assertThatThrownBy(victim::join).rootCause().isInstanceOf(LockDeadlockException.class);
		assertThat((victim == one) ? other : one).isCompletedWithValue("done");
		await("the report").untilAtomic(this.reports, (count) -> assertThat(count).isEqualTo(1));
	}

	/**
	 * The kinds of methods that can wait for a second lock while they hold a first one.
	 */
	enum Kind {

		BLOCKING {

			@Override
			String nested(Accounts accounts, String first, String second, Runnable between) {
				return accounts.blocking(first, () -> {
					between.run();
					return accounts.blocking(second, () -> "done");
				});
			}

		},

		REACTIVE {

			@Override
			String nested(Accounts accounts, String first, String second, Runnable between) {
				return String.valueOf(accounts.reactive(first, Mono.defer(() -> {
					between.run();
					return accounts.reactive(second, Mono.just("done"));
				})).block());
			}

		};

		abstract String nested(Accounts accounts, String first, String second, Runnable between);

	}

	static class Accounts {

		@DistributedLock(name = "accounts", key = "#id")
		public String blocking(String id, Supplier<String> work) {
			return work.get();
		}

		@DistributedLock(name = "accounts", key = "#id")
		public Mono<String> reactive(String id, Mono<String> work) {
			return work;
		}

		@DistributedLock(name = "accounts", key = "#ids")
		public Mono<String> all(List<String> ids) {
			return Mono.just("done");
		}

	}

}
