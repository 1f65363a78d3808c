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

/**
 * Decides how long the {@link Sweeper} pauses after a listing. Times are in nanoseconds.
 */
final class ListingPause {

	/*-
	 * A listing can be expensive although it finds nothing: etcd visits every key that was
	 * removed since its last compaction, and delays the writes of all clients meanwhile.
	 *
	 * A long pause delays the detection of dead holders, so a distant server, an outage or one
	 * garbage collection must not cause it. It takes two slow listings in a row, the second
	 * one right after a read of one key that was much faster. Beyond a minute, the pause at
	 * most doubles, so that it does not outlast a temporary slowdown for long.
	 */

	/** The pause after a full page. Smaller pages have proportionally shorter ones. */
	private static final long MAX_PAUSE = TimeUnit.MINUTES.toNanos(1);

	/** The pause after a listing, as a multiple of its duration. */
	private static final int REST = 20;

	/** The pause after an expensive listing, as a multiple of its excess duration. */
	private static final int LONG_REST = 1_000;

	private static final long MAX_LONG_PAUSE = TimeUnit.MINUTES.toNanos(10);

	private static final long NORMAL_DURATION = TimeUnit.MILLISECONDS.toNanos(40);

	private static final long DURATION_PER_RECORD = TimeUnit.MILLISECONDS.toNanos(1);

	/** The round trips of a listing in ZooKeeper, which needs the most. */
	private static final int ROUND_TRIPS = 4;

	/** How much longer the last listing took than its size explains. */
	private long excess;

	private long pause;

	/** Returns whether a round trip must be measured before the next listing. */
	boolean needsRoundTrip() {
		return this.excess > 0;
	}

	/**
	 * Records a listing, and returns the pause after it.
	 * @param duration the time until its response, failure or timeout
	 * @param records the number of records that it has returned
	 * @param roundTrip the duration of the preceding read, 0 if none was needed
	 */
	long after(long duration, int records, long roundTrip) {
		long previous = this.excess;
		this.excess = duration - NORMAL_DURATION - records * DURATION_PER_RECORD;
		long cost = Math.min(previous, this.excess) - ROUND_TRIPS * roundTrip;
		long usual = Math.max(REST * duration, MAX_PAUSE / Sweeper.PAGE * records);
		long limit = Math.min(Math.max(MAX_PAUSE, 2 * this.pause), MAX_LONG_PAUSE);
		this.pause = Math.max(Math.min(usual, MAX_PAUSE), Math.min(LONG_REST * cost, limit));
		return this.pause;
	}

}
