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
import java.util.Optional;

import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.call.LeaseEnding;
import dev.distributedlock.internal.call.LeaseGroup;
import dev.distributedlock.job.ClaimOutcome.Claimed;
import dev.distributedlock.job.ClaimOutcome.NotNeeded;
import dev.distributedlock.job.ClaimRules.Attempt;
import dev.distributedlock.job.ClaimRules.Confirmed;
import dev.distributedlock.job.ClaimRules.Contested;
import dev.distributedlock.job.ClaimRules.Denied;
import dev.distributedlock.job.ClaimRules.Failed;
import dev.distributedlock.job.ClaimRules.Late;
import dev.distributedlock.job.ClaimRules.Response;
import dev.distributedlock.job.ClaimRules.Step;
import dev.distributedlock.job.JobActivity.OwnClaim;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls to the store for the claims of a job, as the {@link ClaimRules} decide.
 */
final class ClaimCalls {

	private static final String CATCH_UP = "catch-up";

	private final Job job;

	private final JobClock clock;

	ClaimCalls(Job job, JobClock clock) {
		this.job = job;
		this.clock = clock;
	}

	ClaimOutcome acquire(JobCall call, LockKey key, ClaimRules rules, StoreRetry retry) {
		Step step = Attempt.FIRST;
		while (step instanceof Attempt attempt) {
			if (rules.schedule().isTooLate(this.clock.now())) {
				return SkipReason.TOO_LATE.report(this.job);
			}
			if (rules.claim().timeLeft(this.clock.now()).isZero()) {
				return new NotNeeded();
			}
			Response response = send(call, key, attempt, rules, retry);
			step = rules.next(attempt, response, this.clock.now());
			if (step == SkipReason.ELSEWHERE && response instanceof Denied denied && denied.holder() != null) {
				this.job.activity().claimedBy(denied.holder(), this.clock.now());
			}
		}
		return (step instanceof Confirmed confirmed) ? new Claimed(confirmed.held())
				: ((SkipReason) step).report(this.job);
	}

	private Response send(JobCall call, LockKey first, Attempt attempt, ClaimRules rules, StoreRetry retry) {
		LockKey key = attempt.catchesUp() ? first.with(CATCH_UP) : first;
		LockKey otherKey = attempt.catchesUp() ? first : first.with(CATCH_UP);
		try {
			return confirm(call, call.acquire(this.job.options().claim(key).waitTime(attempt.waitTime())), otherKey,
					rules);
		}
		catch (LockBusyException ex) {
			LockHolder holder = ex.holder().orElse(null);
			return new Denied(holder, timeLeftOfOwnClaim(key, holder));
		}
		catch (LockStoreException ex) {
			retry.pauseOrThrow(ex);
			return new Failed(retry.deadline());
		}
	}

	/**
	 * The store must confirm the whole time of a claim before the run begins: instances
	 * that have not received a response yet retry later, possibly after the lease has
	 * expired.
	 */
	private Response confirm(JobCall call, LeaseGroup held, LockKey otherKey, ClaimRules rules) {
		try {
			if (rules.schedule().isTooLate(this.clock.now())) {
				held.close();
				return new Late();
			}
			if (rules.hasCatchUpKey() && lookUpOtherClaimant(call, otherKey)) {
				release(held);
				return new Contested();
			}
			keep(held, rules.claim().timeLeft(this.clock.now()));
			return new Confirmed(held);
		}
		catch (RuntimeException ex) {
			release(held);
			throw ex;
		}
	}

	/** Makes the store keep a claim for some time, even after its lease is closed. */
	void keep(LeaseGroup held, Duration wanted) {
		LockLease lease = held.all().get(0);
		Duration time = this.job.options().allowed(wanted);
		// Recorded first, because the store may keep the claim without confirming it.
		this.job.activity().claimed(lease.key(), new OwnClaim(lease.token(), this.clock.now().plus(time)));
		if (!time.isZero()) {
			lease.holdAtLeast(time);
		}
	}

	/** Ends a claim at once, whatever the time for which it was to be kept. */
	static void release(LeaseGroup claim) {
		try {
			LeaseEnding.of(claim.all().get(0)).releaseUnused();
		}
		catch (LockLostException ex) {
			// The claim has ended either way.
		}
	}

	/** Asks the store whether another instance has a claim, without taking it. */
	boolean lookUpOtherClaimant(JobCall call, LockKey key) {
		Optional<LockHolder> other = call.holders()
			.apply(key)
			.filter((holder) -> timeLeftOfOwnClaim(key, holder) == null);
		other.ifPresent((holder) -> this.job.activity().claimedBy(holder, this.clock.now()));
		return other.isPresent();
	}

	/** Returns {@code null} if the holder is not an earlier run of this instance. */
	private @Nullable Duration timeLeftOfOwnClaim(LockKey key, @Nullable LockHolder holder) {
		OwnClaim last = this.job.activity().ownClaim(key);
		if (last == null) {
			return null;
		}
		Duration left = Schedule.until(this.clock.now(), last.until());
		return ((holder != null) ? holder.token() == last.token() : !left.isZero()) ? left : null;
	}

}
