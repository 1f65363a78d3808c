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
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostEvent.Reason;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.Guides;
import dev.distributedlock.internal.call.CallContext;
import dev.distributedlock.internal.call.LeaseGroup;
import dev.distributedlock.internal.call.LeaseHooks;
import dev.distributedlock.job.ClaimOutcome.Claimed;
import dev.distributedlock.job.ClaimOutcome.NotNeeded;
import dev.distributedlock.job.ClaimOutcome.Skipped;
import dev.distributedlock.job.JobActivity.OwnClaim;
import dev.distributedlock.job.Schedule.Claim;
import dev.distributedlock.job.Schedule.Kind;
import org.jspecify.annotations.Nullable;

/**
 * The claims of one run (see {@link Schedule}), which stay taken afterwards. Used by one
 * thread at a time, apart from the release after a revocation.
 */
final class RunClaims {

	/*-
	 * An instance that has asked the store for a claim, and may have got it, either runs the
	 * job or says that it has not. Another instance can therefore skip the run silently if it
	 * finds the claim taken, unless it has such an attempt itself.
	 *
	 * Only the job's lock protects the work. A claim that is lost during the run therefore
	 * fails neither the run nor its transactions, and is acquired again afterwards.
	 *
	 * After a late run at a fixed rate, Spring returns to its schedule, so the next run begins
	 * while the claim is still taken. A claim cannot be extended, so that run takes a second
	 * key, and whoever has one of the two keys looks up the other. Two keys are enough, because
	 * a backlog is dropped.
	 *
	 * An interval is left to the store only once the run has the job's lock. If the run is skipped
	 * instead, its claim would prevent the next call of the instance that is still working.
	 */

	/** The time that a store may need to expire a claim. */
	private static final Duration RELEASE = Duration.ofSeconds(1);

	/** How long one attempt waits for an abandoned claim to be released. */
	private static final Duration ABANDONED = Duration.ofSeconds(2);

	private static final String CATCH_UP = "catch-up";

	private final Job job;

	private final JobOptions options;

	private final Schedule schedule;

	private final JobClock clock;

	private final BooleanSupplier synchronous;

	/** The claims that are given up if the run does not begin. */
	private final List<LeaseGroup> pending = new ArrayList<>();

	/** The claims that are renewed during the run. */
	private final Map<Taken, LeaseGroup> open = new LinkedHashMap<>();

	/** The claims that have ended during the run. */
	private final List<Taken> lost = new ArrayList<>();

	private boolean acquired;

	RunClaims(Job job, Schedule schedule, JobClock clock, BooleanSupplier synchronous) {
		this.job = job;
		this.options = job.options();
		this.schedule = schedule;
		this.clock = clock;
		this.synchronous = synchronous;
	}

	boolean areAcquired() {
		return this.acquired;
	}

	/** Asks the store whether another instance has the first claim, without taking it. */
	boolean lookUpOtherClaimant(JobCall call) {
		return lookUpOtherClaimant(call, this.job.claims(call.key(), this.schedule).keySet().iterator().next());
	}

	private boolean lookUpOtherClaimant(JobCall call, LockKey key) {
		Optional<LockHolder> other = call.holders()
			.apply(key)
			.filter((holder) -> timeLeftOfOwnClaim(key, holder) == null);
		other.ifPresent((holder) -> this.job.activity().claimedBy(holder, this.clock.now()));
		return other.isPresent();
	}

	/** Skips the calls with which Spring makes up for missed times of a fixed rate. */
	ClaimOutcome skipBacklog() {
		return (!this.acquired && this.job.activity().isBacklog(this.schedule, this.clock.now())) ? backlog()
				: new NotNeeded();
	}

	/**
	 * Acquires all claims, unless an earlier attempt of this run has done so.
	 * @param interval the time until the next run
	 * @return whether the run is skipped, or needs nothing more
	 */
	ClaimOutcome acquire(JobCall call, Duration interval, StoreRetry retry) {
		if (this.acquired) {
			return new NotNeeded();
		}
		for (Map.Entry<LockKey, Claim> claim : this.job.claims(call.key(), this.schedule).entrySet()) {
			ClaimOutcome outcome = claim(call, claim.getKey(), claim.getValue(), interval, retry);
			if (outcome instanceof Skipped) {
				return outcome;
			}
			if (outcome instanceof Claimed claimed) {
				Taken taken = new Taken(claim.getKey(), claim.getValue(), this.clock.now());
				claimed.held().all().forEach(CallContext::detach);
				if (isHeldDuringTheRun(taken.claim(), interval)) {
					synchronized (this) {
						this.open.put(taken, claimed.held());
					}
				}
				else if (taken.claim().kind() != Kind.TIME) {
					this.pending.add(claimed.held());
				}
				else {
					// The minimum hold time keeps the claim held.
					claimed.held().close();
				}
			}
		}
		if (this.schedule.hasFixedRate()) {
			this.job.activity().turnUsed(this.clock.now());
		}
		this.acquired = true;
		return new NotNeeded();
	}

	/**
	 * A delay counts from the end of the run, unless the run is asynchronous. A claim
	 * that is longer than the store allows is renewed for as long as possible.
	 */
	private boolean isHeldDuringTheRun(Claim claim, Duration interval) {
		boolean countsFromEnd = claim.kind() == Kind.INTERVAL && this.schedule.hasFixedDelay()
				&& this.synchronous.getAsBoolean();
		Duration needed = Schedule.shorter(interval, timeLeft(claim, this.clock.now()));
		return countsFromEnd || !this.options.allowed(needed).equals(needed);
	}

	private ClaimOutcome claim(JobCall call, LockKey key, Claim claim, Duration interval, StoreRetry retry) {
		LockKey requested = (claim.kind() == Kind.CATCH_UP) ? key.with(CATCH_UP) : key;
		Duration wait = Duration.ZERO;
		Instant doubtUntil = null;
		while (!this.schedule.isTooLate(this.clock.now())) {
			if (timeLeft(claim, this.clock.now()).isZero()) {
				return new NotNeeded();
			}
			try {
				return confirm(call, key, call.acquire(this.options.claim(requested).waitTime(wait)), claim);
			}
			catch (LockStoreException ex) {
				retry.pauseOrThrow(ex);
				// The store may have granted this attempt, or that of another instance.
				wait = ABANDONED;
				doubtUntil = Collections.min(List.of(retry.deadline(), this.clock.now().plus(longerThanALease())));
			}
			catch (LockBusyException ex) {
				Duration own = timeLeftOfOwnClaim(requested, ex.holder().orElse(null));
				if (own == null && (doubtUntil == null || isConfirmed(ex))) {
					return claimedElsewhere(ex);
				}
				if (doubtUntil != null) {
					if (this.clock.now().isAfter(doubtUntil)) {
						return skip("the store has failed, and it is not known whether another instance has run it");
					}
				}
				else if (own != null && wait.isZero() && endsSoon(claim, own, interval)
						&& (claim.kind() == Kind.MINIMUM || own.compareTo(RELEASE) <= 0)) {
					wait = RELEASE.plus(own);
				}
				else if (own != null && hasCatchUpKey(claim)
						&& (this.schedule.hasOnlyFixedRates() || endsSoon(claim, own, interval))) {
					return claim(call, key, new Claim(claim.id(), Kind.CATCH_UP, claim.end()), interval, retry);
				}
				else {
					return claimedHere(claim);
				}
			}
		}
		return skipLate();
	}

	/**
	 * A fixed delay by itself counts from the end of a run, so no call comes too soon.
	 */
	private boolean hasCatchUpKey(Claim claim) {
		return claim.kind() == Kind.INTERVAL && (this.schedule.hasFixedRate() || this.schedule.tasks().size() > 1
				|| !this.synchronous.getAsBoolean());
	}

	/** Returns {@code null} if the holder is not an earlier run of this instance. */
	private @Nullable Duration timeLeftOfOwnClaim(LockKey key, @Nullable LockHolder holder) {
		OwnClaim last = this.job.activity().ownClaim(key);
		if (last == null) {
			return null;
		}
		Duration left = until(last.until());
		return ((holder != null) ? holder.token() == last.token() : !left.isZero()) ? left : null;
	}

	/** If the previous run was late, its claim may not quite have ended. */
	private boolean endsSoon(Claim claim, Duration left, Duration interval) {
		Duration length = Schedule.shorter(interval, timeLeft(claim, this.clock.now()));
		return claim.kind() != Kind.TIME && left.compareTo(Schedule.maxWait(length)) <= 0;
	}

	/** An abandoned attempt holds a claim only for one lease. */
	private boolean isConfirmed(LockBusyException busy) {
		return busy.holder()
			.map(LockHolder::remaining)
			.filter((time) -> time.compareTo(longerThanALease()) > 0)
			.isPresent();
	}

	private Duration longerThanALease() {
		return this.options.claimLease().plusSeconds(5);
	}

	/**
	 * The store must confirm the whole time of a claim before the run begins: instances
	 * that have not received a response yet retry later, possibly after the lease has
	 * expired.
	 */
	private ClaimOutcome confirm(JobCall call, LockKey key, LeaseGroup held, Claim claim) {
		try {
			if (this.schedule.isTooLate(this.clock.now())) {
				held.close();
				return skipLate();
			}
			if (claim.kind() == Kind.CATCH_UP && lookUpOtherClaimant(call, key)) {
				release(held);
				return skip(
						"another instance has asked for it at the same time, and it is not known whether that one has run it");
			}
			if (hasCatchUpKey(claim) && lookUpOtherClaimant(call, key.with(CATCH_UP))) {
				release(held);
				return new Skipped(JobOutcome.ELSEWHERE);
			}
			keep(held, claim, this.clock.now());
			return new Claimed(held);
		}
		catch (RuntimeException ex) {
			release(held);
			throw ex;
		}
	}

	private static void release(LeaseGroup claim) {
		try {
			LeaseHooks.of(claim.all().get(0)).releaseUnused();
		}
		catch (LockLostException ex) {
			// The claim has ended either way.
		}
	}

	private void keep(LeaseGroup held, Claim claim, Instant started) {
		LockLease lease = held.all().get(0);
		Duration time = this.options.allowed(timeLeft(claim, started));
		// Recorded first, because the store may keep the claim without confirming it.
		this.job.activity().claimed(lease.key(), new OwnClaim(lease.token(), this.clock.now().plus(time)));
		if (!time.isZero()) {
			lease.holdAtLeast(time);
		}
	}

	/**
	 * Gives up the claims of a run that has not got the job's lock, apart from cron
	 * times.
	 */
	synchronized void releaseUnused() {
		this.pending.forEach(RunClaims::release);
		this.pending.clear();
		for (Taken taken : List.copyOf(this.open.keySet())) {
			if (taken.claim().kind() != Kind.TIME) {
				release(Objects.requireNonNull(this.open.remove(taken)));
			}
		}
		this.acquired = false;
	}

	/** Leaves the claims to the store, unless they are renewed during the run. */
	void runBegins(LockLease lock) {
		closePending();
		releaseIfRevoked(lock);
	}

	private void closePending() {
		for (LeaseGroup held : this.pending) {
			try {
				held.close();
			}
			catch (LockLostException ex) {
				// The loss has been logged, and only the job's lock protects the work.
			}
		}
		this.pending.clear();
	}

	/**
	 * Stops renewing the claims if an operator revokes the job's lock. Otherwise the
	 * claim of a run that hangs would still keep all instances from running the job.
	 */
	private void releaseIfRevoked(LockLease lock) {
		lock.onLost((loss) -> {
			// Not every store can tell the holder why its lock has ended.
			if (loss.reason() == Reason.REVOKED || loss.reason() == Reason.NOT_HELD) {
				releaseOpen();
			}
		});
	}

	private synchronized void releaseOpen() {
		this.open.values().forEach((held) -> held.all().forEach((lease) -> lease.detach().closeAsync()));
		this.lost.addAll(this.open.keySet());
		this.open.clear();
	}

	/** Leaves the claims to the store after an attempt. Never fails the run. */
	void end(JobCall call) {
		closePending();
		Map<Taken, LeaseGroup> open;
		List<Taken> lost;
		synchronized (this) {
			open = new LinkedHashMap<>(this.open);
			lost = new ArrayList<>(this.lost);
			this.open.clear();
			this.lost.clear();
		}
		open.forEach((taken, held) -> {
			if (!prolong(taken, () -> held)) {
				lost.add(taken);
			}
		});
		for (Taken taken : lost) {
			if (!prolong(taken, () -> call.acquire(this.options.claim(taken.key()).waitTime(Duration.ZERO)))) {
				break;
			}
		}
	}

	/** Returns {@code false} if this instance does not have the claim. */
	private boolean prolong(Taken taken, Supplier<LeaseGroup> claim) {
		try (LeaseGroup held = claim.get()) {
			keep(held, taken.claim(), taken.at());
		}
		catch (LockLostException | LockBusyException ex) {
			return false;
		}
		catch (DistributedLockException ex) {
			Job.logger.warn("The store has not confirmed that it will keep the lock for job '{}' until the next run: "
					+ "another instance may repeat this run. {}", this.job.name(), ex.getMessage());
		}
		return true;
	}

	private Duration timeLeft(Claim claim, Instant started) {
		// Spring counts the delay of an asynchronous run from its start.
		return until(claim.end().apply(started, this.synchronous.getAsBoolean() ? this.clock.now() : started));
	}

	private Duration until(Instant end) {
		return Schedule.longer(Duration.between(this.clock.now(), end), Duration.ZERO);
	}

	private ClaimOutcome claimedElsewhere(LockBusyException busy) {
		busy.holder().ifPresent((holder) -> this.job.activity().claimedBy(holder, this.clock.now()));
		Job.logger.debug("Skipped a run of job {}, because another instance has claimed it", this.job.site().label());
		return new Skipped(JobOutcome.ELSEWHERE);
	}

	private ClaimOutcome claimedHere(Claim claim) {
		if (claim.kind() == Kind.MINIMUM) {
			if (this.job.activity().markReported("holdAtLeast", true)) {
				Job.logger.info("Skipped a run of job {}, because its previous run was more recent than holdAtLeast. "
						+ "Further such runs are not logged", this.job.site().label());
			}
			return new Skipped(JobOutcome.SKIPPED);
		}
		if (claim.kind() != Kind.TIME && this.schedule.hasFixedRate()) {
			return backlog();
		}
		return skip(
				"its previous run on this instance was too recent for its @Scheduled. For additional runs, call the "
						+ "method directly instead of through a ScheduledMethodRunnable");
	}

	private ClaimOutcome backlog() {
		if (this.job.activity().markReported("backlog", true)) {
			Job.logger.info(
					"Skipped a run of job {}, because it was already called in this interval. The missed times of a "
							+ "fixed rate are not made up for. Further such runs are not logged",
					this.job.site().label());
		}
		return new Skipped(JobOutcome.SKIPPED);
	}

	private ClaimOutcome skipLate() {
		return skip("it is so late that a later one is due");
	}

	private ClaimOutcome skip(String reason) {
		Job.logger.warn("Skipped a run of job {}, because {}. See " + Guides.URL
				+ "production/troubleshooting.md#a-job-did-not-run", this.job.site().label(), reason);
		return new Skipped(JobOutcome.SKIPPED);
	}

	private record Taken(LockKey key, Claim claim, Instant at) {
	}

}
