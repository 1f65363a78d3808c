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
package dev.distributedlock.internal.concurrent;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import dev.distributedlock.UndeclaredFailure;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

@Tag("merge")
class TimerThreadTests {

	private final TimerThread timer = new TimerThread("timer of the test");

	@AfterEach
	void close() {
		this.timer.close();
	}

	/** As when a locked method recurses without end. */
	@Test
	void stackOverflowOfACallerDoesNotCorruptTheTimer() throws Exception {
		try (TimerThread shared = new TimerThread("overflow")) {
			Thread caller = new Thread(null, () -> {
				for (int round = 0; round < 20; round++) {
					shared.after(TimeUnit.HOURS.toNanos(1), Timeline.NO_TASK);
					overflow(shared, new int[] { 300 });
				}
			}, "caller", 256 * 1024);
			// Loads the classes while there is room.
			shared.after(TimeUnit.HOURS.toNanos(1), Timeline.NO_TASK).run();
			CompletableFuture<Throwable> failure = new CompletableFuture<>();
			caller.setUncaughtExceptionHandler((thread, ex) -> failure.complete(ex));
			caller.start();
			caller.join();
			assertThat(failure).isNotDone();
			CompletableFuture<Boolean> ran = new CompletableFuture<>();
			shared.after(0, () -> ran.complete(true));
			assertThat(ran).succeedsWithin(Duration.ofSeconds(20));
		}
	}

	/** Uses the timer at each of the deepest levels of a full stack. */
	@SuppressWarnings("InfiniteRecursion")
	private static void overflow(TimerThread timer, int[] levels) {
		try {
			overflow(timer, levels);
		}
		catch (StackOverflowError ex) {
			// The deepest level.
		}
		if (levels[0]-- > 0) {
			try {
				timer.after(60_000_000_000L, Timeline.NO_TASK).run();
			}
			catch (StackOverflowError ex) {
				// Costs this call only.
			}
		}
	}

	@Test
	void runsTasksInTheOrderOfTheirTimes() {
		List<String> ran = new CopyOnWriteArrayList<>();
		this.timer.after(TimeUnit.SECONDS.toNanos(2), () -> ran.add("second"));
		this.timer.after(TimeUnit.MILLISECONDS.toNanos(50), () -> ran.add("first"));
		await().until(() -> ran.size() == 2);
		assertThat(ran).containsExactly("first", "second");
	}

	@Test
	void runsAnEarlyTaskWhileItWaitsForALateOne() throws InterruptedException {
		this.timer.after(TimeUnit.HOURS.toNanos(1), () -> {
		});
		for (int i = 0; i < 100; i++) {
			CountDownLatch fired = new CountDownLatch(1);
			this.timer.after(0, fired::countDown);
			assertThat(fired.await(10, TimeUnit.SECONDS)).isTrue();
		}
	}

	@Test
	void cancelledTaskDoesNotRun() throws InterruptedException {
		List<String> ran = new CopyOnWriteArrayList<>();
		this.timer.after(TimeUnit.MILLISECONDS.toNanos(400), () -> ran.add("cancelled")).run();
		CountDownLatch last = new CountDownLatch(1);
		this.timer.after(TimeUnit.MILLISECONDS.toNanos(500), last::countDown);
		assertThat(last.await(10, TimeUnit.SECONDS)).isTrue();
		assertThat(ran).isEmpty();
	}

	@Test
	void poolThreadRunsNoOtherTaskWhileItWaits() throws Exception {
		ForkJoinPool pool = new ForkJoinPool(1);
		CompletableFuture<Thread> other = new CompletableFuture<>() {

			// Some JDKs only let threads of this pool run other tasks.
			@Override
			public Executor defaultExecutor() {
				return pool;
			}

		};
		Thread waiting = pool.submit(() -> {
			var ignored = CompletableFuture.runAsync(() -> other.complete(Thread.currentThread()), pool);
			assertThat(this.timer.await(other, TimeUnit.SECONDS.toNanos(10))).isTrue();
			return Thread.currentThread();
		}).get(20, TimeUnit.SECONDS);
		assertThat(other.join()).isNotSameAs(waiting);
		pool.shutdown();
	}

	@Test
	void threadOfAPoolThatHasReachedItsLimitWaits() throws Exception {
		ForkJoinPool pool = poolOfOneThread();
		assertThat(run(pool, () -> this.timer.await(new CompletableFuture<>(), 1))).isFalse();
	}

	@Test
	void threadOfAPoolThatCannotCreateAnotherOneWaits() throws Exception {
		AtomicInteger created = new AtomicInteger();
		ForkJoinPool.ForkJoinWorkerThreadFactory threads = (pool) -> {
			if (created.getAndIncrement() > 0) {
				throw new OutOfMemoryError("unable to create native thread (planned by test)");
			}
			return ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(pool);
		};
		ForkJoinPool pool = new ForkJoinPool(1, threads, null, /* asyncMode= */ false);
		assertThat(run(pool, () -> this.timer.await(new CompletableFuture<>(), 1))).isFalse();
	}

	@Test
	void threadOfAPoolThatIsStoppingWaits() throws Exception {
		ForkJoinPool pool = poolOfOneThread();
		assertThat(run(pool, () -> {
			pool.shutdownNow();
			boolean ignored = Thread.interrupted();
			return this.timer.await(new CompletableFuture<>(), 1);
		})).isFalse();
	}

	private static ForkJoinPool poolOfOneThread() {
		ForkJoinPool.ForkJoinWorkerThreadFactory threads = ForkJoinPool.defaultForkJoinWorkerThreadFactory;
		int limit = 1;
		return new ForkJoinPool(1, threads, null, /* asyncMode= */ false, 1, limit, 1, null, 1, TimeUnit.MINUTES);
	}

	private static boolean run(ForkJoinPool pool, Callable<Boolean> code) throws Exception {
		FutureTask<Boolean> task = new FutureTask<>(code);
		pool.execute(task);
		boolean result = task.get(20, TimeUnit.SECONDS);
		pool.shutdown();
		return result;
	}

	@Test
	void survivesTasksThatFailAndInterruptItsThread() throws InterruptedException {
		this.timer.after(0, () -> {
			Thread.currentThread().interrupt();
			throw new OutOfMemoryError("planned by test");
		});
		CountDownLatch fired = new CountDownLatch(1);
		this.timer.after(1, fired::countDown);
		assertThat(fired.await(10, TimeUnit.SECONDS)).isTrue();
	}

	@Test
	void taskMayThrowACheckedException() {
		AtomicInteger runs = new AtomicInteger();
		this.timer.after(0, UndeclaredFailure::occurs);
		this.timer.every(TimeUnit.MILLISECONDS.toNanos(1), () -> {
			runs.incrementAndGet();
			UndeclaredFailure.occurs();
		});
		await().untilAtomic(runs, greaterThan(5));
	}

	@Test
	void periodicTaskRunsAgainAfterEachErrorUntilItIsCancelled() {
		AtomicInteger runs = new AtomicInteger();
		Runnable cancellation = this.timer.every(TimeUnit.MILLISECONDS.toNanos(1), () -> {
			runs.incrementAndGet();
			throw new OutOfMemoryError("planned by test");
		});
		await().untilAtomic(runs, greaterThan(5));
		cancellation.run();
		int last = runs.get();
		await().during(Duration.ofMillis(50)).untilAtomic(runs, lessThanOrEqualTo(last + 1));
	}

	@Test
	void closedTimerHasNoThreadAndRunsNothing() {
		AtomicReference<Thread> thread = new AtomicReference<>();
		this.timer.after(0, () -> thread.set(Thread.currentThread()));
		await().until(() -> thread.get() != null);
		List<String> ran = new CopyOnWriteArrayList<>();
		this.timer.after(TimeUnit.SECONDS.toNanos(5), () -> ran.add("pending"));
		this.timer.close();
		this.timer.after(0, () -> ran.add("late"));
		await().until(() -> !thread.get().isAlive());
		assertThat(ran).isEmpty();
	}

	@Test
	void idleThreadEndsAndTheNextTaskStartsANewOne() throws InterruptedException {
		AtomicReference<Thread> thread = new AtomicReference<>();
		this.timer.after(0, () -> thread.set(Thread.currentThread()));
		await().until(() -> thread.get() != null);
		await().atMost(30, TimeUnit.SECONDS).until(() -> !thread.get().isAlive());
		CountDownLatch fired = new CountDownLatch(1);
		this.timer.after(0, fired::countDown);
		assertThat(fired.await(10, TimeUnit.SECONDS)).isTrue();
	}

	@Test
	void threadHasTheClassLoaderOfTheApplication() {
		ClassLoader before = Thread.currentThread().getContextClassLoader();
		ClassLoader ofApplication = new ClassLoader(before) {
		};
		AtomicReference<ClassLoader> found = new AtomicReference<>();
		Thread.currentThread().setContextClassLoader(ofApplication);
		try {
			this.timer.after(0, () -> found.set(Thread.currentThread().getContextClassLoader()));
		}
		finally {
			Thread.currentThread().setContextClassLoader(before);
		}
		await().until(() -> found.get() != null);
		assertThat(found.get()).isSameAs(ofApplication);
	}

	@Test
	void retiredTimerHasAThreadForItsTasksOnly() throws InterruptedException {
		CountDownLatch left = new CountDownLatch(1);
		AtomicReference<Thread> thread = new AtomicReference<>();
		this.timer.after(0, () -> thread.set(Thread.currentThread()));
		this.timer.after(TimeUnit.MILLISECONDS.toNanos(100), left::countDown);
		this.timer.retire();
		assertThat(left.await(10, TimeUnit.SECONDS)).isTrue();
		long start = System.nanoTime();
		await().until(() -> !thread.get().isAlive());
		assertThat(System.nanoTime() - start).isLessThan(TimeUnit.SECONDS.toNanos(4));
		CountDownLatch late = new CountDownLatch(1);
		this.timer.after(0, late::countDown);
		assertThat(late.await(10, TimeUnit.SECONDS)).isTrue();
	}

	@Test
	void waitEndsWithTheResultOrATimeout() throws InterruptedException {
		assertThat(this.timer.await(new CompletableFuture<>(), 1)).isFalse();
		assertThat(this.timer.await(CompletableFuture.failedFuture(new IllegalStateException()), 1)).isTrue();
	}

}
