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

/**
 * A point in time, and how long the heartbeat timer had been running by then. The timer
 * does not make up for missed ticks, so two of these show a pause of the process.
 *
 * @param nanos the clock reading
 * @param awakeNanos the number of ticks, multiplied by their interval
 */
record Pulse(long nanos, long awakeNanos) {

	/** Slightly less than the time by which a gate outlives the heartbeat period. */
	private static final long GATE_MARGIN_NANOS = TimeUnit.MILLISECONDS.toNanos(3_900);

	private static final long MIN_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

	/**
	 * Returns whether a pause may have let the gate expire. The delays that a busy
	 * process accumulates during a long outage are no pause.
	 * @param answered when the last heartbeat that got a reply was sent
	 * @param periodNanos the regular time between two heartbeats
	 */
	boolean isPausedSince(Pulse answered, long periodNanos) {
		long elapsed = this.nanos - answered.nanos;
		long awake = this.awakeNanos - answered.awakeNanos;
		return elapsed > periodNanos + GATE_MARGIN_NANOS && elapsed - awake > Math.max(MIN_PAUSE_NANOS, awake / 4);
	}

}
