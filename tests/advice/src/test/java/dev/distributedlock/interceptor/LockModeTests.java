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
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockContext;
import dev.distributedlock.LockDeadlockException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.annotation.DistributedLock;
import dev.distributedlock.annotation.LockMode;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for shared, counted and fair locks declared by annotation.
 */
class LockModeTests {

	@Test
	void attributesDetermineTheNumberOfHolders() {
		LockedBeans.with(Catalog.class, (catalog, locks) -> {
			catalog.read("1", () -> {
			});
			assertThat(locks.last()).isEqualTo(LockRequest.of("catalog", "1").shared());
			catalog.write("1");
			assertThat(locks.last()).isEqualTo(LockRequest.of("catalog", "1"));
			catalog.counted(() -> {
			});
			assertThat(locks.last()).isEqualTo(LockRequest.of("exports").permits(2));
			catalog.fair();
			assertThat(locks.last()).isEqualTo(LockRequest.of("tickets").fair(true));
			catalog.fairRead();
			assertThat(locks.last().fair()).isTrue();
			assertThat(locks.last().maxHolders()).isEqualTo(LockRequest.SHARED);
			assertThat(locks.last().options().waitTime()).isEqualTo(Duration.ofSeconds(7));
		});
	}

	@Test
	void sameLockInTwoModesIsTakenInTheStrongerOne() {
		LockedBeans.with(Catalog.class, (catalog, locks) -> {
			catalog.readAndWrite("1");
			assertThat(locks.requests()).containsExactly(LockRequest.of("catalog", "1"));
		});
	}

	@Test
	void sameLockTwiceIsTakenFairlyIfOneOfThemIsFair() {
		LockedBeans.with(Catalog.class, (catalog, locks) -> {
			catalog.fairReadAndWrite();
			assertThat(locks.requests()).containsExactly(LockRequest.of("tickets").fair(true));
		});
	}

	@Test
	void readersRunTogetherAndAWriterAlone() {
		engine().withBean(Catalog.class).run((context) -> {
			Catalog catalog = context.getBean(Catalog.class);
			together(2, (inside) -> catalog.read("1", inside), () -> assertThatExceptionOfType(LockBusyException.class)
				.isThrownBy(() -> catalog.writeAtOnce("1")));
			assertThat(catalog.writeAtOnce("1")).isPositive();
		});
	}

	@Test
	void concurrencyIsLimitedToThePermits() {
		engine().withBean(Catalog.class).run((context) -> {
			Catalog catalog = context.getBean(Catalog.class);
			together(2, catalog::counted,
					() -> assertThatExceptionOfType(LockBusyException.class).isThrownBy(catalog::countedAtOnce));
			catalog.countedAtOnce();
		});
	}

	@Test
	void readerThatCallsTheWriterGetsAnException() {
		engine().withBean(Catalog.class).run((context) -> {
			Catalog catalog = context.getBean(Catalog.class);
			assertThatExceptionOfType(LockDeadlockException.class)
				.isThrownBy(() -> catalog.read("1", () -> catalog.write("1")))
				.withMessageContaining("'catalog'");
			catalog.write("1");
		});
	}

	@Test
	void contradictionsFailAtStartup() {
		LockedBeans.startFails(engine(), NoPermit.class, "permits = \"0\"", "allows no holder");
		LockedBeans.startFails(engine(), CountedReaders.class, "permits = \"3\"", "mode = SHARED has none");
	}

	private static ApplicationContextRunner engine() {
		return LockedBeans.engine();
	}

	/**
	 * Runs calls that must all be inside at the same time, and meanwhile another action.
	 */
	private static void together(int calls, Consumer<Runnable> call, Runnable meanwhile) throws Exception {
		CountDownLatch inside = new CountDownLatch(calls);
		CountDownLatch end = new CountDownLatch(1);
		ExecutorService executor = Executors.newFixedThreadPool(calls);
		try {
			List<Future<?>> running = IntStream.range(0, calls)
				.<Future<?>>mapToObj((i) -> executor.submit(() -> call.accept(() -> {
					inside.countDown();
					assertThat(awaited(end)).isTrue();
				})))
				.toList();
			assertThat(awaited(inside)).as("all are inside").isTrue();
			meanwhile.run();
			end.countDown();
			for (Future<?> future : running) {
				future.get(20, TimeUnit.SECONDS);
			}
		}
		finally {
			executor.shutdownNow();
		}
	}

	private static boolean awaited(CountDownLatch latch) {
		try {
			return latch.await(20, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	static class Catalog {

		@DistributedLock(mode = LockMode.SHARED, name = "catalog", key = "#id")
		public void read(String id, Runnable inside) {
			inside.run();
		}

		@DistributedLock(mode = LockMode.EXCLUSIVE, name = "catalog", key = "#id")
		public void write(String id) {
		}

		@DistributedLock(mode = LockMode.EXCLUSIVE, name = "catalog", key = "#id", waitTime = "0")
		public long writeAtOnce(String id) {
			return LockContext.current().token();
		}

		@DistributedLock(mode = LockMode.SHARED, name = "catalog", key = "#id")
		@DistributedLock(mode = LockMode.EXCLUSIVE, name = "catalog", key = "#id")
		public void readAndWrite(String id) {
		}

		@DistributedLock(name = "exports", permits = 2)
		public void counted(Runnable inside) {
			inside.run();
		}

		@DistributedLock(name = "exports", permits = 2, waitTime = "0")
		public void countedAtOnce() {
		}

		@DistributedLock(name = "tickets", fair = true)
		public void fair() {
		}

		@DistributedLock(mode = LockMode.SHARED, name = "tickets", fair = true)
		@DistributedLock(mode = LockMode.EXCLUSIVE, name = "tickets")
		public void fairReadAndWrite() {
		}

		@DistributedLock(mode = LockMode.SHARED, name = "tickets", fair = true, waitTime = "7s")
		public void fairRead() {
		}

	}

	static class NoPermit {

		@DistributedLock(name = "n", permits = 0)
		public void run() {
		}

	}

	static class CountedReaders {

		@DistributedLock(name = "n", permits = 3, mode = LockMode.SHARED)
		public void run() {
		}

	}

}
