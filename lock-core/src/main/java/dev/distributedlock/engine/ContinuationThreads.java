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
package dev.distributedlock.engine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.internal.concurrent.DaemonThreads;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.concurrent.TimerThread;
import org.jspecify.annotations.Nullable;

/**
 * Runs the continuations of non-blocking calls, which may themselves block. A limited
 * number of tasks run concurrently, and the rest are queued. Thread-safe.
 */
/*-
 * A fixed limit could deadlock, because all running tasks may wait for queued ones: for
 * the result of a nested call, or for a lock whose new holder is in the queue. So
 * whenever the queue has made no progress for STALL, one more thread is started, which
 * ends when the queue is empty. It takes the newest tasks first. The tasks that running
 * tasks wait for are usually among them, while the oldest ones would probably block in
 * the same way.
 */
final class ContinuationThreads implements Executor {

	/** The number of platform threads that are started without a delay. */
	static final int LIMIT = 128;

	private static final long STALL = TimeUnit.MILLISECONDS.toNanos(50);

	/** The executor whose limit the current thread counts toward. */
	private static final ThreadLocal<@Nullable ContinuationThreads> CURRENT = new ThreadLocal<>();

	private final Executor threads;

	private final int limit;

	private final Timeline time;

	// The remaining fields are guarded by the monitor.
	private final Deque<Runnable> queue = new ArrayDeque<>();

	/** The number of threads that count toward the limit. */
	private int running;

	private boolean moved;

	private boolean watched;

	ContinuationThreads(Executor threads, int limit, Timeline time) {
		this.threads = threads;
		this.limit = limit;
		this.time = time;
	}

	/**
	 * Returns an executor that starts each task immediately, on its own thread. It keeps
	 * threads only while there is work.
	 * @param name the thread name prefix, to which a number is appended
	 * @return the executor
	 */
	static Executor unlimited(String name) {
		return new ThreadPoolExecutor(0, Integer.MAX_VALUE, 5, TimeUnit.SECONDS, new SynchronousQueue<>(),
				DaemonThreads.forBlockingCode(name));
	}

	/**
	 * Limits the use of an executor, unless its threads are virtual.
	 * @param threads the result of {@link #unlimited(String)}
	 * @return an executor with its own limit and queue
	 */
	static Executor limited(Executor threads) {
		// The registry's timer may be closed, or may follow a test clock.
		return DaemonThreads.areVirtualForBlockingCode() ? threads
				: new ContinuationThreads(threads, LIMIT, new TimerThread("distributed-lock-queue"));
	}

	@Override
	public void execute(Runnable task) {
		synchronized (this) {
			if (this.running >= this.limit) {
				watch();
				this.queue.addLast(task);
				return;
			}
			this.running++;
		}
		try {
			this.threads.execute(() -> work(task));
		}
		catch (RuntimeException | Error ex) {
			leave();
			throw ex;
		}
	}

	/**
	 * Lets the current thread wait for a lock without counting toward the limit, because
	 * the next holder of that lock may be in the queue.
	 * @return the action to run when the wait has ended, {@code null} on other threads
	 */
	static @Nullable Runnable stepAside() {
		ContinuationThreads executor = CURRENT.get();
		if (executor == null) {
			return null;
		}
		executor.replace();
		return executor::enter;
	}

	private void replace() {
		synchronized (this) {
			if (this.queue.isEmpty()) {
				leave();
				return;
			}
		}
		try {
			this.threads.execute(() -> work(null));
		}
		// The queue is monitored, so a thread is started for it later.
		catch (RuntimeException | OutOfMemoryError ex) {
			leave();
		}
	}

	private void work(@Nullable Runnable first) {
		CURRENT.set(this);
		try {
			for (Runnable task = (first != null) ? first
					: takeOldestOrLeave(); task != null; task = takeOldestOrLeave()) {
				run(task);
			}
		}
		catch (RuntimeException | Error ex) {
			leave();
			throw ex;
		}
		finally {
			CURRENT.remove();
		}
	}

	private void help() {
		for (Runnable task = takeNewest(); task != null; task = takeNewest()) {
			run(task);
		}
	}

	private static void run(Runnable task) {
		task.run();
		// An interrupt that one task leaves behind must not end the wait of the next.
		Thread.interrupted();
	}

	private synchronized @Nullable Runnable takeOldestOrLeave() {
		this.moved = true;
		Runnable task = (this.running <= this.limit) ? this.queue.pollFirst() : null;
		if (task == null) {
			leave();
		}
		return task;
	}

	private synchronized @Nullable Runnable takeNewest() {
		this.moved = true;
		return this.queue.pollLast();
	}

	private synchronized void enter() {
		this.running++;
	}

	private synchronized void leave() {
		this.running--;
	}

	private synchronized void watch() {
		if (!this.watched) {
			this.time.after(STALL, this::check);
			this.watched = true;
			this.moved = false;
		}
	}

	private void check() {
		boolean stalled;
		synchronized (this) {
			this.watched = false;
			if (this.queue.isEmpty()) {
				return;
			}
			stalled = !this.moved;
			watch();
		}
		if (stalled) {
			this.threads.execute(this::help);
		}
	}

}
