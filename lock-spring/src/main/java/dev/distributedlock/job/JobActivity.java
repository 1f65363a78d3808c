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

import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.job.JobStatus.Run;
import dev.distributedlock.job.JobStatus.Start;
import org.jspecify.annotations.Nullable;

/**
 * What this instance has seen of a job since its startup. Thread-safe.
 */
public final class JobActivity {

	private final Map<JobOutcome, Long> calls = new EnumMap<>(JobOutcome.class);

	private final Map<JobOutcome, Run> lastRuns = new EnumMap<>(JobOutcome.class);

	private final Map<LockKey, OwnClaim> ownClaims = new HashMap<>();

	/** The subject of the last message of each kind. */
	private final Map<String, Object> reported = new HashMap<>();

	private Instant scheduledSince;

	private boolean inScheduledCall;

	private @Nullable Instant lastCallEnded;

	private @Nullable Instant runningSince;

	private @Nullable Run lastRun;

	private @Nullable String latestClaimant;

	private Instant latestClaim = Instant.MIN;

	private Instant standbyUntil = Instant.MIN;

	JobActivity(Instant created) {
		this.scheduledSince = created;
	}

	/**
	 * Returns how many calls have had an outcome.
	 * @param outcome the outcome
	 * @return the number of scheduled and manual calls
	 */
	public synchronized long count(JobOutcome outcome) {
		return this.calls.getOrDefault(outcome, 0L);
	}

	/**
	 * Returns when the last run with an outcome ended.
	 * @param outcome {@code SUCCEEDED} or {@code FAILED}
	 * @return the time, or {@code null} if there was no such run
	 */
	public synchronized @Nullable Instant lastEnd(JobOutcome outcome) {
		Run run = this.lastRuns.get(outcome);
		return (run != null) ? run.startedAt().plus(run.duration()) : null;
	}

	synchronized void schedulerStarts(Instant now) {
		this.scheduledSince = now;
	}

	synchronized void schedulerCalls() {
		this.inScheduledCall = true;
	}

	synchronized void schedulerReturns(Instant now) {
		this.inScheduledCall = false;
		this.lastCallEnded = now;
	}

	/** Returns since when the job has waited for its scheduler, or {@code null}. */
	synchronized @Nullable Instant idleSince() {
		return this.inScheduledCall ? null : Objects.requireNonNullElse(this.lastCallEnded, this.scheduledSince);
	}

	synchronized @Nullable Instant nextCall(Schedule schedule, Instant after) {
		return schedule.nextCall(this.scheduledSince, this.lastCallEnded, after);
	}

	/** Returns whether no scheduled call was recognized, although one has been due. */
	synchronized boolean awaitsFirstCall(Schedule schedule, Instant now) {
		Instant first = nextCall(schedule, this.scheduledSince);
		return !this.inScheduledCall && this.lastCallEnded == null && first != null && first.isBefore(now);
	}

	synchronized void runBegins(Instant started) {
		this.runningSince = started;
	}

	synchronized void runEnds(Instant started) {
		// The lock has been released, so the next run may already have begun.
		if (started.equals(this.runningSince)) {
			this.runningSince = null;
		}
	}

	synchronized @Nullable Instant runningSince() {
		return this.runningSince;
	}

	synchronized void record(JobOutcome outcome, @Nullable Run run) {
		this.calls.merge(outcome, 1L, Long::sum);
		if (run != null) {
			this.lastRuns.put(outcome, run);
			this.lastRun = run;
		}
	}

	synchronized @Nullable Run lastRun() {
		return this.lastRun;
	}

	synchronized void standbyUntil(Instant end) {
		this.standbyUntil = end;
	}

	synchronized boolean hasStandby(Instant now) {
		return now.isBefore(this.standbyUntil);
	}

	synchronized void claimedBy(LockHolder holder, Instant now) {
		Instant since = Start.of(holder, now).startedAt();
		if (since != null && since.isAfter(this.latestClaim)) {
			this.latestClaim = since;
			this.latestClaimant = holder.instance();
		}
	}

	synchronized @Nullable Start latestRun(@Nullable String instance) {
		Run own = this.lastRun;
		// Runs that were claimed during a run of this instance have usually been skipped.
		if (own != null && !this.latestClaim.isAfter(own.startedAt().plus(own.duration()))) {
			return new Start(instance, own.startedAt());
		}
		return (this.latestClaimant != null) ? new Start(this.latestClaimant, this.latestClaim) : null;
	}

	synchronized void claimed(LockKey key, OwnClaim claim) {
		this.ownClaims.put(key, claim);
	}

	synchronized void forgetClaims() {
		this.ownClaims.clear();
	}

	synchronized @Nullable OwnClaim ownClaim(LockKey key) {
		return this.ownClaims.get(key);
	}

	/**
	 * Records a message, and returns whether the last of its kind had another subject.
	 */
	synchronized boolean markReported(String kind, Object subject) {
		return !subject.equals(this.reported.put(kind, subject));
	}

	record OwnClaim(long token, Instant until) {
	}

}
