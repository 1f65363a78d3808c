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
package dev.distributedlock.test;

import java.time.Duration;
import java.util.Comparator;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.Ticker;
import dev.distributedlock.internal.concurrent.Futures;
import dev.distributedlock.internal.concurrent.Timeline;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A clock that runs in real time and that a test can advance.
 */
// Each scheduled task has a due time on this clock, and a real-time timer that fires if
// the clock is not advanced. The thread that removes the task from the plan runs it:
// either the timer's thread, or the thread that advances the clock, which runs the tasks
// that become due, each at its time and in order. The monitor guards the plan and is
// never held while a task runs; 'advancing' lets one thread at a time advance the clock.
// 'timing' is held by the timer's thread while it runs a task, and the clock is not
// advanced meanwhile: a renewal that has just begun would be late by that time.
final class TestTime implements Timeline, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(TestTime.class);

	private static final long FARTHEST = Long.MAX_VALUE / 4;

	/** Limits the wait for a task that may itself wait for the clock. */
	private static final long TIMEOUT_SECONDS = 5;

	private final Ticker realTime = Ticker.system();

	private final ScheduledThreadPoolExecutor timer;

	private final ReentrantLock advancing = new ReentrantLock();

	private final ReentrantLock timing = new ReentrantLock();

	@GuardedBy("this")
	private final TreeSet<Planned> plan = new TreeSet<>(
			Comparator.<Planned>comparingLong((planned) -> planned.at).thenComparingLong((planned) -> planned.number));

	@GuardedBy("this")
	private long number;

	private final AtomicLong ahead = new AtomicLong();

	private volatile boolean skipping;

	TestTime() {
		this.timer = new ScheduledThreadPoolExecutor(1, (task) -> {
			Thread thread = new Thread(task, "test-locks-timer");
			thread.setDaemon(true);
			return thread;
		});
		this.timer.setRemoveOnCancelPolicy(true);
	}

	@Override
	public long nanos() {
		return this.realTime.nanos() + this.ahead.get();
	}

	@Override
	public Runnable after(long delayNanos, Runnable task) {
		return plan(delayNanos, task, /* elsewhere= */ false);
	}

	/** Runs a task of another instance, which is not paused together with this one. */
	Runnable elsewhereAfter(Duration delay, Runnable task) {
		return plan(delay.toNanos(), task, /* elsewhere= */ true);
	}

	private Runnable plan(long delayNanos, Runnable task, boolean elsewhere) {
		long delay = Math.max(0, Math.min(delayNanos, FARTHEST));
		Planned planned = add(delay, task, elsewhere);
		try {
			planned.timer = this.timer.schedule(() -> runInTime(planned), delay, TimeUnit.NANOSECONDS);
		}
		catch (RejectedExecutionException ex) {
			// Nothing runs after the clock is closed.
			take(planned);
		}
		return () -> take(planned);
	}

	private synchronized Planned add(long delay, Runnable task, boolean elsewhere) {
		Planned planned = new Planned(nanos() + delay, this.number++, elsewhere, task);
		this.plan.add(planned);
		return planned;
	}

	private void runInTime(Planned planned) {
		this.timing.lock();
		try {
			run(planned);
		}
		finally {
			this.timing.unlock();
		}
	}

	private void run(Planned planned) {
		if (take(planned)) {
			try {
				planned.task.run();
			}
			catch (RuntimeException | Error ex) {
				logger.warn("A scheduled lock task failed", ex);
			}
		}
	}

	private synchronized boolean take(Planned planned) {
		boolean taken = this.plan.remove(planned);
		if (taken) {
			planned.cancelTimer();
		}
		return taken;
	}

	/** Advances the clock; every task that becomes due runs at its time. */
	void advance(Duration duration) {
		advance(nanos() + duration.toNanos(), (planned) -> true, () -> false);
		// Runs what those tasks have scheduled for the current time, such as events for
		// listeners.
		advance(nanos(), (planned) -> true, () -> false);
	}

	/** Advances the clock as for a paused process: tasks that become due run late. */
	void stall(Duration duration) {
		advance(nanos() + duration.toNanos(), (planned) -> planned.elsewhere, () -> false);
		advance(Duration.ZERO);
	}

	private void advance(long end, Predicate<Planned> which, BooleanSupplier enough) {
		this.advancing.lock();
		try {
			while (!enough.getAsBoolean()) {
				Planned next = advanceToNext(end, which);
				if (next == null) {
					return;
				}
				run(next);
			}
		}
		finally {
			this.advancing.unlock();
		}
	}

	private @Nullable Planned advanceToNext(long end, Predicate<Planned> which) {
		boolean free = false;
		try {
			free = this.timing.tryLock(TIMEOUT_SECONDS, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		try {
			Planned next = nextUntil(end, which);
			putForward((next != null) ? next.at : end);
			return next;
		}
		finally {
			if (free) {
				this.timing.unlock();
			}
		}
	}

	private synchronized @Nullable Planned nextUntil(long end, Predicate<Planned> which) {
		return this.plan.stream().filter(which).findFirst().filter((planned) -> planned.at - end <= 0).orElse(null);
	}

	private synchronized void putForward(long to) {
		this.ahead.addAndGet(Math.max(0, to - nanos()));
	}

	/** Sets whether a wait times out immediately, with the clock advanced by its time. */
	void skipWaits(boolean skip) {
		this.skipping = skip;
	}

	@Override
	public boolean await(CompletableFuture<?> result, long nanos) throws InterruptedException {
		if (this.skipping) {
			advance(nanos() + Math.min(nanos, FARTHEST), (planned) -> true, result::isDone);
			return result.isDone();
		}
		CompletableFuture<@Nullable Void> over = new CompletableFuture<>();
		Runnable cancellation = after(nanos, () -> over.complete(null));
		try {
			Futures.await(CompletableFuture.anyOf(result, over), Long.MAX_VALUE);
		}
		finally {
			cancellation.run();
		}
		return result.isDone();
	}

	@Override
	public void close() {
		this.timer.shutdownNow();
	}

	private static final class Planned {

		private final long at;

		private final long number;

		private final boolean elsewhere;

		private final Runnable task;

		private volatile @Nullable Future<?> timer;

		private Planned(long at, long number, boolean elsewhere, Runnable task) {
			this.at = at;
			this.number = number;
			this.elsewhere = elsewhere;
			this.task = task;
		}

		private void cancelTimer() {
			Future<?> current = this.timer;
			if (current != null) {
				current.cancel(/* mayInterruptIfRunning= */ false);
			}
		}

	}

}
