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
import java.util.function.LongUnaryOperator;

import dev.distributedlock.LockHolder;
import org.jspecify.annotations.Nullable;

/**
 * Computes the delays between the attempts of one waiter. Delays are jittered, so that
 * instances that were denied at the same time do not retry at the same time.
 */
final class Backoff {

	/** The shortest delay, in nanoseconds. */
	static final long MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

	private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final boolean signals;

	private final LongUnaryOperator random;

	private long next = 2 * MIN_NANOS;

	/**
	 * Creates a backoff.
	 * @param signals whether the store reports releases, so that polling is only needed
	 * if a signal is lost
	 * @param random returns a number from zero (inclusive) to a bound (exclusive)
	 */
	Backoff(boolean signals, LongUnaryOperator random) {
		this.signals = signals;
		this.random = random;
	}

	/** Returns the delay after a denial, in nanoseconds. */
	long afterDenial(@Nullable LockHolder holder) {
		long pause = jittered(this.signals ? MAX_NANOS : doubled());
		if (holder == null || holder.remaining() == null) {
			return pause;
		}
		// The lease of a crashed holder expires without a signal, so retry at that time.
		// A lease without an expiry, or one that should have expired already, may last
		// longer.
		long remaining = TimedWaits.nanos(holder.remaining());
		return Math.min(pause, (remaining > 0) ? remaining + jittered(2 * MIN_NANOS) : jittered(doubled()));
	}

	/** Returns the delay after a failure, in nanoseconds. */
	long afterFailure() {
		return jittered(doubled());
	}

	private long doubled() {
		long current = this.next;
		this.next = Math.min(2 * current, MAX_NANOS);
		return current;
	}

	private long jittered(long pause) {
		return pause - this.random.applyAsLong(pause / 2);
	}

}
