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
package dev.distributedlock.job;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockSettings;
import dev.distributedlock.store.StoreTraits;

/**
 * The options of a job's lock and of its claims.
 */
final class JobOptions {

	private final LockRequest declared;

	private final Supplier<LockSettings> settings;

	private final Supplier<StoreTraits> store;

	/**
	 * Creates an instance.
	 * @param declared the lock that the annotation declares
	 * @param settings provides the configured options
	 * @param store provides the lease times of the store
	 */
	JobOptions(LockRequest declared, Supplier<LockSettings> settings, Supplier<StoreTraits> store) {
		this.declared = declared;
		this.settings = settings;
		this.store = store;
	}

	LockRequest declared() {
		return this.declared;
	}

	/** Returns the minimum time between the starts of two runs, zero for none. */
	Duration holdAtLeast() {
		return Objects.requireNonNullElse(explicit().holdAtLeast(), Duration.ZERO);
	}

	/**
	 * Returns the lease of a run: the job's own, or else the default for its schedule.
	 */
	Duration leaseTime(Schedule schedule) {
		return Objects.requireNonNullElseGet(explicit().leaseTime(), () -> defaultLease(schedule));
	}

	private Duration defaultLease(Schedule schedule) {
		LockOptions options = this.settings.get().resolve(this.declared.name(), this.declared.options());
		Duration lease = allowed(schedule.lease(holdAtLeast()));
		Duration maxHold = Objects.requireNonNull(options.maxHold());
		// The maximum hold time only stops renewals. Without them, the lease is the
		// limit.
		Duration limit = Boolean.FALSE.equals(options.renew()) ? Duration.ZERO : maxHold.isZero() ? lease : maxHold;
		return Schedule.longer(ordinaryLease(), Schedule.shorter(lease, limit));
	}

	/** Returns how long a manual call waits for the job's lock. */
	Duration waitTime() {
		// The annotation's own wait time of zero does not apply to a job.
		return Objects.requireNonNull(this.settings.get().resolve(this.declared.name(), LockOptions.NONE).waitTime());
	}

	/** A long lease would let the claim of a crashed instance suppress later runs. */
	Duration claimLease() {
		return Schedule.shorter(ordinaryLease(), Objects.requireNonNullElse(explicit().leaseTime(), ordinaryLease()));
	}

	/** Returns the request for a claim, whose name distinguishes it from the lock. */
	LockRequest claim(LockKey key) {
		return new LockRequest(claimName(), key, explicit()).leaseTime(claimLease())
			.holdAtLeast(Duration.ZERO)
			.warnAfter(Duration.ZERO);
	}

	/** Returns the request for the job's lock, with the default wait time. */
	LockRequest lock(LockKey key, Schedule schedule, Schedule confirmed) {
		// Otherwise a call that crashes just before the next time would prevent that run.
		Duration lease = Objects.requireNonNullElseGet(explicit().leaseTime(),
				() -> Schedule.longer(ordinaryLease(), confirmed.untilNextTime(defaultLease(schedule))));
		return new LockRequest(this.declared.name(), key,
				LockOptions.builder()
					.leaseTime(lease)
					.maxHold(this.declared.options().maxHold())
					.warnAfter(this.declared.options().warnAfter())
					.declaredBy(this.declared.options().declaredBy())
					.holdAtLeast(Duration.ZERO)
					.build());
	}

	/** Limits a duration to the store's maximum lease time. */
	Duration allowed(Duration time) {
		return Collections.min(List.of(time, this.store.get().maxLease(), LockOptions.MAX_LEASE));
	}

	private Duration ordinaryLease() {
		return Objects.requireNonNull(this.settings.get()
			.orElse(LockOptions.builder().leaseTime(this.store.get().defaultLease()).build())
			.resolve(claimName(), LockOptions.NONE)
			.leaseTime());
	}

	private String claimName() {
		return this.declared.name() + Job.CLAIM_SUFFIX;
	}

	private LockOptions explicit() {
		return this.settings.get().configured(this.declared.name()).orElse(this.declared.options());
	}

}
