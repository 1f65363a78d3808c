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
package dev.distributedlock.store.redis;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.concurrent.TimerThread;

/**
 * The timer for the regular heartbeats, which runs while the store is in use.
 * Thread-safe.
 */
final class HeartbeatTimer {

	private static final int CLUSTER_TICKS_PER_SECOND = 8;

	/** The time between two heartbeats. */
	final long tickNanos;

	/** The time between two heartbeats to the same roster. */
	final long periodNanos;

	private final AtomicLong ticks = new AtomicLong();

	private final Timeline time;

	private volatile State state = State.STOPPED;

	private Runnable cancel = Timeline.NO_TASK;

	HeartbeatTimer(Timeline time, int rosters) {
		this.time = time;
		this.tickNanos = TimeUnit.SECONDS.toNanos(1) / ((rosters > 1) ? CLUSTER_TICKS_PER_SECOND : 1);
		this.periodNanos = this.tickNanos * rosters;
	}

	/**
	 * Starts the timer, and returns whether it was stopped.
	 * @param task receives the number of each tick
	 */
	synchronized boolean start(LongConsumer task) {
		if (this.state != State.STOPPED) {
			return false;
		}
		this.cancel = this.time.every(this.tickNanos, () -> task.accept(this.ticks.getAndIncrement()));
		this.state = State.RUNNING;
		return true;
	}

	/** Stops the timer, and returns whether it was running. */
	synchronized boolean stop() {
		if (!isRunning()) {
			return false;
		}
		this.cancel.run();
		this.state = State.STOPPED;
		if (this.time instanceof TimerThread thread) {
			thread.retire();
		}
		return true;
	}

	/** Stops the timer for good, and returns whether it was running. */
	synchronized boolean close() {
		boolean wasRunning = stop();
		this.state = State.CLOSED;
		return wasRunning;
	}

	boolean isRunning() {
		return this.state == State.RUNNING;
	}

	boolean isClosed() {
		return this.state == State.CLOSED;
	}

	Pulse pulse() {
		return new Pulse(this.time.nanos(), this.ticks.get() * this.tickNanos);
	}

	private enum State {

		STOPPED, RUNNING, CLOSED

	}

}
