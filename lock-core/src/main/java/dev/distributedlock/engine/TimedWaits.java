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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.internal.concurrent.Timeline;

/**
 * Helpers for bounded waits.
 */
final class TimedWaits {

	// Half the range of a long, so that the difference of two readings never overflows.
	private static final long FOREVER = Long.MAX_VALUE / 2;

	private TimedWaits() {
	}

	/**
	 * Waits for a result for a limited time. An interrupt does not end the wait; the flag
	 * is restored.
	 * @return {@code false} if the wait timed out
	 */
	static boolean await(CompletableFuture<?> result, long nanos, Timeline time) {
		long end = time.nanos() + nanos;
		boolean interrupted = false;
		try {
			while (true) {
				try {
					return time.awaitResponse(result, end - time.nanos());
				}
				catch (InterruptedException ex) {
					interrupted = true;
				}
			}
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	/** Returns a duration in nanoseconds, capped at about 146 years. */
	static long nanos(Duration duration) {
		return Math.min(TimeUnit.NANOSECONDS.convert(duration), FOREVER);
	}

}
