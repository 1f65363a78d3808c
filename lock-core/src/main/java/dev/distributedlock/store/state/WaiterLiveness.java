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
package dev.distributedlock.store.state;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.Internal;

/**
 * Decides when waiters count as alive without writing. Times are in microseconds.
 * <p>
 * Waiters write a heartbeat about once a second, which is wasted while a holder keeps the
 * lock for a long time, as a migration does. A lock is <em>quiet</em> from when each
 * holder has held it for two seconds until a lease is about to end. Waiters that have
 * died in the meantime are detected when the lock changes hands. A lock with room for
 * another holder is never quiet, because a dead waiter would keep that holder out.
 */
@Internal
public final class WaiterLiveness {

	static final long NEVER = Long.MIN_VALUE;

	private static final long QUIET_AFTER = TimeUnit.SECONDS.toMicros(2);

	/**
	 * Enough time to detect that a lease is ending, and then which waiters send no
	 * heartbeat.
	 */
	private static final long MARGIN = TimeUnit.MILLISECONDS.toMicros(4_500);

	/** Limits the dead waiters that a record collects behind a holder that stays. */
	private static final int MAX_WAITERS = 256;

	private WaiterLiveness() {
	}

	/**
	 * Returns the lock with its waiters treated as alive for as long as it was quiet.
	 * @param lock the lock as it is stored, without the lengths of its leases
	 * @param now the time
	 * @return the lock on which to decide
	 */
	public static LockRecord apply(LockRecord lock, long now) {
		long quiet = lastQuietTime(lock.holders(), lock.waiting(), (holder) -> Long.MAX_VALUE, now);
		return new LockRecord(lock.holders(), aliveAt(quiet, lock.waiters()), lock.lastToken());
	}

	/**
	 * Treats waiters as if they had retried at a time.
	 * @param time the time
	 * @param waiters the waiters
	 * @return the updated waiters
	 */
	public static List<RecordWaiter> aliveAt(long time, List<RecordWaiter> waiters) {
		return (time == NEVER) ? waiters
				: waiters.stream().map((waiter) -> waiter.seenAt(Math.max(waiter.seen(), time))).toList();
	}

	/**
	 * Returns the last time, up to now, at which a lock was quiet, or {@code NEVER}.
	 * @param holders the holders
	 * @param waiters the number of waiters
	 * @param leases returns the length of a lease; a short one is quiet in its first half
	 * @param now the current time
	 * @return the time
	 */
	public static long lastQuietTime(List<RecordHolder> holders, int waiters, ToLongFunction<RecordHolder> leases,
			long now) {
		long from = NEVER;
		long until = now;
		int count = 0;
		int limit = LockRequest.SHARED;
		for (RecordHolder holder : holders) {
			count += holder.count();
			limit = Math.min(limit, holder.maxHolders());
			from = Math.max(from, holder.since() + QUIET_AFTER);
			until = Math.min(until, holder.until() - Math.min(leases.applyAsLong(holder) / 2, MARGIN));
		}
		return (count >= limit && from <= until && waiters <= MAX_WAITERS) ? until : NEVER;
	}

}
