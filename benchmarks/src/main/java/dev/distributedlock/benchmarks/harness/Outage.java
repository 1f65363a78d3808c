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
package dev.distributedlock.benchmarks.harness;

import java.time.Duration;

/**
 * Finds the longest time in which an instance could not acquire uncontended locks. After
 * a failure, service is back with the first of ten consecutive successes, because in a
 * cluster one success says nothing about the other masters. Times are in nanoseconds.
 */
public final class Outage {

	private static final int SUCCESSES = 10;

	private long lastServed;

	private long recovered;

	private long longest;

	private int missing;

	public Outage(long now) {
		this.lastServed = now;
	}

	public synchronized void record(boolean acquired, long now) {
		if (!acquired) {
			this.missing = SUCCESSES;
			return;
		}
		if (this.missing == SUCCESSES || this.missing == 0) {
			this.recovered = now;
		}
		this.missing = Math.max(0, this.missing - 1);
		if (this.missing == 0) {
			this.longest = Math.max(this.longest, this.recovered - this.lastServed);
			this.lastServed = now;
		}
	}

	/** Returns the longest outage that has ended. */
	public synchronized Duration longest() {
		return Duration.ofNanos(this.longest);
	}

	/** Returns the time since the instance last had service. */
	public synchronized Duration ongoing(long now) {
		return Duration.ofNanos(now - this.lastServed);
	}

}
