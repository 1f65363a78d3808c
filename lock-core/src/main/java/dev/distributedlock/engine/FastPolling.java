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

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockHolder;
import org.jspecify.annotations.Nullable;

/**
 * Makes queued waiters poll more often until the store's messages arrive, which they
 * never do for a Redis user without channels. Thread-safe.
 */
final class FastPolling {

	/*-
	 * A grant from the queue leaves the lock idle until its waiter finds it. The delay is therefore
	 * a fraction of the time for which the current holder has had the lock. It does not grow with
	 * the waiter's own wait, or each idle grant would make the following ones longer.
	 *
	 * Fair callers, readers and callers with permits each poll for themselves, so all polls of an
	 * instance share one rate limit.
	 */

	private static final int POLLS_PER_HOLD = 4;

	private static final long SPACING_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

	private volatile boolean messagesArrive;

	/** The time until which earlier polls have used up the rate. */
	private OptionalLong usedUntil = OptionalLong.empty();

	void onMessage() {
		this.messagesArrive = true;
	}

	/**
	 * Schedules the poll of a waiter that has been denied.
	 * @param usual the delay if messages arrive, in nanoseconds
	 * @return the delay, which is no longer
	 */
	long schedule(long usual, @Nullable LockHolder holder, long now) {
		if (this.messagesArrive || holder == null || holder.heldFor() == null) {
			return usual;
		}
		long wanted = Math.max(Backoff.MIN_NANOS, TimedWaits.nanos(holder.heldFor()) / POLLS_PER_HOLD);
		synchronized (this) {
			long backlog = Math.max(0, this.usedUntil.orElse(now) - now);
			if (Math.max(wanted, backlog) >= usual) {
				return usual;
			}
			this.usedUntil = OptionalLong.of(now + backlog + SPACING_NANOS);
			return Math.max(wanted, backlog);
		}
	}

}
