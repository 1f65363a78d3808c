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
package dev.distributedlock.autoconfigure.store;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import dev.distributedlock.internal.concurrent.DaemonThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Work in a database on a thread of its own, so that its caller can stop waiting. An
 * interrupt alone would not end a read from a socket.
 */
final class DatabaseTask {

	private static final Logger logger = LoggerFactory.getLogger(DatabaseTask.class);

	private final CompletableFuture<Boolean> result = new CompletableFuture<>();

	private final @Nullable DatabaseTask previous;

	private final FutureTask<Boolean> task;

	private final Thread thread;

	/**
	 * Creates a task.
	 * @param previous a task that must end before the work begins
	 */
	DatabaseTask(Runnable work, @Nullable DatabaseTask previous) {
		this.previous = previous;
		this.task = new FutureTask<>(() -> run(work));
		this.thread = new DaemonThreads("distributed-lock-table-check").newThread(this.task);
	}

	private boolean run(Runnable work) {
		try {
			if (this.previous != null) {
				this.previous.thread.join();
			}
			work.run();
			return this.result.complete(true);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return this.result.completeExceptionally(ex);
		}
		catch (Throwable ex) {
			return this.result.completeExceptionally(ex);
		}
	}

	void start() {
		this.thread.start();
	}

	/** Runs the work on the current thread, and interrupts it after a limit. */
	void runHere(Duration limit) {
		cancelAfter(limit);
		this.task.run();
		if (this.task.isCancelled()) {
			Thread.interrupted();
		}
	}

	/**
	 * Waits for the end of the work.
	 * @return {@code false} if it has not ended yet
	 * @throws ExecutionException if it has failed
	 */
	boolean await(Duration limit) throws ExecutionException, InterruptedException {
		try {
			return this.result.get(limit.toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (TimeoutException ex) {
			return false;
		}
	}

	boolean isDone() {
		return this.result.isDone();
	}

	boolean hasFailed() {
		return this.result.isCompletedExceptionally();
	}

	/** Returns whether the work needs a lock that the current thread holds. */
	boolean isBlockedByCurrentThread() {
		if (this.previous != null && this.previous.isBlockedByCurrentThread()) {
			return true;
		}
		try {
			ThreadInfo state = ManagementFactory.getThreadMXBean().getThreadInfo(this.thread.getId());
			return state != null && state.getLockOwnerId() == Thread.currentThread().getId();
		}
		// A native image or a custom runtime image may lack this information.
		catch (LinkageError | UnsupportedOperationException ex) {
			logger.debug("Could not determine what the check of a table is waiting for", ex);
			return false;
		}
	}

	/** Lets the work continue for a limited time, and logs if it fails. */
	void detach(String feature, Duration limit) {
		cancelAfter(limit);
		Object ignored = this.result.exceptionally((ex) -> {
			if (ex instanceof StoreStartupException failure) {
				logger.warn("{} {}", failure.getMessage(), failure.action());
			}
			else if (!(ex instanceof TimeoutException)) {
				logger.warn("Tables for {} were neither created nor checked: {}", feature, ex.getMessage());
			}
			return false;
		});
	}

	private void cancelAfter(Duration limit) {
		Object ignored = this.result.copy().orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS).exceptionally((ex) -> {
			cancel();
			return false;
		});
	}

	/** Interrupts the work, which ends its wait for a pool. */
	void cancel() {
		if (this.result.completeExceptionally(new TimeoutException("It has not responded"))) {
			this.task.cancel(/* mayInterruptIfRunning= */ true);
		}
	}

}
