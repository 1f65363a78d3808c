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

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * A {@code ThreadPoolTaskScheduler} with one thread, or a
 * {@code SimpleAsyncTaskScheduler}, in virtual time. The latter shares a thread only
 * between fixed delays. Like them, it evaluates Spring's triggers with its wall clock,
 * and waits on the monotonic one.
 */
final class SimulatedTaskScheduler implements TaskScheduler {

	private final Queue<Runnable> ready = new ArrayDeque<>();

	private final VirtualScheduler time;

	private final SteppedClock clock;

	private final boolean threadForEachCall;

	private final Duration stop;

	private final Calls calls;

	private boolean busy;

	SimulatedTaskScheduler(VirtualScheduler time, SteppedClock clock, boolean threadForEachCall, Duration stop,
			Calls calls) {
		this.time = time;
		this.clock = clock;
		this.threadForEachCall = threadForEachCall;
		this.stop = stop;
		this.calls = calls;
	}

	@Override
	public Clock getClock() {
		return this.clock;
	}

	/** Occupies the shared thread, as another job with a fixed delay does. */
	void occupy(Duration length) {
		var ignored = after(Duration.ZERO, () -> onSharedThread(() -> this.time.pass(length)));
	}

	@Override
	public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
		return follow(task, trigger, new SimpleTriggerContext(this.clock));
	}

	private @Nullable ScheduledFuture<?> follow(Runnable task, Trigger trigger, SimpleTriggerContext context) {
		Instant due = trigger.nextExecution(context);
		if (due == null) {
			return null;
		}
		return trigger(until(due), () -> {
			Instant called = this.clock.now();
			handOver(Cause.CRON, due, task);
			context.update(due, called, this.clock.now());
			var ignored = follow(task, trigger, context);
		});
	}

	@Override
	public ScheduledFuture<?> schedule(Runnable task, Instant start) {
		return trigger(until(start), () -> handOver(Cause.ONCE, start, task));
	}

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
		return scheduleAtFixedRate(task, this.clock.now(), period);
	}

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
		Instant next = this.clock.monotonic().plus(until(start)).plus(period);
		return trigger(until(start), () -> {
			handOver(Cause.INTERVAL, start, task);
			var ignored = scheduleAtFixedRate(task,
					this.clock.now().plus(Duration.between(this.clock.monotonic(), next)), period);
		});
	}

	@Override
	public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
		return scheduleWithFixedDelay(task, this.clock.now(), delay);
	}

	@Override
	public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
		return after(until(start), () -> onSharedThread(() -> {
			this.calls.make(Cause.INTERVAL, start, task);
			var ignored = scheduleWithFixedDelay(task, this.clock.now().plus(delay), delay);
		}));
	}

	private void handOver(Cause cause, Instant due, Runnable task) {
		if (this.threadForEachCall) {
			this.time.start(Duration.ZERO, () -> this.calls.make(cause, due, task));
		}
		else {
			this.calls.make(cause, due, task);
		}
	}

	private Duration until(Instant time) {
		return Duration.between(this.clock.now(), time);
	}

	private ScheduledFuture<?> trigger(Duration delay, Runnable task) {
		return after(delay, this.threadForEachCall ? task : () -> onSharedThread(task));
	}

	private ScheduledFuture<?> after(Duration delay, Runnable task) {
		if (delay.plusNanos(this.time.nanos()).compareTo(this.stop) < 0) {
			this.time.start(delay, task);
		}
		return new Planned();
	}

	private void onSharedThread(Runnable task) {
		this.ready.add(task);
		if (!this.busy) {
			this.busy = true;
			while (!this.ready.isEmpty()) {
				this.ready.remove().run();
			}
			this.busy = false;
		}
	}

	/** The kind of schedule for which a call is made. */
	enum Cause {

		CRON, INTERVAL, ONCE

	}

	/** Calls a task, which was due at a time of the wall clock. */
	interface Calls {

		void make(Cause cause, Instant due, Runnable task);

	}

	private static final class Planned extends CompletableFuture<Void> implements ScheduledFuture<Void> {

		@Override
		public long getDelay(TimeUnit unit) {
			return 0;
		}

		@Override
		public int compareTo(Delayed other) {
			return 0;
		}

	}

}
