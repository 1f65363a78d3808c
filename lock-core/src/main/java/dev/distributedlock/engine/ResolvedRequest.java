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
import java.util.Objects;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import org.jspecify.annotations.Nullable;

/**
 * A call that wants a lock: its request, its resolved options, and its thread.
 *
 * @param request what to lock
 * @param waitTime how long to wait for the lock, zero to try once
 * @param leaseTime how long the store keeps it without a renewal
 * @param renewed whether its lease is renewed
 * @param maxHold the maximum time for which renewal keeps it, zero for no limit
 * @param holdAtLeast the minimum time for which it stays held, zero for none
 * @param warnAfter the time after which a hold is overdue
 * @param maxWaiting the maximum number of waiters for locks with this name, zero for no
 * limit, {@code null} for the default limits
 * @param thread the thread that will hold it, {@code null} for none
 */
record ResolvedRequest(LockRequest request, Duration waitTime, Duration leaseTime, boolean renewed, Duration maxHold,
		Duration holdAtLeast, OverdueLimit warnAfter, @Nullable Integer maxWaiting, @Nullable Thread thread) {

	/** Returns the call for a request whose options are resolved. */
	static ResolvedRequest of(LockRequest request, LockOptions options, @Nullable Thread thread) {
		return of(request, options,
				OverdueLimit.of(options, /* explicit= */ false, /* enclosing= */ null), thread);
	}

	static ResolvedRequest of(LockRequest request, LockOptions options, OverdueLimit warnAfter,
			@Nullable Thread thread) {
		return new ResolvedRequest(request, Objects.requireNonNull(options.waitTime()),
				Objects.requireNonNull(options.leaseTime()), Objects.requireNonNull(options.renew()),
				Objects.requireNonNull(options.maxHold()),
				Objects.requireNonNullElse(options.holdAtLeast(), Duration.ZERO), warnAfter, options.maxWaiting(),
				thread);
	}

	/**
	 * Returns the first lease to request. It covers the minimum hold time, because the
	 * holder may die before the first renewal.
	 */
	Duration firstLease() {
		return (this.holdAtLeast.compareTo(this.leaseTime) > 0) ? this.holdAtLeast : this.leaseTime;
	}

	/** Returns whether renewals may keep the lock for longer than one lease. */
	boolean outlastsLease() {
		return this.renewed && (this.maxHold.isZero() || this.maxHold.compareTo(this.leaseTime) > 0);
	}

	LockKey key() {
		return this.request.key();
	}

	/**
	 * Returns whether the caller asks the store independently, rather than through the
	 * line for its key.
	 */
	boolean bypassesLocalQueue() {
		return this.request.fair() || this.request.maxHolders() > 1;
	}

	boolean triesOnce() {
		return this.waitTime.isZero();
	}

}
