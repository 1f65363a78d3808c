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
import java.util.Collections;
import java.util.List;

import dev.distributedlock.LockHolder;
import dev.distributedlock.internal.call.LeaseGroup;
import dev.distributedlock.job.Schedule.Claim;
import dev.distributedlock.job.Schedule.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Decides what follows an attempt to acquire one claim. Reads no clock, calls no store,
 * and changes nothing.
 *
 * @param claim what is claimed
 * @param schedule the schedule of the run
 * @param synchronous whether the run is on the scheduler's thread
 * @param interval the time until the next run
 * @param lease how long the store keeps a claim that was not confirmed
 */
record ClaimRules(Claim claim, Schedule schedule, boolean synchronous, Duration interval, Duration lease) {

	/*-
	 * An instance that has asked the store for a claim, and may have got it, either runs the
	 * job or says that it has not. Another instance can therefore skip the run silently if it
	 * finds the claim taken, unless it has such an attempt itself.
	 *
	 * After a late run at a fixed rate, Spring returns to its schedule, so the next run begins
	 * while the claim is still taken. Waiting for it would make that run late, too, and a claim
	 * cannot be extended. That run therefore takes a second key, and whoever has one of the two
	 * looks up the other. Two keys are enough, because a backlog is dropped.
	 */

	/** The time that a store may need to expire a claim. */
	private static final Duration RELEASE = Duration.ofSeconds(1);

	/** How long one attempt waits for an abandoned claim to be released. */
	private static final Duration ABANDONED = Duration.ofSeconds(2);

	Step next(Attempt attempt, Response response, Instant now) {
		if (response instanceof Confirmed confirmed) {
			return confirmed;
		}
		if (response instanceof Denied denied) {
			return afterDenial(attempt, denied, now);
		}
		if (response instanceof Failed failed) {
			// The store may have granted this attempt, or that of another instance.
			return new Attempt(attempt.catchesUp(), ABANDONED,
					Collections.min(List.of(failed.retryUntil(), now.plus(longerThanALease()))));
		}
		if (response instanceof Contested) {
			// Both instances may have backed off, so one of them must say so.
			return attempt.catchesUp() ? SkipReason.CONTESTED : SkipReason.ELSEWHERE;
		}
		return SkipReason.TOO_LATE;
	}

	private Step afterDenial(Attempt attempt, Denied denied, Instant now) {
		Duration own = denied.ownTimeLeft();
		Instant doubtUntil = attempt.doubtUntil();
		if (doubtUntil == null) {
			return (own != null) ? afterOwnClaim(attempt, own, now) : SkipReason.ELSEWHERE;
		}
		if (own == null && isConfirmed(denied.holder())) {
			return SkipReason.ELSEWHERE;
		}
		return now.isAfter(doubtUntil) ? SkipReason.IN_DOUBT : attempt;
	}

	/** If the previous run was late, its claim may not have ended. */
	private Step afterOwnClaim(Attempt attempt, Duration left, Instant now) {
		if (this.claim.kind() == Kind.TIME) {
			return SkipReason.TOO_SOON;
		}
		boolean minimum = this.claim.kind() == Kind.MINIMUM;
		Duration length = Schedule.shorter(this.interval, this.claim.timeLeft(now));
		boolean endsSoon = left.compareTo(Schedule.maxWait(length)) <= 0;
		if (endsSoon && attempt.waitTime().isZero() && (minimum || left.compareTo(RELEASE) <= 0)) {
			return new Attempt(attempt.catchesUp(), left.plus(RELEASE), null);
		}
		if (minimum) {
			return SkipReason.MINIMUM_HOLD;
		}
		if (hasCatchUpKey() && !attempt.catchesUp() && (endsSoon || this.schedule.hasOnlyFixedRates())) {
			return Attempt.CATCH_UP;
		}
		return SkipReason.BACKLOG;
	}

	/**
	 * A fixed delay by itself counts from the end of a run, so no call comes too soon.
	 */
	boolean hasCatchUpKey() {
		return this.claim.kind() == Kind.INTERVAL
				&& (this.schedule.hasFixedRate() || this.schedule.tasks().size() > 1 || !this.synchronous);
	}

	/** An abandoned attempt holds a claim only for one lease. */
	private boolean isConfirmed(@Nullable LockHolder holder) {
		Duration remaining = (holder != null) ? holder.remaining() : null;
		return remaining != null && remaining.compareTo(longerThanALease()) > 0;
	}

	private Duration longerThanALease() {
		return this.lease.plusSeconds(5);
	}

	/** What a run does next: ask the store, go ahead, or skip. */
	sealed interface Step permits Attempt, Confirmed, SkipReason {

	}

	/**
	 * A request to the store.
	 *
	 * @param catchesUp whether it is for the second key
	 * @param waitTime how long it waits if the key is taken
	 * @param doubtUntil until when a taken key may belong to an abandoned attempt;
	 * {@code null} if the store has not failed
	 */
	record Attempt(boolean catchesUp, Duration waitTime, @Nullable Instant doubtUntil) implements Step {

		static final Attempt FIRST = new Attempt(false, Duration.ZERO, null);

		static final Attempt CATCH_UP = new Attempt(true, Duration.ZERO, null);

	}

	/** The result of an attempt. */
	sealed interface Response {

	}

	/**
	 * The store keeps the claim for its whole time.
	 *
	 * @param held its lease, which is still open
	 */
	record Confirmed(LeaseGroup held) implements Response, Step {
	}

	/**
	 * The key is taken.
	 *
	 * @param holder its holder, if known
	 * @param ownTimeLeft for how long, if an earlier run of this instance has it
	 */
	record Denied(@Nullable LockHolder holder, @Nullable Duration ownTimeLeft) implements Response {
	}

	/**
	 * The store has failed.
	 *
	 * @param retryUntil when the retries end
	 */
	record Failed(Instant retryUntil) implements Response {
	}

	/** The key was free, but another instance has the other key. */
	record Contested() implements Response {
	}

	/** The key was free, but so late that this proves nothing. */
	record Late() implements Response {
	}

}
