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

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the effects of events, after their monitors have been released. Thread-safe.
 */
final class EffectRunner {

	private static final Logger logger = LoggerFactory.getLogger(EffectRunner.class);

	/**
	 * The effects that the current thread has yet to run. Running them in one loop avoids
	 * recursion.
	 */
	@SuppressWarnings("ThreadLocalUsage")
	private final ThreadLocal<@Nullable Queue<Runnable>> running = new ThreadLocal<>();

	private final Heartbeat heartbeat;

	private final EventDispatcher listeners;

	EffectRunner(Heartbeat heartbeat, EventDispatcher listeners) {
		this.heartbeat = heartbeat;
		this.listeners = listeners;
	}

	/**
	 * Schedules the work that an event has left for later, and runs its effects even if
	 * that fails.
	 */
	void finishEvent(Queue<Runnable> effects, long nanosUntilDue, long now) {
		try {
			this.heartbeat.tickWithin(nanosUntilDue, now);
		}
		finally {
			run(effects);
		}
	}

	/** Runs effects in order, after those that the current thread is running. */
	void run(Queue<Runnable> steps) {
		Queue<Runnable> outer = this.running.get();
		if (outer != null) {
			outer.addAll(steps);
			return;
		}
		this.running.set(steps);
		Throwable failure = null;
		try {
			for (Runnable step = steps.poll(); step != null; step = steps.poll()) {
				try {
					step.run();
				}
				// The other steps may belong to other callers.
				catch (Throwable ex) {
					failure = ex;
				}
			}
		}
		finally {
			this.running.set(null);
		}
		if (failure instanceof Error error) {
			throw error;
		}
		if (failure != null) {
			Throwable thrown = failure;
			this.listeners.later(() -> logger.warn("A step of the lock engine failed", thrown));
		}
	}

	/** A change of state under a monitor, which collects the effects to run after it. */
	@FunctionalInterface
	interface Event {

		void apply(long now, Queue<Runnable> effects);

	}

}
