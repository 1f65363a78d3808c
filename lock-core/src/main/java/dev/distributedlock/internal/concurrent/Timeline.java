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

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;

import dev.distributedlock.Ticker;
import dev.distributedlock.internal.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A clock that also decides when timers fire and how long a wait lasts. A registry that
 * is built with a timeline has no other source of time. A test can therefore let hours
 * pass instantly, including all renewals, attempts and timeouts that occur meanwhile.
 */
@Internal
public interface Timeline extends Ticker {

	/** A cancel action that does nothing. */
	Runnable NO_TASK = () -> {
	};

	/**
	 * Runs a task once.
	 * @param delayNanos the delay by this clock, in nanoseconds; zero or less to run it
	 * immediately
	 * @param task the task, which must not block; its exceptions do not affect other
	 * tasks
	 * @return an action that cancels the task if it has not started
	 */
	Runnable after(long delayNanos, Runnable task);

	/**
	 * Runs a task periodically, even if it fails.
	 * @param pauseNanos the time before the first run, and between the end of a run and
	 * the next one, in nanoseconds
	 * @param task the task, which must not block
	 * @return an action that cancels further runs
	 */
	default Runnable every(long pauseNanos, Runnable task) {
		AtomicReference<@Nullable Runnable> next = new AtomicReference<>(NO_TASK);
		repeat(pauseNanos, task, next);
		return () -> Objects.requireNonNullElse(next.getAndSet(null), NO_TASK).run();
	}

	/**
	 * Schedules the next run of a periodic task.
	 * @param next the cancel action for that run, {@code null} once the repetition has
	 * ended
	 */
	private void repeat(long pauseNanos, Runnable task, AtomicReference<@Nullable Runnable> next) {
		Runnable cancellation = after(pauseNanos, () -> {
			try {
				task.run();
			}
			finally {
				if (next.get() != null) {
					repeat(pauseNanos, task, next);
				}
			}
		});
		if (next.getAndUpdate((current) -> (current != null) ? cancellation : null) == null) {
			cancellation.run();
		}
	}

	/**
	 * Does the same as {@link CompletableFuture#completeOnTimeout}, by this clock.
	 * @param <T> the type of the result
	 * @param result the future to complete, unless it completes in time
	 * @param value its value after the timeout
	 * @param nanos the timeout, in nanoseconds
	 * @return the same future
	 */
	default <T> CompletableFuture<T> completeOnTimeout(CompletableFuture<T> result, T value, long nanos) {
		if (!result.isDone()) {
			Runnable cancel = after(nanos, () -> result.complete(value));
			CompletableFuture<T> ignored = result.whenComplete((done, failure) -> cancel.run());
		}
		return result;
	}

	/**
	 * Waits for a result.
	 * @param result what to wait for
	 * @param nanos the maximum time by this clock, in nanoseconds
	 * @return {@code false} if the time passed without a result
	 * @throws InterruptedException if the thread is or was interrupted
	 */
	default boolean await(CompletableFuture<?> result, long nanos) throws InterruptedException {
		return Futures.await(result, nanos);
	}

	/**
	 * Waits for a response of the store. That takes real time, unless the store is
	 * simulated on this timeline as well.
	 * @param response what to wait for
	 * @param nanos the maximum time, in nanoseconds
	 * @return {@code false} if the time passed without a response
	 * @throws InterruptedException if the thread is or was interrupted
	 */
	default boolean awaitResponse(CompletableFuture<?> response, long nanos) throws InterruptedException {
		return Futures.await(response, nanos);
	}

	/**
	 * Returns a random part of a delay. A simulation derives it from its seed.
	 * @param nanos the positive limit, in nanoseconds
	 * @return a time from zero (inclusive) to that limit (exclusive)
	 */
	default long jitter(long nanos) {
		return ThreadLocalRandom.current().nextLong(nanos);
	}

}
