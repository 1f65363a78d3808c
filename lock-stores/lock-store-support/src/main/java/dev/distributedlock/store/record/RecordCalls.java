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
package dev.distributedlock.store.record;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.concurrent.Futures;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.CommandDeadline;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.record.RecordSnapshot.Now;
import dev.distributedlock.store.record.RecordStore.Outcome;
import dev.distributedlock.store.record.RecordStore.Stored;
import dev.distributedlock.store.record.RecordStore.Swap;
import dev.distributedlock.store.record.WaitingRoom.Change;
import dev.distributedlock.store.record.WaitingRoom.View;
import dev.distributedlock.store.record.WaitingRoom.Visit;

/**
 * Calls a store with a timeout, and delivers its responses on the thread of a timeline.
 * Everything that an instance knows about records is confined to that thread.
 */
final class RecordCalls implements Executor {

	private final RecordStore store;

	private final Duration timeout;

	private final Timeline timeline;

	private final InstantSource wall;

	private final RandomGenerator random;

	private final ClockSkewDetector skewDetector;

	private final RenewalWindows windows;

	/**
	 * Creates an instance.
	 * @param store the store
	 * @param timeout how long to wait for a response
	 * @param timeline the clock and the thread
	 * @param wall the wall clock
	 * @param random the source of all random numbers
	 */
	RecordCalls(RecordStore store, Duration timeout, Timeline timeline, InstantSource wall, RandomGenerator random) {
		this.store = store;
		this.timeout = timeout;
		this.timeline = timeline;
		this.wall = wall;
		this.random = random;
		this.skewDetector = new ClockSkewDetector(random);
		this.windows = new RenewalWindows(TimeUnit.MICROSECONDS.convert(timeout));
	}

	RecordStore store() {
		return this.store;
	}

	Duration timeout() {
		return this.timeout;
	}

	Timeline timeline() {
		return this.timeline;
	}

	RandomGenerator random() {
		return this.random;
	}

	ClockSkewDetector skewDetector() {
		return this.skewDetector;
	}

	RenewalWindows windows() {
		return this.windows;
	}

	@Override
	public void execute(Runnable task) {
		this.timeline.after(0, task);
	}

	Now now() {
		return new Now(TimeUnit.NANOSECONDS.toMicros(this.timeline.nanos()),
				ChronoUnit.MICROS.between(Instant.EPOCH, this.wall.instant()));
	}

	<T> CompletionStage<T> send(Function<RecordStore, CompletionStage<T>> request) {
		CompletableFuture<T> response = new CompletableFuture<>();
		Runnable endOfLimit = this.timeline.after(this.timeout.toNanos(),
				() -> response.completeExceptionally(timedOut()));
		CommandDeadline deadline = new CommandDeadline() {

			@Override
			public boolean hasPassed() {
				return response.isDone();
			}

		};
		CompletionStage<?> ignored = CompletableFuture.completedStage(this.store)
			.thenCompose((open) -> deadline.applyTo(() -> request.apply(open)))
			.handleAsync((value, failure) -> {
				endOfLimit.run();
				return (failure != null) ? response.completeExceptionally(failure) : response.complete(value);
			}, this);
		return response;
	}

	LockStoreException timedOut() {
		return LockStoreException.retryable("The store did not answer within " + this.timeout.toMillis() + "ms",
				new TimeoutException());
	}

	/** Returns whether the same request would fail again. */
	static boolean isRefusal(Throwable failure) {
		return Futures.unwrap(failure) instanceof LockStoreException known && !known.isRetryable();
	}

	CompletionStage<Outcome> swap(Swap swap, Change change) {
		return send((open) -> change.equals(Change.NONE) ? open.swap(swap) : room().swap(swap, change));
	}

	CompletionStage<View> visit(Visit visit) {
		return send((open) -> room().visit(visit));
	}

	/** Watches all writes of a record. */
	Subscription watch(LockKey key, Consumer<Stored> changed) {
		return this.store.watch(key, (stored) -> execute(() -> changed.accept(stored)));
	}

	/** Watches the writes of a record that notify an instance. */
	Subscription watch(LockKey key, String address, Consumer<Stored> changed) {
		return room().watch(key, address, (stored) -> execute(() -> changed.accept(stored)));
	}

	private WaitingRoom room() {
		return this.store.waitingRoom().orElseThrow();
	}

}
