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
package dev.distributedlock.store;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.concurrent.DaemonThreads;

/**
 * Runs the calls of a blocking driver on a few dedicated threads, for a
 * {@link LockStore}, whose methods must not block. A call fails immediately with a
 * retryable exception if all threads are busy and the queue is full, so that commands do
 * not pile up when the store hangs. A call whose {@linkplain CommandDeadline deadline}
 * expires in the queue fails in the same way, and is not executed. Thread-safe.
 */
public final class BlockingCalls implements AutoCloseable {

	private static final long IDLE_SECONDS = 30;

	private final String name;

	private final Function<Exception, LockStoreException> failures;

	private final ThreadPoolExecutor threads;

	/**
	 * Creates an executor. It has threads only while there is work.
	 * @param name the name of its threads
	 * @param threads the maximum number of concurrent calls
	 * @param queue the maximum number of calls that wait for a thread
	 * @param failures converts driver exceptions to exceptions of this library
	 */
	public BlockingCalls(String name, int threads, int queue, Function<Exception, LockStoreException> failures) {
		this.name = name;
		this.failures = failures;
		this.threads = new ThreadPoolExecutor(threads, threads, IDLE_SECONDS, TimeUnit.SECONDS,
				new ArrayBlockingQueue<>(queue), new DaemonThreads(name + '-'));
		this.threads.allowCoreThreadTimeOut(true);
	}

	/**
	 * Calls the driver on one of the threads.
	 * @param call the call
	 * @param <T> the type of its result
	 * @return a stage that completes with the result, or with a
	 * {@link LockStoreException}
	 */
	public <T> CompletionStage<T> call(Callable<T> call) {
		CompletableFuture<T> response = new CompletableFuture<>();
		try {
			this.threads.execute(new Call<>(call, CommandDeadline.current(), response, this.failures));
		}
		catch (RejectedExecutionException ex) {
			response
				.completeExceptionally(LockStoreException.retryable(
						this.threads.isShutdown() ? "The store's threads '" + this.name + "' are stopped"
								: "All " + this.threads.getMaximumPoolSize() + " threads '" + this.name
										+ "' are busy, and " + this.threads.getQueue().size() + " calls are waiting",
						ex));
		}
		return response;
	}

	/**
	 * Stops the threads. Running calls are interrupted and waiting calls fail. Does not
	 * wait.
	 */
	@Override
	public void close() {
		this.threads.shutdownNow().forEach((waiting) -> ((Call<?>) waiting).cancel());
	}

	private static final class Call<T> implements Runnable {

		private final Callable<T> call;

		private final CommandDeadline deadline;

		private final CompletableFuture<T> response;

		private final Function<Exception, LockStoreException> failures;

		Call(Callable<T> call, CommandDeadline deadline, CompletableFuture<T> response,
				Function<Exception, LockStoreException> failures) {
			this.call = call;
			this.deadline = deadline;
			this.response = response;
			this.failures = failures;
		}

		@Override
		public void run() {
			try {
				if (this.deadline.hasPassed()) {
					throw CommandDeadline.exceeded();
				}
				this.response.complete(this.call.call());
			}
			catch (LockStoreException ex) {
				this.response.completeExceptionally(ex);
			}
			catch (Exception ex) {
				this.response.completeExceptionally(this.failures.apply(ex));
			}
			finally {
				// An Error is passed on to the thread, but callers must not be left
				// waiting.
				this.response
					.completeExceptionally(LockStoreException.retryable("The call to the store ended with an error"));
			}
		}

		private void cancel() {
			this.response.completeExceptionally(LockStoreException.retryable("The store was closed"));
		}

	}

}
