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

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import dev.distributedlock.Ticker;
import dev.distributedlock.internal.concurrent.Timeline;

/**
 * A clock and a scheduler that advance only when a test requests it. Tasks run on the
 * thread that advances the time.
 */
final class ManualTime implements Timeline {

	private final List<Planned> planned = new ArrayList<>();

	private long now = 42_000_000_000L;

	private long order;

	@Override
	public synchronized long nanos() {
		return this.now;
	}

	@Override
	public synchronized Runnable after(long delayNanos, Runnable task) {
		Planned entry = new Planned(this.now + Math.max(0, Math.min(delayNanos, Long.MAX_VALUE / 4)), this.order++,
				task);
		this.planned.add(entry);
		return () -> cancel(entry);
	}

	private synchronized void cancel(Planned entry) {
		this.planned.remove(entry);
	}

	/** Advances the time and runs due tasks at their time, in order. */
	void advance(Duration duration) {
		long end = nanos() + duration.toNanos();
		for (Planned next = takeDue(end); next != null; next = takeDue(end)) {
			next.task.run();
		}
		synchronized (this) {
			this.now = end;
		}
	}

	/** Advances the time as in a process that is paused: tasks run only afterwards. */
	void stall(Duration duration) {
		synchronized (this) {
			this.now += duration.toNanos();
		}
		advance(Duration.ZERO);
	}

	private synchronized @org.jspecify.annotations.Nullable Planned takeDue(long end) {
		Planned next = this.planned.stream()
			.min(Comparator.comparingLong(Planned::at).thenComparingLong(Planned::order))
			.orElse(null);
		if (next == null || next.at - end > 0) {
			return null;
		}
		this.planned.remove(next);
		this.now = Math.max(this.now, next.at);
		return next;
	}

	synchronized int plannedTasks() {
		return this.planned.size();
	}

	/** Returns a timeline with these timers, but another clock. */
	Timeline with(Ticker clock) {
		return new Timeline() {

			@Override
			public long nanos() {
				return clock.nanos();
			}

			@Override
			public Runnable after(long delayNanos, Runnable task) {
				return ManualTime.this.after(delayNanos, task);
			}

		};
	}

	private record Planned(long at, long order, Runnable task) {
	}

}
