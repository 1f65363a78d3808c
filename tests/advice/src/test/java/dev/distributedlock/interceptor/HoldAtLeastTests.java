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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.ScheduledLock;
import dev.distributedlock.annotation.WhenBusy;
import org.assertj.core.util.Throwables;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for methods whose lock stays taken after they have returned, on the real engine.
 */
class HoldAtLeastTests {

	private final ApplicationContextRunner engine = LockedBeans.engine()
		.withPropertyValues("distributed-lock.shutdown-timeout=10ms");

	@Test
	void nextCallIsSkippedUntilTheTimeEnds() {
		run(this.engine.withPropertyValues("distributed-lock.locks.throttled.hold-at-least=3s"), (jobs) -> {
			long startedAt = System.nanoTime();
			jobs.throttled();
			jobs.throttled();
			assertThat(jobs.runs()).isOne();
			Awaitility.await("the end of the time").atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
				jobs.throttled();
				assertThat(jobs.runs()).isEqualTo(2);
			});
			assertThat(Duration.ofNanos(System.nanoTime() - startedAt)).isGreaterThanOrEqualTo(Duration.ofSeconds(3));
		});
	}

	@Test
	void scheduledRunIsNotRepeatedByAnInstanceWhoseClockIsLate() {
		run(this.engine, (jobs) -> {
			jobs.scheduled();
			jobs.scheduled();
			assertThat(jobs.runs()).isOne();
		});
	}

	@Test
	void failureStagesAndSubscriptionsCountAsRuns() {
		run(this.engine, (jobs) -> {
			jobs.stage().join();
			jobs.subscription().block();
			jobs.stage().join();
			jobs.subscription().block();
			assertThat(jobs.runs()).isEqualTo(2);
		});
	}

	@Test
	void locksOfACallThatDidNotRunAreFreeImmediately() {
		this.engine.withBean(Jobs.class).run((context) -> {
			LockRegistry locks = context.getBean(LockRegistry.class);
			locks.acquireAsync(LockRequest.of("b")).toCompletableFuture().join();
			context.getBean(Jobs.class).both();
			assertThat(context.getBean(Jobs.class).runs()).isZero();
			locks.acquire(LockRequest.of("a").waitTime(Duration.ZERO)).close();
		});
	}

	@Test
	void contradictionsFailAtStartupWhateverTheirSource() {
		refuses(this.engine.withBean(Contradiction.class), "Contradiction.run()", "the lock 'limited'",
				"'holdAtLeast' must not be longer than 'maxHold' but was 1m with a 'maxHold' of 10s");
		refuses(this.engine.withBean(Jobs.class).withPropertyValues("distributed-lock.locks.nightly.max-hold=10s"),
				"Jobs.scheduled()", "distributed-lock.locks.nightly");
		refuses(this.engine.withPropertyValues("distributed-lock.locks.other.hold-at-least=1m",
				"distributed-lock.locks.other.max-hold=10s"), "distributed-lock.locks.other.hold-at-least",
				"must not be longer than 'maxHold'");
		refuses(this.engine.withBean(Malformed.class), "holdAtLeast = \"5\"", "it has no unit");
	}

	private static void run(ApplicationContextRunner runner, Consumer<Jobs> test) {
		runner.withBean(Jobs.class).run((context) -> test.accept(context.getBean(Jobs.class)));
	}

	private static void refuses(ApplicationContextRunner runner, String... parts) {
		runner.run((context) -> {
			assertThat(context).hasFailed();
			assertThat(Throwables.getStackTrace(context.getStartupFailure())).contains(parts);
		});
	}

	static class Jobs {

		private final AtomicInteger runs = new AtomicInteger();

		public int runs() {
			return this.runs.get();
		}

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "throttled", holdAtLeast = "1h")
		public void throttled() {
			this.runs.incrementAndGet();
		}

		@ScheduledLock(name = "nightly", holdAtLeast = "1m")
		public void scheduled() {
			this.runs.incrementAndGet();
		}

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "stage", holdAtLeast = "1m")
		public CompletableFuture<Integer> stage() {
			return CompletableFuture.completedFuture(this.runs.incrementAndGet());
		}

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "subscription", holdAtLeast = "1m")
		public Mono<Integer> subscription() {
			return Mono.fromCallable(this.runs::incrementAndGet);
		}

		@DistributedLock(waitTime = "0", whenBusy = WhenBusy.SKIP, name = "a", holdAtLeast = "1m")
		@DistributedLock(name = "b", waitTime = "0")
		public void both() {
			this.runs.incrementAndGet();
		}

	}

	static class Contradiction {

		@DistributedLock(name = "limited", holdAtLeast = "1m", maxHold = "10s")
		public void run() {
		}

	}

	static class Malformed {

		@DistributedLock(holdAtLeast = "5")
		public void run() {
		}

	}

}
