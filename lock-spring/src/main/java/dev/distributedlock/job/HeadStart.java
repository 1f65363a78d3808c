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
import java.time.Instant;
import java.util.function.BooleanSupplier;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.call.LeaseGroup;
import dev.distributedlock.job.ClaimOutcome.NotNeeded;
import dev.distributedlock.job.ClaimOutcome.Skipped;
import dev.distributedlock.job.JobActivity.OwnClaim;

/**
 * Delays or skips a run during a {@link FailureBackoff}, so that another instance can
 * claim it.
 */
final class HeadStart {

	/*-
	 * The delay occupies a scheduler thread, which a single instance must not do in vain. But an
	 * instance that wins every run never sees the others. One of those therefore holds a standby
	 * claim, which blocks nothing and only shows that it exists.
	 *
	 * Skipping a turn costs a run if nobody takes it. For an interval, the standby claim therefore
	 * ends before two runs can have failed, so that one from before a restart has usually expired.
	 */

	private static final Duration STEP = Duration.ofMillis(100);

	private static final int STANDBY_PERIODS = 5;

	private final Job job;

	private final Schedule schedule;

	private final JobClock clock;

	private final BooleanSupplier schedulerIsLate;

	/**
	 * Creates an instance.
	 * @param schedulerIsLate whether another job needs the scheduler's thread
	 */
	HeadStart(Job job, Schedule schedule, JobClock clock, BooleanSupplier schedulerIsLate) {
		this.job = job;
		this.schedule = schedule;
		this.clock = clock;
		this.schedulerIsLate = schedulerIsLate;
	}

	/** Shows that this instance could have run the job, unless another one does. */
	void request(JobCall call) {
		if (!usesStandbyClaim() || this.job.backoff().isActive() || this.job.activity().hasStandby(this.clock.now())) {
			return;
		}
		Duration time = standbyTime();
		try (LeaseGroup held = call.acquire(this.job.options().claim(standbyKey(call)).waitTime(Duration.ZERO))) {
			LockLease lease = held.all().get(0);
			this.job.activity().claimed(lease.key(), new OwnClaim(lease.token(), this.clock.now().plus(time)));
			lease.holdAtLeast(time);
		}
		catch (LockBusyException ex) {
			// A claim that was granted just now may not have its final length yet.
			time = Schedule.shorter(time, ex.holder().map(LockHolder::remaining).orElse(Duration.ZERO));
		}
		catch (DistributedLockException ex) {
			// The next call tries again.
			return;
		}
		this.job.activity().standbyUntil(this.clock.now().plus(time));
	}

	/**
	 * Waits for another instance to claim the run.
	 * @return whether the run is skipped, or may be claimed here
	 */
	ClaimOutcome give(JobCall call, RunClaims claims) {
		if (claims.areAcquired() || !this.job.backoff().isActive()) {
			return new NotNeeded();
		}
		try {
			boolean standby = usesStandbyClaim() && lookUpStandby(call);
			boolean alone = usesStandbyClaim() && !standby && !this.job.backoff().expectsOthers();
			Duration left = alone ? Duration.ZERO : this.schedule.headStart(this.clock.now());
			while (left.compareTo(Duration.ZERO) > 0 && !this.schedulerIsLate.getAsBoolean()) {
				Instant asked = this.clock.now();
				if (claims.lookUpOtherClaimant(call)) {
					return new Skipped(JobOutcome.ELSEWHERE);
				}
				left = left.minus(Duration.between(asked, this.clock.now()));
				left = this.clock.pause(Schedule.shorter(left, STEP)) ? left.minus(STEP) : Duration.ZERO;
			}
			if (standby && this.schedule.hasOnlyIntervals() && this.job.backoff().skipsTurn(this.clock.now())) {
				this.job.backlog().turnUsed();
				Job.logger.warn("Skipped a run of job {}, because it has failed on this instance. Another instance "
						+ "can take over; otherwise a later run happens here", this.job.site().label());
				return new Skipped(JobOutcome.SKIPPED);
			}
		}
		catch (LockStoreException ex) {
			// The claim is retried while the store is unavailable.
		}
		return new NotNeeded();
	}

	/**
	 * This instance's own claim keeps others from showing themselves. For a cron
	 * schedule, that lasts several periods, so it counts: another instance has won a run
	 * within them.
	 */
	private boolean lookUpStandby(JobCall call) {
		OwnClaim own = this.schedule.claimedInterval().isZero() ? null : this.job.activity().ownClaim(standbyKey(call));
		return call.holders()
			.apply(standbyKey(call))
			.filter((holder) -> own == null || holder.token() != own.token())
			.isPresent();
	}

	/**
	 * A rare job always gives the head start, because no claim lasts until its next run.
	 */
	private boolean usesStandbyClaim() {
		return standbyTime().compareTo(this.schedule.period(Duration.ZERO)) > 0;
	}

	private Duration standbyTime() {
		Duration period = this.schedule.period(Duration.ZERO);
		return this.job.options()
			.allowed(this.schedule.hasOnlyIntervals() ? period.plus(this.schedule.timeToNext(this.clock.now()))
					: period.multipliedBy(STANDBY_PERIODS));
	}

	private static LockKey standbyKey(JobCall call) {
		return call.key().with(Job.CLAIM_PART).with("standby");
	}

}
