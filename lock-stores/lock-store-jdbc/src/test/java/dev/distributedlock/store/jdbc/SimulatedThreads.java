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
package dev.distributedlock.store.jdbc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

import dev.distributedlock.internal.concurrent.Timeline;

/**
 * Threads and timers in virtual time. Only one thread runs at a time, until it waits on
 * this timeline, so a seed determines the order of all steps. Timers run on the thread of
 * the test.
 */
final class SimulatedThreads implements Timeline, ThreadFactory {

	/** The failures that have ended a thread. */
	final List<Throwable> uncaught = new ArrayList<>();

	/** Returns how long the start of a thread takes in nanoseconds, or throws. */
	LongSupplier startTime = () -> 0;

	private final Queue<Event> events = new PriorityQueue<>(
			Comparator.comparingLong(Event::at).thenComparingLong(Event::order));

	private final Semaphore yielded = new Semaphore(0);

	private final RandomGenerator random;

	private long now;

	private int alive;

	SimulatedThreads(RandomGenerator random) {
		this.random = random;
	}

	int alive() {
		return this.alive;
	}

	@Override
	public long nanos() {
		return this.now;
	}

	@Override
	public Runnable after(long delayNanos, Runnable task) {
		Event event = new Event(this.now + Math.max(0, delayNanos), this.random.nextLong(), task);
		this.events.add(event);
		return () -> this.events.remove(event);
	}

	@Override
	public boolean await(CompletableFuture<?> result, long nanos) throws InterruptedException {
		if (Thread.currentThread() instanceof SimulatedThread thread) {
			thread.await(result, nanos, /* interruptible= */ true);
			if (!result.isDone() && Thread.interrupted()) {
				throw new InterruptedException();
			}
		}
		else {
			runUntil(result, nanos);
		}
		return result.isDone();
	}

	/** Blocks a simulated thread as a socket does, which ignores interrupts. */
	void block(CompletableFuture<?> end, long nanos) {
		if (Thread.currentThread() instanceof SimulatedThread thread) {
			thread.await(end, nanos, /* interruptible= */ false);
		}
	}

	void block(long nanos) {
		block(new CompletableFuture<>(), nanos);
	}

	void advance(Duration time) {
		runUntil(new CompletableFuture<>(), time.toNanos());
	}

	/**
	 * Runs the threads and timers until there is a result, for at most the given time.
	 */
	void runUntil(CompletableFuture<?> result, long nanos) {
		long end = this.now + nanos;
		while (!result.isDone() && !this.events.isEmpty() && this.events.element().at() <= end) {
			Event next = this.events.remove();
			this.now = next.at();
			next.task().run();
		}
		this.now = result.isDone() ? this.now : Math.max(this.now, end);
	}

	@Override
	public Thread newThread(Runnable task) {
		return new SimulatedThread(task);
	}

	private record Event(long at, long order, Runnable task) {
	}

	private final class SimulatedThread extends Thread {

		private final Semaphore turn = new Semaphore(0);

		private final Runnable task;

		private Runnable onInterrupt = NO_TASK;

		SimulatedThread(Runnable task) {
			super("simulated");
			this.task = task;
			setDaemon(true);
		}

		@Override
		public synchronized void start() {
			long delay = SimulatedThreads.this.startTime.getAsLong();
			super.start();
			SimulatedThreads.this.alive++;
			after(delay, this::proceed);
			// The caller of a slow start is held up as well.
			block(delay);
		}

		@Override
		public void run() {
			this.turn.acquireUninterruptibly();
			try {
				this.task.run();
			}
			catch (Throwable ex) {
				SimulatedThreads.this.uncaught.add(ex);
			}
			SimulatedThreads.this.alive--;
			SimulatedThreads.this.yielded.release();
		}

		@Override
		public void interrupt() {
			super.interrupt();
			// A semaphore also calls this, to restore the flag of its own thread.
			if (!equals(currentThread())) {
				this.onInterrupt.run();
			}
		}

		/** Runs this thread until it waits or ends. */
		private void proceed() {
			this.turn.release();
			try {
				if (!SimulatedThreads.this.yielded.tryAcquire(30, TimeUnit.SECONDS)) {
					throw new AssertionError("A thread needs a monitor that a waiting one holds");
				}
			}
			catch (InterruptedException ex) {
				throw new IllegalStateException(ex);
			}
		}

		private void await(CompletableFuture<?> result, long nanos, boolean interruptible) {
			if (interruptible && isInterrupted()) {
				return;
			}
			CompletableFuture<Boolean> woken = new CompletableFuture<>();
			Runnable wake = () -> woken.complete(true);
			var ignored = woken.thenRun(() -> after(0, this::proceed));
			ignored = result.handle((value, failure) -> true).thenRun(wake);
			Runnable cancel = after(nanos, wake);
			this.onInterrupt = interruptible ? wake : NO_TASK;
			SimulatedThreads.this.yielded.release();
			this.turn.acquireUninterruptibly();
			cancel.run();
		}

	}

}
