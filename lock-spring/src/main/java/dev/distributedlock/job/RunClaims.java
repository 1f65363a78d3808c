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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostEvent.Reason;
import dev.distributedlock.LockLostException;
import dev.distributedlock.internal.call.CallContext;
import dev.distributedlock.internal.call.LeaseGroup;
import dev.distributedlock.job.ClaimOutcome.Claimed;
import dev.distributedlock.job.ClaimOutcome.NotNeeded;
import dev.distributedlock.job.ClaimOutcome.Skipped;
import dev.distributedlock.job.Schedule.Claim;
import dev.distributedlock.job.Schedule.Kind;

/**
 * The claims of one run (see {@link Schedule}), which stay taken afterwards. Used by one
 * thread at a time, apart from the release after a revocation.
 */
final class RunClaims {

	/*-
	 * Only the job's lock protects the work. A claim that is lost during the run therefore
	 * fails neither the run nor its transactions, and is acquired again afterwards.
	 *
	 * An interval is left to the store only once the run has the job's lock. If the run is skipped
	 * instead, its claim would prevent the next call of the instance that is still working.
	 */

	private final Job job;

	private final JobOptions options;

	private final Schedule schedule;

	private final JobClock clock;

	private final ClaimCalls store;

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
		this.store = new ClaimCalls(job, clock);
		this.synchronous = synchronous;
	}

	boolean areAcquired() {
		return this.acquired;
	}

	/** Asks the store whether another instance has the first claim, without taking it. */
	boolean lookUpOtherClaimant(JobCall call) {
		return this.store.lookUpOtherClaimant(call,
				this.job.claims(call.key(), this.schedule).keySet().iterator().next());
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
			ClaimRules rules = new ClaimRules(claim.getValue(), this.schedule, this.synchronous.getAsBoolean(),
					interval, this.options.claimLease());
			ClaimOutcome outcome = this.store.acquire(call, claim.getKey(), rules, retry);
			if (outcome instanceof Skipped) {
				// Otherwise two instances could each skip for a claim of the other.
				releaseUnused();
				return outcome;
			}
			if (outcome instanceof Claimed claimed) {
				add(new Taken(claim.getKey(), claim.getValue(), this.clock.now()), claimed.held(), interval);
			}
		}
		this.acquired = true;
		return new NotNeeded();
	}

	private void add(Taken taken, LeaseGroup held, Duration interval) {
		held.all().forEach(CallContext::detach);
		if (isHeldDuringTheRun(taken.claim(), interval)) {
			synchronized (this) {
				this.open.put(taken, held);
			}
		}
		else if (taken.claim().kind() != Kind.TIME) {
			this.pending.add(held);
		}
		else {
			// The minimum hold time keeps the claim held.
			held.close();
		}
	}

	/**
	 * A delay counts from the end of the run, unless the run is asynchronous. A claim
	 * that is longer than the store allows is renewed for as long as possible.
	 */
	private boolean isHeldDuringTheRun(Claim claim, Duration interval) {
		boolean countsFromEnd = claim.kind() == Kind.INTERVAL && this.schedule.hasFixedDelay()
				&& this.synchronous.getAsBoolean();
		Duration needed = Schedule.shorter(interval, claim.timeLeft(this.clock.now()));
		return countsFromEnd || !this.options.allowed(needed).equals(needed);
	}

	/**
	 * Gives up the claims of a run that is skipped, apart from cron times.
	 */
	synchronized void releaseUnused() {
		this.pending.forEach(ClaimCalls::release);
		this.pending.clear();
		for (Taken taken : List.copyOf(this.open.keySet())) {
			if (taken.claim().kind() != Kind.TIME) {
				ClaimCalls.release(Objects.requireNonNull(this.open.remove(taken)));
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
			this.store.keep(held, timeLeft(taken));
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

	private Duration timeLeft(Taken taken) {
		Instant now = this.clock.now();
		// Spring counts the delay of an asynchronous run from its start.
		return Schedule.until(now,
				taken.claim().end().apply(taken.at(), this.synchronous.getAsBoolean() ? now : taken.at()));
	}

	private record Taken(LockKey key, Claim claim, Instant at) {
	}

}
