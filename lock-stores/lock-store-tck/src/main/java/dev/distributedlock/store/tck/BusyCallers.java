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
package dev.distributedlock.store.tck;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;

/**
 * Callers that keep a lock busy: each asks for it again as soon as it has released it.
 * Their calls are the clock of {@link ProgressContract}, because they slow down together
 * with the machine.
 */
final class BusyCallers {

	private static final int CALLERS = 8;

	private final LockRegistry registry;

	private final LockRequest request;

	private final Duration hold;

	private final LongAdder sections = new LongAdder();

	private final CompletableFuture<?>[] callers = new CompletableFuture<?>[CALLERS];

	private final List<Runnable> watchers = new CopyOnWriteArrayList<>();

	private volatile boolean stopped;

	/**
	 * Creates callers that have not started.
	 * @param registry their instance
	 * @param request their lock
	 * @param period the shortest time from one section to the next, on average
	 */
	BusyCallers(LockRegistry registry, LockRequest request, Duration period) {
		this.registry = registry;
		this.request = request;
		this.hold = period.multipliedBy(holders());
	}

	private int holders() {
		return Math.min(this.request.maxHolders(), CALLERS);
	}

	/** Starts the callers one after the other, so that their sections overlap. */
	void start() {
		for (int i = 0; i < CALLERS; i++) {
			CompletableFuture<Boolean> ended = new CompletableFuture<>();
			this.callers[i] = ended;
			after(this.hold.multipliedBy(i).dividedBy(CALLERS)).execute(() -> call(ended));
		}
	}

	private void call(CompletableFuture<Boolean> ended) {
		if (this.stopped) {
			ended.complete(true);
			return;
		}
		this.registry.acquireAsync(this.request)
			.thenApplyAsync(Function.identity(), after(this.hold))
			.thenCompose(LockLease::closeAsync)
			.whenComplete((closed, failure) -> {
				if (failure != null) {
					ended.completeExceptionally(failure);
					return;
				}
				this.sections.increment();
				this.watchers.forEach(Runnable::run);
				call(ended);
			});
	}

	static Executor after(Duration delay) {
		return CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, Runnable::run);
	}

	/** Returns whether the lock is in full use. */
	boolean haveStarted() {
		return this.sections.sum() >= holders();
	}

	LockKey key() {
		return this.request.key();
	}

	/**
	 * Watches another caller.
	 * @param caller what to call it in a failure
	 * @param served completes when it was served
	 * @param allowed how many calls these callers may complete until then
	 * @return a stage that completes like {@code served}, or fails if it starves
	 */
	CompletableFuture<?> expect(String caller, CompletableFuture<?> served, int allowed) {
		long before = this.sections.sum();
		CompletableFuture<?> watched = served.copy();
		this.watchers.add(() -> {
			if (this.sections.sum() - before > allowed) {
				watched.completeExceptionally(
						new IllegalStateException("Starved while " + allowed + " other calls were served: " + caller));
			}
		});
		return watched;
	}

	/** Lets each caller finish its call. */
	void stop() {
		this.stopped = true;
	}

	/** Returns a stage that completes after {@link #stop()}, and fails if a call has. */
	CompletionStage<Void> ended() {
		return CompletableFuture.allOf(this.callers);
	}

}
