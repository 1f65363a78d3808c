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

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

import dev.distributedlock.internal.concurrent.Timeline;

/**
 * Decides which roster gets a heartbeat when. Thread-safe.
 */
final class HeartbeatSchedule {

	/*-
	 * A server has one gate and one roster. A cluster has them in each bucket, because
	 * buckets move and fail over separately. Their heartbeats take turns, and a change in one
	 * bucket causes a sweep: a heartbeat in the others. So an instance that waits for a
	 * recovery polls only one bucket at a time.
	 */

	private static final long SWEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	/** A sweep skips the buckets that have changed within this time. */
	private static final long SWEPT_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final long MIN_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	/** Lets a single instance reach all buckets before their rosters expire. */
	private static final long MAX_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

	/** For all instances together. */
	private static final int POLLS_PER_SECOND = 200;

	/** The time between two heartbeats while recovery is off. */
	private static final long REVIEW_NANOS = TimeUnit.SECONDS.toNanos(5);

	private final Set<Task> planned = ConcurrentHashMap.newKeySet();

	private final List<Membership> memberships;

	private final RecoveryMode mode;

	private final Timeline time;

	private final Runnable afterSweep;

	// The timer's thread uses these.
	private int polls;

	private long reviewedAt;

	HeartbeatSchedule(List<Membership> memberships, RecoveryMode mode, Timeline time, Runnable afterSweep) {
		this.memberships = memberships;
		this.mode = mode;
		this.time = time;
		this.afterSweep = afterSweep;
	}

	/** Sends the regular heartbeat whose turn it is. */
	void onTick(long tick) {
		Membership next = this.memberships.get((int) (tick % this.memberships.size()));
		if (tick / this.memberships.size() % 60 == 0) {
			next.removeAbandoned();
		}
		// During a recovery, the polls replace the regular heartbeats.
		if (this.mode.isOn() ? next.state.isRecovering() : this.time.nanos() - this.reviewedAt < REVIEW_NANOS) {
			return;
		}
		this.reviewedAt = this.time.nanos();
		CompletionStage<?> ignored = next.rounds.begin();
	}

	/** Plans the additional heartbeats that a reply calls for. */
	void onHeartbeat(HeartbeatReply previous, HeartbeatReply last) {
		if (previous.isKnown() && last.replaces(previous)) {
			planSweep(Task.SWEEP_AFTER_NEW_EPOCH, (state) -> !state.hasChangedAfter(this.time.nanos() - SWEPT_NANOS));
		}
		else if (previous.recovering() && !last.recovering()) {
			planSweep(Task.SWEEP_AFTER_RECOVERY, MembershipState::isRecovering);
		}
		if (last.recovering()) {
			long share = TimeUnit.SECONDS.toNanos(last.members().size()) / POLLS_PER_SECOND;
			planPoll(last.listsAllMembers() ? Math.max(share, MIN_POLL_NANOS) : MAX_POLL_NANOS);
		}
	}

	private void planSweep(Task sweep, Predicate<MembershipState> due) {
		if (this.memberships.size() > 1 && this.planned.add(sweep)) {
			Runnable unused = this.time.after(SWEEP_NANOS, () -> {
				CompletionStage<?> ignored = beginRounds(due);
				this.planned.remove(sweep);
				this.afterSweep.run();
			});
		}
	}

	CompletableFuture<?> beginRounds(Predicate<MembershipState> due) {
		return CompletableFuture.allOf(this.memberships.stream()
			.filter((membership) -> due.test(membership.state))
			.map((membership) -> membership.rounds.begin())
			.toArray(CompletableFuture<?>[]::new));
	}

	private void planPoll(long intervalNanos) {
		if (this.planned.add(Task.POLL)) {
			Runnable ignored = this.time.after(intervalNanos, () -> poll(intervalNanos));
		}
	}

	private void poll(long intervalNanos) {
		this.planned.remove(Task.POLL);
		List<Membership> recovering = this.memberships.stream().filter((it) -> it.state.isRecovering()).toList();
		if (this.mode.isOn() && !recovering.isEmpty()) {
			planPoll(intervalNanos);
			CompletionStage<?> ignored = recovering.get(Math.floorMod(this.polls++, recovering.size())).rounds.begin();
		}
		// Fails the calls that have waited for too long.
		recovering.forEach((membership) -> membership.postponed.resume(null));
	}

	/** Returns whether no roster is in a recovery, or may be about to report one. */
	boolean isSettled() {
		return !this.planned.contains(Task.SWEEP_AFTER_NEW_EPOCH) && (!this.mode.isOn()
				|| this.memberships.stream().noneMatch((it) -> it.state.isRecovering() || it.rounds.isInProgress()));
	}

	/** What is planned at most once at a time. */
	private enum Task {

		POLL, SWEEP_AFTER_NEW_EPOCH, SWEEP_AFTER_RECOVERY

	}

}
