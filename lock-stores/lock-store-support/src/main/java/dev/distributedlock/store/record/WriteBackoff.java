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
package dev.distributedlock.store.record;

import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Decides when this instance backs off before it writes a record, so that all instances
 * get their writes through. Times are in nanoseconds.
 */
final class WriteBackoff {

	/*-
	 * The last writer knows the new version first, so it wins again. An instance that keeps
	 * a lock busy would shut out the renewals and attempts of all others. After a streak of
	 * writes, it therefore leaves a gap in which another one can read and write. Rejected writes
	 * count, too: two instances that take turns would otherwise shut out a third.
	 *
	 * Losers must not all retry at once. A holder retries a rejected write immediately,
	 * because the others wait for it. An attempt does so twice, and then backs off for a random
	 * time.
	 */

	private static final long MIN_STREAK = TimeUnit.MILLISECONDS.toNanos(50);

	private static final int ROUND_TRIPS_OF_A_STREAK = 8;

	private static final int ROUND_TRIPS_OF_A_GAP = 3;

	static final int EAGER_WRITES = 3;

	private long roundTrip;

	private long respondedAt;

	private long streakSince;

	void onResponse(long sentAt, long now) {
		if (sentAt - this.respondedAt >= gap() || this.roundTrip == 0) {
			this.streakSince = sentAt;
		}
		this.roundTrip = now - sentAt;
		this.respondedAt = now;
	}

	/** Returns the pause before the first write of a round, zero or less for none. */
	long pauseBeforeRound(long now) {
		long streak = Math.max(MIN_STREAK, ROUND_TRIPS_OF_A_STREAK * this.roundTrip);
		return (this.respondedAt - this.streakSince < streak) ? 0 : this.respondedAt + gap() - now;
	}

	/** Returns the pause for attempts whose write was rejected, zero for none. */
	long pauseAfter(int rejections, RandomGenerator random) {
		return (rejections < EAGER_WRITES) ? 0 : 1 + random.nextLong(1 + gap());
	}

	private long gap() {
		return ROUND_TRIPS_OF_A_GAP * this.roundTrip;
	}

}
