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

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

import dev.distributedlock.internal.concurrent.Timeline;

/**
 * Triggers the {@link LockMaintenance}, once a second and whenever something is due
 * earlier. Active only while there are locks or pending releases.
 */
final class Heartbeat {

	static final long PERIOD = TimeUnit.SECONDS.toNanos(1);

	private static final long MAX_REST = TimeUnit.MILLISECONDS.toNanos(20);

	private static final long NONE = Long.MAX_VALUE;

	private final Timeline time;

	private final LongConsumer work;

	private final BooleanSupplier idle;

	/**
	 * The time of the next check. A timer that finds a different time here does nothing.
	 */
	private final AtomicLong alarm = new AtomicLong(NONE);

	/**
	 * A check enters the monitor of every lock, so the delay between checks grows with
	 * their duration.
	 */
	private volatile long rest;

	private Runnable periodic = Timeline.NO_TASK;

	private volatile boolean beating;

	private volatile boolean ended;

	/**
	 * Creates a heartbeat, which is not started yet.
	 * @param work runs what is due at the given time
	 * @param idle returns whether nothing can become due
	 */
	Heartbeat(Timeline time, LongConsumer work, BooleanSupplier idle) {
		this.time = time;
		this.work = work;
		this.idle = idle;
	}

	/**
	 * Starts the heartbeat, unless it is running. Must be called after a lock is added.
	 */
	void start() {
		if (!this.beating) {
			schedule();
		}
	}

	private synchronized void schedule() {
		if (!this.beating && !this.ended) {
			this.periodic = this.time.every(PERIOD, this::beat);
			this.beating = true;
		}
	}

	private void beat() {
		this.alarm.set(NONE);
		check();
		if (this.idle.getAsBoolean()) {
			stop();
		}
	}

	private void stop() {
		synchronized (this) {
			this.periodic.run();
			this.beating = false;
		}
		if (!this.idle.getAsBoolean()) {
			start();
		}
	}

	/** Stops permanently. Nothing is renewed afterwards. */
	void end() {
		this.ended = true;
		stop();
	}

	/** Ensures that all locks are checked within the given time. */
	void tickWithin(long pause, long now) {
		if (pause >= PERIOD || this.ended) {
			return;
		}
		long wait = Math.max(pause, this.rest);
		long at = now + wait;
		long current = this.alarm.get();
		while (current == NONE || at - current < 0) {
			if (this.alarm.compareAndSet(current, at)) {
				this.time.after(wait, () -> {
					if (this.alarm.compareAndSet(at, NONE)) {
						check();
					}
				});
				return;
			}
			current = this.alarm.get();
		}
	}

	private void check() {
		if (this.ended) {
			return;
		}
		long start = this.time.nanos();
		this.work.accept(start);
		this.rest = Math.min(MAX_REST, 4 * (this.time.nanos() - start));
	}

}
