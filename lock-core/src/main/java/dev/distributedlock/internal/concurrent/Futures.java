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

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.jspecify.annotations.Nullable;

/**
 * Waits for futures and unwraps their failures.
 */
public final class Futures {

	private Futures() {
	}

	/**
	 * Returns the failure that a future has wrapped.
	 * @param failure a failure, possibly within {@link CompletionException} or
	 * {@link ExecutionException} wrappers
	 * @return the first exception in the chain of causes that is not such a wrapper, or
	 * the last wrapper if that has no cause
	 */
	public static Throwable unwrap(Throwable failure) {
		Throwable cause = failure;
		while ((cause instanceof CompletionException || cause instanceof ExecutionException)
				&& cause.getCause() != null) {
			cause = cause.getCause();
		}
		return cause;
	}

	/**
	 * Removes only the wrapper that a dependent stage adds. Unlike {@link #unwrap}, this
	 * preserves an {@link ExecutionException} that application code has thrown.
	 * @param failure the failure of a stage
	 * @return the cause of a {@link CompletionException} that has one, otherwise the
	 * failure itself
	 */
	public static Throwable unwrapCompletion(Throwable failure) {
		return (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause() : failure;
	}

	/**
	 * Waits for a future on a thread that may hold locks. On a thread of a
	 * {@link ForkJoinPool}, {@link CompletableFuture#get(long, TimeUnit)} may run other
	 * tasks meanwhile. Those tasks would be treated as holders of the waiting task's
	 * locks, or would wait for that task. This method never runs other tasks.
	 * @param result what to wait for
	 * @param nanos the maximum time in nanoseconds
	 * @return {@code false} if the time passed without a result
	 * @throws InterruptedException if the thread is or was interrupted
	 */
	public static boolean await(CompletableFuture<?> result, long nanos) throws InterruptedException {
		if (Thread.currentThread() instanceof ForkJoinWorkerThread && !result.isDone()) {
			PoolThreadWait wait = new PoolThreadWait(result, nanos);
			try {
				ForkJoinPool.managedBlock(wait);
			}
			catch (RejectedExecutionException | InterruptedException | OutOfMemoryError ex) {
				// The pool cannot compensate for this thread, because it is stopping or
				// has reached its own or the system's thread limit.
				wait.block();
			}
			if (!result.isDone() && Thread.interrupted()) {
				throw new InterruptedException();
			}
			return result.isDone();
		}
		try {
			result.get(nanos, TimeUnit.NANOSECONDS);
			return true;
		}
		catch (ExecutionException | CancellationException ex) {
			// The caller gets the failure from the result.
			return true;
		}
		catch (TimeoutException ex) {
			return false;
		}
	}

	/**
	 * Waits for a future as {@link #await} does, but without a timeout. An interrupt does
	 * not end the wait and the interrupt flag is preserved.
	 * @param <T> the type of the result
	 * @param result what to wait for
	 * @return the result
	 */
	public static <T extends @Nullable Object> T join(CompletableFuture<T> result) {
		boolean interrupted = false;
		try {
			while (!result.isDone()) {
				try {
					await(result, Long.MAX_VALUE);
				}
				catch (InterruptedException ex) {
					interrupted = true;
				}
			}
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
		return result.join();
	}

	/** A wait during which the pool compensates for the blocked thread. */
	private static final class PoolThreadWait implements ForkJoinPool.ManagedBlocker {

		private final CountDownLatch done = new CountDownLatch(1);

		private final long nanos;

		private PoolThreadWait(CompletionStage<?> result, long nanos) {
			this.nanos = nanos;
			result.whenComplete((value, failure) -> this.done.countDown());
		}

		@Override
		public boolean block() {
			try {
				boolean ignored = this.done.await(this.nanos, TimeUnit.NANOSECONDS);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
			return true;
		}

		@Override
		public boolean isReleasable() {
			return this.done.getCount() == 0;
		}

	}

}
