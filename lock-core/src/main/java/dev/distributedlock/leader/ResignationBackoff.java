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
package dev.distributedlock.leader;

import java.util.concurrent.TimeUnit;

/**
 * Decides when a leader resigns after one of its listeners has failed. Not thread-safe.
 */
final class ResignationBackoff {

	/*-
	 * An election cannot tell a listener that starts the work from one that only observes. A
	 * longer pause between terms would leave the application without a leader if an observer
	 * fails on every instance. A limit on resignations would leave it without work after a long
	 * outage. So every failure ends its term, and the backoff makes the terms longer.
	 */

	private static final long SHORTEST_NANOS = TimeUnit.SECONDS.toNanos(2);

	private static final long LONGEST_NANOS = TimeUnit.MINUTES.toNanos(1);

	private long began;

	/** How long the current term lasts even if a listener fails, in nanoseconds. */
	private long minimum;

	private boolean failed;

	void termBegan(long now) {
		this.minimum = this.failed ? Math.min(Math.max(2 * this.minimum, SHORTEST_NANOS), LONGEST_NANOS) : 0;
		this.began = now;
		this.failed = false;
	}

	void listenerFailed(long now) {
		if (!this.failed && now - this.began >= LONGEST_NANOS) {
			// Rare failures do not add up.
			this.minimum = 0;
		}
		this.failed = true;
	}

	boolean isDue(long now) {
		return this.failed && now - this.began >= this.minimum;
	}

}
