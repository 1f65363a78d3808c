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

import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.Ticker;
import dev.distributedlock.internal.Internal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link Timeline} for production: the JVM's clock and one daemon thread, which
 * exists while there are tasks. Failures of a task are logged and do not affect other
 * tasks. Thread-safe.
 */
@Internal
public final class TimerThread implements Timeline, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(TimerThread.class);

	private static final long IDLE_MILLIS = TimeUnit.SECONDS.toMillis(5);

	private static final long RETIRED_MILLIS = 50;

	/** At least 2 KB even when compiled, which is more than the executor uses. */
	private static final int STACK_FRAMES = 256;

	private final Ticker clock;

	private final ScheduledThreadPoolExecutor timer;

	/**
	 * Creates a timer on the clock of the JVM.
	 * @param name the name of its thread
	 */
	public TimerThread(String name) {
		this(name, Ticker.system());
	}

	/**
	 * Creates a timer with another clock, which does not influence when tasks run.
	 * @param name the name of its thread
	 * @param clock the clock that {@link #nanos()} reads
	 */
	public TimerThread(String name, Ticker clock) {
		this.clock = clock;
		this.timer = new ScheduledThreadPoolExecutor(1, new DaemonThreads(name));
		this.timer.setKeepAliveTime(IDLE_MILLIS, TimeUnit.MILLISECONDS);
		this.timer.allowCoreThreadTimeOut(true);
		this.timer.setRemoveOnCancelPolicy(true);
		this.timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
	}

	@Override
	public long nanos() {
		return this.clock.nanos();
	}

	/**
	 * {@inheritDoc} After {@link #close()} the task is ignored.
	 */
	@Override
	public Runnable after(long delayNanos, Runnable task) {
		requireStack(STACK_FRAMES);
		try {
			return cancellation(this.timer.schedule(() -> run(task), delayNanos, TimeUnit.NANOSECONDS));
		}
		catch (RejectedExecutionException ex) {
			return NO_TASK;
		}
	}

	/**
	 * {@inheritDoc} After {@link #close()} the task is ignored.
	 */
	@Override
	public Runnable every(long pauseNanos, Runnable task) {
		requireStack(STACK_FRAMES);
		// Undoes retire(): with such a task, the thread would only wake up more often.
		this.timer.setKeepAliveTime(IDLE_MILLIS, TimeUnit.MILLISECONDS);
		try {
			return cancellation(
					this.timer.scheduleWithFixedDelay(() -> run(task), pauseNanos, pauseNanos, TimeUnit.NANOSECONDS));
		}
		catch (RejectedExecutionException ex) {
			return NO_TASK;
		}
	}

	private static Runnable cancellation(Future<?> scheduled) {
		return () -> {
			requireStack(STACK_FRAMES);
			scheduled.cancel(/* mayInterruptIfRunning= */ false);
		};
	}

	/**
	 * Makes a caller whose stack is nearly full overflow here. Inside the executor, the
	 * error would corrupt the task queue, and no lock would be renewed afterwards.
	 */
	private static void requireStack(int frames) {
		if (frames > 0) {
			requireStack(frames - 1);
		}
	}

	private static void run(Runnable task) {
		try {
			task.run();
		}
		// Kotlin code and Netty also throw undeclared checked exceptions.
		catch (Throwable ex) {
			try {
				logger.warn("A timer task failed", ex);
			}
			catch (Throwable unlogged) {
				// A periodic task must be repeated even if there is no memory for this.
			}
		}
	}

	/**
	 * Ends the thread as soon as there are no tasks. Tasks that are added later still
	 * run, and a periodic one keeps the thread alive again.
	 */
	public void retire() {
		this.timer.setKeepAliveTime(RETIRED_MILLIS, TimeUnit.MILLISECONDS);
	}

	/** Stops the thread. No further task is started. */
	@Override
	public void close() {
		this.timer.shutdown();
	}

}
