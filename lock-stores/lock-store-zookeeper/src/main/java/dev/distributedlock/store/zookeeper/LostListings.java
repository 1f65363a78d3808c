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
package dev.distributedlock.store.zookeeper;

import java.util.concurrent.TimeUnit;

/**
 * The listings that have lost the connection since the last successful one. The client
 * does not report whether their size or the network was the cause, so they are repeated,
 * but only a few times for about the same number of names.
 *
 * @param times their number
 * @param names the number of lock nodes at the last of them
 * @param nanos the time of the last of them
 */
record LostListings(int times, int names, long nanos) {

	static final LostListings NONE = new LostListings(0, 0, 0);

	private static final long PAUSE = TimeUnit.HOURS.toNanos(1);

	LostListings plusOne(int count, long now) {
		return new LostListings(isMuchFewer(count) ? 1 : this.times + 1, count, now);
	}

	/**
	 * Returns whether another listing may be sent.
	 * @param share the estimated size divided by the limit, 1 if it is unknown. The
	 * smaller it is, the more likely the network is the cause
	 */
	boolean allowAnother(int count, double share, long now) {
		int immediate = (share < 0.25) ? 3 : (share < 0.9) ? 1 : 0;
		int retries = immediate + ((now - this.nanos >= PAUSE) ? 1 : 0);
		return this.times <= retries || isMuchFewer(count);
	}

	private boolean isMuchFewer(int count) {
		return count <= this.names * 0.75;
	}

}
