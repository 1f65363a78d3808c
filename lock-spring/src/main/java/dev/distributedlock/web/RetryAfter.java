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
package dev.distributedlock.web;

import java.time.Duration;
import java.util.Optional;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockHolder;

/**
 * Estimates when to retry after a lock was busy. This is not a forecast, because it is
 * unknown when the holder will finish. The failed call has waited for its full wait time,
 * so the client should wait for the same time again. If the holder's lease ends earlier,
 * that time is used, because the holder has released the lock, crashed or renewed the
 * lease by then.
 */
final class RetryAfter {

	private static final Duration MINIMUM = Duration.ofSeconds(1);

	private RetryAfter() {
	}

	/**
	 * Returns the time in whole seconds.
	 * @return the seconds, at least one; empty if the wait time is unknown
	 */
	static Optional<Long> seconds(LockBusyException busy) {
		return busy.waitTime().map((waited) -> {
			Duration remaining = busy.holder().map(LockHolder::remaining).orElse(waited);
			Duration shorter = (remaining.compareTo(waited) < 0) ? remaining : waited;
			return roundUp((shorter.compareTo(MINIMUM) < 0) ? MINIMUM : shorter);
		});
	}

	private static long roundUp(Duration time) {
		return time.toSeconds() + ((time.toNanosPart() > 0) ? 1 : 0);
	}

}
