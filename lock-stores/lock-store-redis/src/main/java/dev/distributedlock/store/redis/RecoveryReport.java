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
package dev.distributedlock.store.redis;

import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.redis.MembershipState.Transition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs and counts recoveries. The buckets of a cluster recover separately, but are
 * reported together. Thread-safe.
 */
final class RecoveryReport {

	private static final Logger logger = LoggerFactory.getLogger(RecoveryReport.class.getPackageName() + ".Recovery");

	private static final long LAST_POLL_MILLIS = 1_000;

	private final Timeline time;

	private final Duration gracePeriod;

	// This and the following fields are guarded by 'this'.
	private final Map<RecoveryOutcome, Long> counts = new EnumMap<>(RecoveryOutcome.class);

	private final Set<String> missing = new TreeSet<>();

	private final Set<String> failingGates = new HashSet<>();

	private boolean begun;

	private long begunAt;

	private long reclaimed;

	private long missed;

	RecoveryReport(Timeline time, Duration gracePeriod) {
		this.time = time;
		this.gracePeriod = gracePeriod;
	}

	/** Records the reply to a heartbeat. */
	synchronized void heartbeat(String gate, Transition transition) {
		this.failingGates.remove(gate);
		HeartbeatReply before = transition.previous();
		HeartbeatReply next = transition.last();
		if (!this.begun && next.recovering()) {
			this.begun = true;
			this.begunAt = this.time.nanos();
			this.reclaimed = 0;
			log(() -> logger.info(
					"Redis has restarted or has a new master. It grants no locks until {} instances "
							+ "have reclaimed theirs, for at most {} ms",
					next.listsAllMembers() ? next.members().size() : "all", this.gracePeriod.toMillis()));
		}
		if (before.recovering() && !next.recovering() && graceMillis(before, next) <= 0) {
			noteMissing(before, next);
		}
		if (transition.from() != transition.to() || next.replaces(before)) {
			transition(gate, transition);
		}
	}

	/** Returns how much of a recovery's grace period was left at the time of a reply. */
	private long graceMillis(HeartbeatReply recovering, HeartbeatReply reply) {
		return this.gracePeriod.toMillis() - (reply.micros() - recovering.sinceMicros()) / 1_000;
	}

	/**
	 * The end of a recovery removes the missing members from the roster. Of a large one,
	 * only the last poll shows who is missing.
	 */
	private void noteMissing(HeartbeatReply before, HeartbeatReply next) {
		if (before.listsAllMembers() ? next.listsAllMembers() : graceMillis(before, before) < LAST_POLL_MILLIS) {
			before.members().stream().filter((member) -> !next.members().contains(member)).forEach(this.missing::add);
		}
		if (!before.listsAllMembers() || !next.listsAllMembers()) {
			this.missing.add(HeartbeatReply.UNLISTED);
		}
	}

	/** Logs a new phase, a new epoch, or the progress of a reclaim. */
	void transition(String gate, Transition transition) {
		if (logger.isDebugEnabled()) {
			HeartbeatReply last = transition.last();
			log(() -> logger.debug("{}: {} -> {} in epoch {}, waiting for {}", gate, transition.from(), transition.to(),
					last.isKnown() ? last.epoch() : "none", awaited(transition)));
		}
	}

	private String awaited(Transition transition) {
		HeartbeatReply last = transition.last();
		return switch (transition.to()) {
			case STARTING -> "the next use of the store";
			case RECLAIMING -> "server " + last.server() + " to restore " + transition.unreclaimed() + " locks";
			case WAITING -> "all of " + instances(last.members()) + " to reclaim, for at most "
					+ Math.max(0, graceMillis(last, last)) + " ms";
			case OPEN -> "nothing";
		};
	}

	private static List<String> instances(Collection<String> members) {
		return members.stream().map((member) -> member.substring(member.indexOf(' ') + 1)).toList();
	}

	/** Logs the first failure after a heartbeat, and not each retry. */
	synchronized void roundFailed(String gate, Throwable failure) {
		if (logger.isDebugEnabled() && this.failingGates.add(gate)) {
			log(() -> logger.debug("{}: a heartbeat or a reclaim has failed: {}", gate, failure.getMessage()));
		}
	}

	void modeChanged(String mode) {
		if (logger.isDebugEnabled()) {
			log(() -> logger.debug("Recovery is {}", mode));
		}
	}

	synchronized void reclaimed(int locks) {
		this.reclaimed += locks;
	}

	/** Records a lock that someone else may have had, also outside a recovery. */
	synchronized void missed() {
		this.begun = true;
		this.missed++;
	}

	synchronized boolean isInProgress() {
		return this.begun;
	}

	/** Reports the end of a recovery, and returns whether one was in progress. */
	synchronized boolean end() {
		if (!this.begun) {
			return false;
		}
		long millis = TimeUnit.NANOSECONDS.toMillis(this.time.nanos() - this.begunAt);
		long locks = this.reclaimed;
		long lost = this.missed;
		boolean unlisted = this.missing.remove(HeartbeatReply.UNLISTED);
		List<String> names = instances(this.missing);
		RecoveryOutcome outcome = (lost > 0) ? RecoveryOutcome.MISSED
				: names.isEmpty() ? RecoveryOutcome.COMPLETE : RecoveryOutcome.TIMEOUT;
		log(switch (outcome) {
			case COMPLETE -> () -> logger.info("Recovery ended after {} ms: this instance reclaimed {} locks, and {}",
					millis, locks,
					unlisted ? "the grace period has passed, as expected when Redis loses the roster of a large fleet"
							: "all instances returned");
			case TIMEOUT -> () -> logger.warn(
					"Recovery ended by timeout after {} ms: this instance reclaimed {} locks, and {}{} did not return. If "
							+ "they are still running, their locks may have a second holder",
					millis, locks, unlisted ? "at least " : "", names);
			case MISSED ->
				() -> logger.warn("Redis granted locks before this instance arrived, which could not reclaim {} locks. "
						+ "They may have had a second holder, and count as lost. If reaching a new master takes longer than the grace period, "
						+ "increase distributed-lock.redis.recovery.grace-period", lost);
		});
		this.counts.merge(outcome, 1L, Long::sum);
		this.begun = false;
		this.missed = 0;
		this.missing.clear();
		return true;
	}

	synchronized long count(RecoveryOutcome outcome) {
		return this.counts.getOrDefault(outcome, 0L);
	}

	/** Not on a client thread, which must not block on logging. */
	private void log(Runnable line) {
		Runnable ignored = this.time.after(0, line);
	}

}
