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
package dev.distributedlock.job;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.distributedlock.internal.concurrent.Timeline;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs blocking code in virtual time. Each activity has a thread, but only one thread
 * runs at a time, so a run depends only on the order of its events.
 */
final class VirtualScheduler implements Timeline {

	/** Thread-safe, because the listeners of a lost lock run on real threads. */
	private final Queue<Event> events = new PriorityBlockingQueue<>(16,
			Comparator.comparingLong(Event::at).thenComparingLong(Event::order));

	/** Released when the running activity waits or ends. */
	private final Semaphore yielded = new Semaphore(0);

	private final List<Throwable> failures = new ArrayList<>();

	private final Random random = new Random(0);

	private volatile long now;

	private long order;

	private int activities;

	@Override
	public long nanos() {
		return this.now;
	}

	@Override
	public synchronized Runnable after(long delayNanos, Runnable task) {
		Event event = new Event(this.now + Math.max(0, Math.min(delayNanos, Long.MAX_VALUE / 4)), this.order++, task);
		this.events.add(event);
		return () -> this.events.remove(event);
	}

	@Override
	public boolean await(CompletableFuture<?> result, long nanos) {
		if (result.isDone()) {
			return true;
		}
		Semaphore turn = new Semaphore(0);
		AtomicBoolean resumed = new AtomicBoolean();
		Runnable resume = () -> {
			if (!resumed.getAndSet(true)) {
				turn.release();
				this.yielded.acquireUninterruptibly();
			}
		};
		Runnable cancel = after(nanos, resume);
		var ignored = result.whenComplete((value, failure) -> after(0, resume));
		this.yielded.release();
		turn.acquireUninterruptibly();
		cancel.run();
		return result.isDone();
	}

	@Override
	public boolean awaitResponse(CompletableFuture<?> response, long nanos) {
		return await(response, nanos);
	}

	@Override
	public long jitter(long nanos) {
		return this.random.nextLong(nanos);
	}

	/** Blocks the current activity. */
	void pass(Duration time) {
		await(new CompletableFuture<>(), time.toNanos());
	}

	/** Starts an activity, which may block. */
	void start(Duration delay, Runnable activity) {
		this.activities++;
		after(delay.toNanos(), () -> {
			Thread thread = new Thread(() -> {
				try {
					activity.run();
				}
				catch (RuntimeException | Error ex) {
					this.failures.add(ex);
				}
				this.activities--;
				this.yielded.release();
			});
			thread.setDaemon(true);
			thread.start();
			this.yielded.acquireUninterruptibly();
		});
	}

	/** Runs events until all activities have ended. */
	void run() {
		while (this.activities > 0) {
			Event next = this.events.remove();
			// A real thread may have added an event while the time advanced.
			this.now = Math.max(this.now, next.at());
			next.task().run();
		}
		assertThat(this.failures).isEmpty();
	}

	private record Event(long at, long order, Runnable task) {
	}

}
