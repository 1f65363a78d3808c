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
import java.util.concurrent.TimeUnit;

import dev.distributedlock.store.redis.Claims.Held;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a {@link Membership}. Its events read no clock and do no I/O: they
 * return what has changed, and what to send next. {@code docs/internals/recovery.md} has
 * the diagram. Thread-safe.
 */
final class MembershipState {

	/** The generation of a call that must wait. */
	static final int NOT_READY = -1;

	/** Two epochs within this time suggest that connections lead to different servers. */
	private static final long FLAPPING_NANOS = TimeUnit.SECONDS.toNanos(2);

	/** No gate admits this argument. */
	private static final String NO_EPOCH = "\u00010";

	/**
	 * Guarded by the monitor of this object, so that they change atomically with the
	 * epoch.
	 */
	final Claims claims = new Claims();

	private final long periodNanos;

	private Phase phase = Phase.STARTING;

	private HeartbeatReply previous = HeartbeatReply.NONE;

	private HeartbeatReply last = HeartbeatReply.NONE;

	/** When the heartbeat with the last reply was sent. */
	private Pulse lastSent = new Pulse(0, 0);

	private Reclaim reclaim = new Reclaim(this.claims, HeartbeatReply.NONE);

	/** Changes with the epoch, which may later return to an earlier value. */
	private int generation;

	/** When the epoch has replaced another one; zero for the first. */
	private long changedAt;

	private volatile String epochArgument = NO_EPOCH;

	MembershipState(long periodNanos) {
		this.periodNanos = periodNanos;
	}

	/** Processes the reply to a heartbeat. */
	synchronized Transition onHeartbeat(List<Object> reply, Pulse sent, long now) {
		this.previous = this.last;
		this.last = this.last.followedBy(reply, now);
		this.lastSent = sent;
		if (this.last.replaces(this.previous)) {
			return adopt(now);
		}
		return (this.phase == Phase.RECLAIMING) ? enter(Phase.RECLAIMING, Step.RECLAIM)
				: enter(this.last.recovering() ? Phase.WAITING : Phase.OPEN, Step.RETRY_RELEASES);
	}

	private Transition adopt(long now) {
		boolean flaps = this.previous.isKnown() && !this.last.epoch().equals(this.previous.epoch())
				&& hasChangedAfter(now - FLAPPING_NANOS);
		this.changedAt = this.previous.isKnown() ? now | 1 : 0;
		beginGeneration('\u0001' + this.last.epoch());
		return enter(Phase.RECLAIMING, flaps ? Step.INVESTIGATE_AND_RECLAIM : Step.RECLAIM);
	}

	private void beginGeneration(String epoch) {
		this.epochArgument = epoch;
		this.generation = (this.generation + 1) & Integer.MAX_VALUE;
		this.reclaim = new Reclaim(this.claims, this.last);
		if (this.previous.isKnown()) {
			this.claims.masterChanged();
		}
	}

	synchronized Batch selectBatch(long now) {
		return new Batch(this.reclaim.selectBatch(now), this.reclaim.origin());
	}

	/** Processes the refusal of a claim, and returns whether its grant was still held. */
	synchronized boolean onRefusal(Held held) {
		return this.claims.lose(held);
	}

	/** Processes the end of a batch, after its refusals. */
	synchronized Transition onReclaim(Batch batch, long now) {
		this.reclaim.answered(batch.grants());
		if (!this.reclaim.isComplete()) {
			// The gate must not expire during a long reclaim.
			boolean heartbeatDue = now - this.lastSent.nanos() >= this.periodNanos;
			return enter(Phase.RECLAIMING, heartbeatDue ? Step.HEARTBEAT : Step.RECLAIM);
		}
		boolean hadMaster = this.previous.isKnown();
		return this.last.recovering()
				? enter(Phase.WAITING, hadMaster ? Step.RESEND_RELEASES_AND_HEARTBEAT : Step.HEARTBEAT)
				: enter(Phase.OPEN, hadMaster ? Step.RESEND_RELEASES : Step.NONE);
	}

	/** Processes a failed command. The next round continues in the same phase. */
	synchronized void onFailure() {
		if (!hasReclaimed()) {
			this.reclaim.failed();
		}
	}

	/** Processes the end of the heartbeats. */
	synchronized Transition onLeave() {
		if (this.phase == Phase.STARTING) {
			return enter(Phase.STARTING, Step.NONE);
		}
		this.previous = this.last;
		this.last = HeartbeatReply.NONE;
		beginGeneration(NO_EPOCH);
		return enter(Phase.STARTING, Step.LEAVE);
	}

	private Transition enter(Phase next, Step step) {
		Transition transition = new Transition(this.phase, next, this.previous, this.last, this.reclaim.remaining(),
				step);
		this.phase = next;
		return transition;
	}

	/**
	 * Returns the generation in which a call may be sent now, or {@link #NOT_READY}.
	 * @param grants whether the call may grant a lock
	 * @param renewedOwner the owner whose grant it renews, if any
	 */
	synchronized int admit(boolean grants, @Nullable String renewedOwner) {
		// A release during the reclaim could pass the lock on while another shared grant
		// is missing.
		boolean admitted = this.phase == Phase.OPEN || (this.phase == Phase.WAITING && !grants)
				|| (this.phase == Phase.RECLAIMING && renewedOwner != null && this.reclaim.isCompleteFor(renewedOwner));
		return admitted ? this.generation : NOT_READY;
	}

	synchronized int generation() {
		return this.generation;
	}

	/** Returns the epoch as the scripts expect it. */
	String epochArgument() {
		return this.epochArgument;
	}

	/** Returns what a heartbeat tells the server. */
	synchronized Status status(Pulse now) {
		return new Status(this.last, hasReclaimed(), now.isPausedSince(this.lastSent, this.periodNanos));
	}

	private boolean hasReclaimed() {
		return this.phase == Phase.WAITING || this.phase == Phase.OPEN;
	}

	synchronized boolean hasJoined() {
		return this.phase != Phase.STARTING;
	}

	/** Returns whether the server was in a recovery at the last heartbeat. */
	synchronized boolean isRecovering() {
		return this.last.recovering();
	}

	/** Returns whether this instance has adopted its epoch after a clock reading. */
	synchronized boolean hasChangedAfter(long nanos) {
		return this.changedAt != 0 && this.changedAt - nanos > 0;
	}

	enum Phase {

		/** Has no epoch, and waits for the reply to a heartbeat. */
		STARTING,

		/** Has adopted an epoch, and waits until the server has restored its grants. */
		RECLAIMING,

		/** Waits until the other instances have reclaimed, or the grace period ends. */
		WAITING,

		/** The gate is open, and the server grants locks. */
		OPEN

	}

	/** What to send after an event. */
	enum Step {

		NONE, HEARTBEAT, RECLAIM, INVESTIGATE_AND_RECLAIM, RESEND_RELEASES, RESEND_RELEASES_AND_HEARTBEAT,
		RETRY_RELEASES, LEAVE

	}

	/**
	 * The result of an event.
	 *
	 * @param from the phase before it
	 * @param to the phase after it, which may be the same
	 * @param previous the reply before the last one
	 * @param last the last reply to a heartbeat
	 * @param unreclaimed how many grants have yet to be reclaimed
	 * @param next what to send
	 */
	record Transition(Phase from, Phase to, HeartbeatReply previous, HeartbeatReply last, int unreclaimed, Step next) {

	}

	/**
	 * The content of a heartbeat.
	 *
	 * @param last the last reply
	 * @param reclaimed whether all grants have been reclaimed in its epoch
	 * @param paused whether the process was paused for so long that the gate may have
	 * expired
	 */
	record Status(HeartbeatReply last, boolean reclaimed, boolean paused) {

	}

	/**
	 * Grants to reclaim with one script.
	 *
	 * @param grants the grants
	 * @param origin the reply with which the reclaim began
	 */
	record Batch(List<Held> grants, HeartbeatReply origin) {

	}

}
