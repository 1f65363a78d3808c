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
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.Ticker;

/**
 * The wall clock that schedules follow, and the only way in which a job sleeps.
 */
@FunctionalInterface
public interface JobClock {

	/** The system clock. */
	JobClock SYSTEM = new JobClock() {

		@Override
		public Instant now() {
			return InstantSource.system().instant();
		}

		@Override
		public Instant monotonic() {
			return Instant.EPOCH.plusNanos(Ticker.system().nanos());
		}

	};

	/**
	 * Returns the current time.
	 * @return the time
	 */
	Instant now();

	/**
	 * Returns the time that fixed rates follow, which does not jump if the wall clock is
	 * set.
	 * @return a time with an arbitrary origin
	 */
	default Instant monotonic() {
		return now();
	}

	/**
	 * Blocks the current thread.
	 * @param time how long
	 * @return {@code false} if the thread was interrupted; its interrupt flag stays set
	 */
	default boolean pause(Duration time) {
		try {
			TimeUnit.NANOSECONDS.sleep(time.toNanos());
			return true;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

}
