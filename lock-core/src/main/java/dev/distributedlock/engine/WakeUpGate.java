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
package dev.distributedlock.engine;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.StoreSleep;

/**
 * Holds callers back while a {@linkplain StoreSleep sleeping store} wakes up.
 * Thread-safe.
 */
final class WakeUpGate {

	/*-
	 * A call begins when the store is awake. A longer timeout for its first command would not
	 * be enough: the wake-up would use up its lease and the wait times of the callers behind it,
	 * and admission control would reject a burst of requests.
	 *
	 * Callers also proceed if the store has failed to wake up. Their commands then report why.
	 */

	private final StoreSleep store;

	private final Timeline time;

	/** The current or the last wake-up. */
	@GuardedBy("this")
	private CompletableFuture<Boolean> wakeUp = CompletableFuture.completedFuture(true);

	@GuardedBy("this")
	private boolean shutDown;

	/** The non-blocking calls that are held back. */
	private final Queue<Runnable> calls = new ConcurrentLinkedQueue<>();

	/** Their number, including the one that is beginning. */
	private final AtomicInteger heldBack = new AtomicInteger();

	private volatile Clock clock = new Clock(/* stopped= */ false, 0);

	WakeUpGate(StoreSleep store, Timeline time) {
		this.store = store;
		this.time = time;
	}

	/** Wakes the store, and returns whether a call can begin immediately. */
	boolean tryPass() {
		return this.store.wake().isDone() && this.heldBack.get() == 0;
	}

	/**
	 * Wakes the store and waits for it. An interrupt ends the wait; the flag is restored.
	 * @return the time waited, in nanoseconds
	 */
	long pass() {
		if (this.store.wake().isDone()) {
			return 0;
		}
		long start = this.time.nanos();
		try {
			this.time.await(joinWakeUp(), StoreGateway.SILENCE);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		return this.time.nanos() - start;
	}

	/**
	 * Begins a non-blocking call when the store is awake, in order of arrival.
	 * @param call receives the time waited, in nanoseconds; must not throw
	 */
	void passLater(LongConsumer call, Executor executor) {
		long start = this.time.nanos();
		this.calls.add(() -> call.accept(this.time.nanos() - start));
		if (this.heldBack.getAndIncrement() == 0) {
			CompletionStage<?> awake = joinWakeUp();
			awake.thenRun(() -> beginCalls(executor));
		}
	}

	private void beginCalls(Executor executor) {
		try {
			executor.execute(this::beginCalls);
		}
		// No thread could be started, and all later calls would queue behind these.
		catch (RuntimeException | Error ex) {
			beginCalls();
		}
	}

	private void beginCalls() {
		do {
			this.calls.remove().run();
		}
		while (this.heldBack.decrementAndGet() > 0);
	}

	private synchronized CompletableFuture<?> joinWakeUp() {
		if (!this.clock.stopped && !this.shutDown) {
			this.clock = new Clock(/* stopped= */ true, nanos());
			this.wakeUp = new CompletableFuture<>();
			CompletionStage<?> awake = this.store.wake();
			awake.thenRun(this::open);
		}
		return this.wakeUp;
	}

	private void open() {
		CompletableFuture<Boolean> ended;
		synchronized (this) {
			this.clock = new Clock(/* stopped= */ false, nanos() - this.time.nanos());
			ended = this.wakeUp;
		}
		ended.complete(true);
	}

	/** Reads the clock for wait times, which stops while callers are held back. */
	long nanos() {
		Clock current = this.clock;
		return current.stopped ? current.offset : current.offset + this.time.nanos();
	}

	/** Lets all callers pass from now on, so that the closed registry rejects them. */
	void shutDown() {
		synchronized (this) {
			this.shutDown = true;
		}
		open();
	}

	private record Clock(boolean stopped, long offset) {

	}

}
