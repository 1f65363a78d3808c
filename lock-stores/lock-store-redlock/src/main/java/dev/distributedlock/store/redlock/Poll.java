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
package dev.distributedlock.store.redlock;

import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import dev.distributedlock.internal.concurrent.Timeline;
import org.jspecify.annotations.Nullable;

/**
 * Sends the same request to several stores and waits until their responses are decisive
 * or the timeout elapses.
 *
 * @param <T> the type of the responses
 */
final class Poll<T> {

	/*-
	 * Responses arrive on any thread. The state is guarded by the monitor of this object,
	 * which is released before the outcome is completed, so that dependent actions run
	 * outside it. Responses that arrive after the decision have no effect here.
	 */

	private final Predicate<Responses<T>> decided;

	private final CompletableFuture<Responses<T>> outcome = new CompletableFuture<>();

	private final @Nullable Object[] values;

	private final @Nullable Throwable[] failures;

	private int open;

	private Poll(int stores, Predicate<Responses<T>> decided) {
		this.decided = decided;
		this.values = new @Nullable Object[stores];
		this.failures = new @Nullable Throwable[stores];
		this.open = stores;
	}

	/**
	 * Asks all stores at the same time.
	 * @param stores the number of stores
	 * @param question asks one of them; may throw
	 * @param decided tests whether the responses so far are decisive
	 * @param time the clock
	 * @param timeout how long to wait for responses
	 * @return the decisive responses, or those that arrived in time; never fails
	 */
	static <T> CompletableFuture<Responses<T>> ask(int stores, IntFunction<CompletionStage<T>> question,
			Predicate<Responses<T>> decided, Timeline time, Duration timeout) {
		Poll<T> poll = new Poll<>(stores, decided);
		Runnable timer = time.after(timeout.toNanos(), poll::close);
		for (int i = 0; i < stores; i++) {
			int store = i;
			CompletionStage<T> response;
			try {
				response = question.apply(store);
			}
			catch (RuntimeException | Error ex) {
				response = CompletableFuture.failedStage(ex);
			}
			response.whenComplete((value, failure) -> poll.onResponse(store, value, failure));
		}
		CompletionStage<Responses<T>> end = poll.outcome;
		end.whenComplete((responses, failure) -> timer.run());
		return poll.outcome;
	}

	private void onResponse(int store, @Nullable T value, @Nullable Throwable failure) {
		Responses<T> responses;
		synchronized (this) {
			this.values[store] = value;
			this.failures[store] = (value != null || failure != null) ? failure
					: new IllegalStateException("It returned no result");
			this.open--;
			responses = responses();
		}
		if (responses.open == 0 || this.decided.test(responses)) {
			this.outcome.complete(responses);
		}
	}

	private void close() {
		Responses<T> responses;
		synchronized (this) {
			for (int i = 0; i < this.values.length; i++) {
				if (this.values[i] == null && this.failures[i] == null) {
					this.failures[i] = new TimeoutException("It did not respond in time");
				}
			}
			responses = responses();
		}
		this.outcome.complete(responses);
	}

	@SuppressWarnings("unchecked")
	private Responses<T> responses() {
		return new Responses<>((List<@Nullable T>) Arrays.asList(this.values.clone()),
				Arrays.asList(this.failures.clone()), this.open);
	}

	/**
	 * The responses received so far.
	 *
	 * @param <T> their type
	 * @param values the response of each store, {@code null} if there is none
	 * @param failures the failure of each store, {@code null} if there is none
	 * @param open how many have not responded yet
	 */
	record Responses<T>(List<@Nullable T> values, List<@Nullable Throwable> failures, int open) {

		/** Returns how many stores gave a response that matches a condition. */
		int count(Predicate<? super T> condition) {
			return (int) where(condition).count();
		}

		/** Returns the indexes of the stores whose response matches a condition. */
		IntStream where(Predicate<? super T> condition) {
			return IntStream.range(0, this.values.size()).filter((i) -> {
				T value = this.values.get(i);
				return value != null && condition.test(value);
			});
		}

		/** Returns the indexes of the stores that have not responded yet. */
		IntStream missing() {
			return IntStream.range(0, this.values.size())
				.filter((i) -> this.values.get(i) == null && this.failures.get(i) == null);
		}

		T value(int store) {
			return Objects.requireNonNull(this.values.get(store));
		}

		/**
		 * Returns a failure of a store, if there was one. A timeout is the least
		 * informative, so it is only returned if no store gave a reason.
		 */
		@Nullable Throwable failure() {
			return this.failures.stream()
				.filter(Objects::nonNull)
				.min(Comparator.comparing(TimeoutException.class::isInstance))
				.orElse(null);
		}

	}

}
