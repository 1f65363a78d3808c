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
package dev.distributedlock.interceptor.call;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import dev.distributedlock.LockLease;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.core.ReactiveAdapter;

/**
 * The work of a locked method for one subscription, as a publisher.
 */
interface PublishedWork {

	/**
	 * Calls the method under the leases.
	 * @param call the call
	 * @param leases the leases of the work, for other threads that it continues on;
	 * innermost first
	 * @return the work, which starts on subscription
	 * @throws Throwable any exception thrown by the method
	 */
	Publisher<Object> start(DetachedCall call, List<LockLease> leases) throws Throwable;

	/**
	 * Returns a publisher that completes when no part of the failed work is running any
	 * more, if this can be determined. The caller gets the failure afterwards.
	 */
	Mono<Void> end();

	/** Called by the thread that cancels the work, perhaps before the work begins. */
	default void cancelled() {
	}

	/** Does the same for canceled work. No caller waits for the result. */
	default Mono<Void> endOfCancelled() {
		return end();
	}

	/**
	 * The work of a method that returns a reactive type. After a cancellation, only the
	 * thread that started it can be observed. It may still be in a blocking call.
	 */
	final class Adapted implements PublishedWork {

		private final ReactiveAdapter adapter;

		private final CompletableFuture<Void> begun = new CompletableFuture<>();

		private volatile @Nullable Thread thread;

		private volatile @Nullable Thread canceller;

		/**
		 * Creates the work of one subscription.
		 * @param adapter the adapter of the type
		 */
		Adapted(ReactiveAdapter adapter) {
			this.adapter = adapter;
		}

		@Override
		public Publisher<Object> start(DetachedCall call, List<LockLease> leases) {
			return (subscriber) -> {
				this.thread = Thread.currentThread();
				try {
					call.under(leases, () -> {
						proceed(call).subscribe(subscriber);
						return null;
					});
				}
				finally {
					this.begun.complete(null);
				}
			};
		}

		@SuppressWarnings("unchecked")
		private Publisher<Object> proceed(DetachedCall call) {
			try {
				Object returned = call.proceed();
				return (returned != null) ? (Publisher<Object>) (Publisher<?>) this.adapter.toPublisher(returned)
						: Flux.empty();
			}
			// An exception thrown by the method is treated as a failure of its publisher.
			catch (Throwable ex) {
				return Flux.error(ex);
			}
		}

		// The failure may be a lost lock, which ends the wait for blocking work.
		@Override
		public Mono<Void> end() {
			return Mono.empty();
		}

		@Override
		public void cancelled() {
			this.canceller = Thread.currentThread();
		}

		@Override
		public Mono<Void> endOfCancelled() {
			Thread thread = this.thread;
			// A thread that ends its own work does not wait for itself.
			Thread ending = Objects.requireNonNullElse(this.canceller, Thread.currentThread());
			return (thread != null && thread != ending) ? Mono.fromFuture(this.begun) : Mono.empty();
		}

	}

}
