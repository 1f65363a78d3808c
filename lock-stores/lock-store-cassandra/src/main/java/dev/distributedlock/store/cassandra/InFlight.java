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
package dev.distributedlock.store.cassandra;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Limits the number of requests in flight, and preserves their order. The driver rejects
 * requests that exceed the capacity of its connections, which the application needs, too.
 */
final class InFlight {

	private final int limit;

	private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

	private final AtomicInteger running = new AtomicInteger();

	private final AtomicInteger calls = new AtomicInteger();

	InFlight(int limit) {
		this.limit = limit;
	}

	/** Sends a request in turn; an exception while sending fails the stage. */
	<T> CompletionStage<T> send(Supplier<CompletionStage<T>> request) {
		CompletableFuture<T> response = new CompletableFuture<>();
		this.waiting.add(() -> start(request, response));
		drain();
		return response;
	}

	private <T> void start(Supplier<CompletionStage<T>> request, CompletableFuture<T> response) {
		try {
			request.get().whenComplete((result, failure) -> {
				this.running.decrementAndGet();
				try {
					// Waiting requests are sent before the response is processed.
					drain();
				}
				finally {
					if (failure != null) {
						response.completeExceptionally(failure);
					}
					else {
						response.complete(result);
					}
				}
			});
		}
		catch (RuntimeException | Error ex) {
			this.running.decrementAndGet();
			response.completeExceptionally(ex);
		}
	}

	/**
	 * Starts waiting requests up to the limit. Only one thread at a time does this, so
	 * that requests that fail immediately are not nested.
	 */
	private void drain() {
		if (this.calls.getAndIncrement() != 0) {
			return;
		}
		int seen = 1;
		boolean through = false;
		try {
			while (seen != 0) {
				while (!this.waiting.isEmpty() && this.running.get() < this.limit) {
					this.running.incrementAndGet();
					this.waiting.remove().run();
				}
				seen = this.calls.addAndGet(-seen);
			}
			through = true;
		}
		finally {
			if (!through) {
				// Lets the next call resume draining after an Error. Otherwise, no call
				// ever would.
				this.calls.set(0);
			}
		}
	}

}
