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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import dev.distributedlock.internal.Internal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs application code, such as listeners and log appenders, for threads that must not
 * wait for it. All tasks run in order on one thread. While too many tasks are queued
 * behind a slow one, further tasks are dropped. Thread-safe.
 */
@Internal
public final class EventQueue {

	/** The maximum number of waiting tasks. */
	public static final int CAPACITY = 10_000;

	private static final Logger logger = LoggerFactory.getLogger(EventQueue.class);

	private final Timeline thread;

	private final AtomicInteger waiting = new AtomicInteger();

	private final AtomicLong dropped = new AtomicLong();

	/**
	 * Creates an empty queue.
	 * @param thread runs the tasks; must not also run urgent work
	 */
	public EventQueue(Timeline thread) {
		this.thread = thread;
	}

	/**
	 * Adds a task.
	 * @param task the task, which may block; its exceptions do not affect other tasks
	 * @return {@code false} if it was dropped
	 */
	public boolean add(Runnable task) {
		if (this.waiting.incrementAndGet() > CAPACITY) {
			this.waiting.decrementAndGet();
			drop();
			return false;
		}
		this.thread.after(0, () -> {
			try {
				task.run();
			}
			finally {
				this.waiting.decrementAndGet();
			}
		});
		return true;
	}

	private void drop() {
		// Powers of two only: often enough to be noticed, too rarely to fill the log.
		long count = this.dropped.incrementAndGet();
		if (Long.bitCount(count) == 1) {
			// On a new thread, because logging may be what blocks the queue.
			new DaemonThreads("distributed-lock-dropped-events")
				.newThread(() -> logger.warn("{} lock event(s) were not delivered, as {} others are waiting for slow "
						+ "listeners. The locks are not affected", count, CAPACITY))
				.start();
		}
	}

	/**
	 * Waits until the tasks that were added so far have run.
	 * @param atMost the maximum time
	 * @return whether they have run
	 */
	public boolean await(Duration atMost) {
		if (this.waiting.get() == 0) {
			return true;
		}
		CompletableFuture<Boolean> through = new CompletableFuture<>();
		this.thread.after(0, () -> through.complete(true));
		try {
			return this.thread.await(through, atMost.toNanos());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return true;
		}
	}

}
