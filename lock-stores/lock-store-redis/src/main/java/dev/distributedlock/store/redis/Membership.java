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

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.internal.call.CommandGroup;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.StoreListener.Grant;
import dev.distributedlock.store.redis.Claims.Held;
import dev.distributedlock.store.redis.Claims.Recorder;
import org.jspecify.annotations.Nullable;

/**
 * This instance's membership in the roster of one server, or of one bucket in a cluster:
 * its epoch, its claims, and the calls that wait for a recovery. Thread-safe.
 */
final class Membership {

	/*-
	 * One exchange with the server is in progress at a time: a heartbeat and, in a new
	 * epoch, the reclaim and a second heartbeat that reports it. Only that exchange changes
	 * the epoch. A long reclaim sends heartbeats between its batches, so that the gate does not
	 * expire. If an exchange fails, the next one continues the reclaim.
	 *
	 * A grant can be renewed as soon as it is reclaimed. A release waits for the whole reclaim:
	 * it could grant the lock to a waiter while another shared grant of this instance is missing.
	 */

	/** The generation of a call that must wait. */
	static final int NOT_READY = -1;

	private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	/** Two epochs within this time suggest that connections lead to different servers. */
	private static final long FLAPPING_NANOS = TimeUnit.SECONDS.toNanos(2);

	/** No gate admits this argument. */
	private static final String NO_EPOCH = "\u00010";

	// This and the following fields are guarded by 'this'.
	private final Claims claims = new Claims();

	private final List<GatedCall<?>> waiting = new ArrayList<>();

	private final Recovery recovery;

	private final List<String> keys;

	private final String gate;

	private HeartbeatReply last = HeartbeatReply.NONE;

	/** When the heartbeat with that reply was sent. */
	private Pulse answered = new Pulse(0, 0);

	/** Changes with the epoch, which may later return to an earlier value. */
	private int generation;

	private long changedAt;

	private Reclaim reclaim = new Reclaim(this.claims, HeartbeatReply.NONE);

	private boolean reclaimed;

	/** The exchange in progress, or the last one. It does not fail. */
	private CompletableFuture<Boolean> exchange = CompletableFuture.completedFuture(true);

	/** Whether a failed exchange is repeated before its regular time. */
	private boolean retrying;

	/** The epoch as the scripts expect it. */
	private volatile String argument = NO_EPOCH;

	Membership(Recovery recovery, List<String> keys) {
		this.recovery = recovery;
		this.keys = keys;
		this.gate = keys.get(0);
	}

	long now() {
		return this.recovery.now();
	}

	boolean isGated() {
		return this.recovery.isOn();
	}

	boolean hasJoined() {
		return !this.argument.equals(NO_EPOCH);
	}

	synchronized boolean isRecovering() {
		return this.last.recovering();
	}

	synchronized boolean isBusy() {
		return !this.exchange.isDone();
	}

	/** Returns whether this instance has adopted its epoch after a clock reading. */
	synchronized boolean hasChangedAfter(long nanos) {
		return this.changedAt != 0 && this.changedAt - nanos > 0;
	}

	/** Adds the gate and the current epoch to a script. */
	ScriptCall gate(ScriptCall call) {
		return call.with(this.gate, this.argument);
	}

	/** Returns the generation in which a call may be sent now, or {@link #NOT_READY}. */
	synchronized int admit(boolean grants, @Nullable String renewedOwner) {
		boolean ready = this.reclaimed ? !(grants && this.last.recovering())
				: renewedOwner != null && this.reclaim.isCompleteFor(renewedOwner);
		return (ready || !isGated()) ? this.generation : NOT_READY;
	}

	/** Records a result, unless the epoch has changed since its command was sent. */
	synchronized <T> boolean record(int sentIn, Recorder<T> recorder, T result) {
		if (sentIn == this.generation && this.recovery.isEnabled()) {
			recorder.record(this.claims, result, now());
		}
		return sentIn == this.generation;
	}

	synchronized void expect(AcquireCommand command) {
		if (command.waiting() && this.recovery.isEnabled()) {
			this.claims.expect(command, now());
		}
	}

	synchronized boolean granted(Grant grant) {
		return this.claims.granted(grant, now());
	}

	synchronized boolean releasing(String owner) {
		return this.claims.releasing(owner);
	}

	synchronized void ended(String owner, long token) {
		this.claims.ended(owner, token);
	}

	/** Returns whether a grant counts as lost, although the server may have it. */
	synchronized boolean isLost(String owner) {
		return this.claims.isLost(owner);
	}

	synchronized void removeAbandoned() {
		this.claims.removeAbandoned(now());
	}

	void investigate() {
		this.recovery.investigate(this.gate);
	}

	/** Resumes a call after the next heartbeat. */
	void await(GatedCall<?> call, boolean grants) {
		boolean planned;
		synchronized (this) {
			this.waiting.add(call);
			planned = grants && this.last.recovering();
		}
		this.recovery.start();
		if (this.recovery.isClosed()) {
			resumeWaiting(Recovery.closed());
		}
		else if (!planned) {
			CompletionStage<?> ignored = beat();
		}
	}

	/**
	 * Sends a heartbeat, unless one is in progress.
	 * @return completes when it has succeeded or failed
	 */
	CompletableFuture<Boolean> beat() {
		CompletableFuture<Boolean> started = new CompletableFuture<>();
		synchronized (this) {
			if (!this.exchange.isDone() || !this.recovery.isStarted()) {
				return this.exchange;
			}
			this.exchange = started;
		}
		CompletionStage<?> ignored = CompletableFuture.completedStage(this.recovery)
			.thenCompose(Recovery::prepare)
			.thenCompose((possible) -> possible ? send(false) : CompletableFuture.completedStage(true))
			.whenComplete((done, failure) -> finish(started, failure));
		return started;
	}

	private CompletionStage<Boolean> send(boolean withMembers) {
		Pulse sent = this.recovery.pulse();
		List<String> arguments;
		synchronized (this) {
			arguments = this.recovery.heartbeat(this.last, this.reclaimed,
					sent.isPausedSince(this.answered, this.recovery.periodNanos()));
			arguments.addAll(withMembers ? this.last.members() : List.of());
		}
		return this.recovery.sendHeartbeat(this.keys, arguments, new CompletableFuture<>()).thenCompose((reply) -> {
			if (reply.size() >= HeartbeatReply.MEMBERS) {
				return onHeartbeat(reply, sent);
			}
			if ((Long) reply.get(0) == 1) {
				return send(true);
			}
			this.recovery.switchOff("the server rejects redis.set_repl");
			return CompletableFuture.completedStage(true);
		});
	}

	private CompletionStage<Boolean> onHeartbeat(List<Object> reply, Pulse sent) {
		long now = now();
		HeartbeatReply before;
		HeartbeatReply next;
		boolean flaps = false;
		boolean reclaims;
		synchronized (this) {
			before = this.last;
			next = before.followedBy(reply, now);
			this.answered = sent;
			this.last = next;
			if (next.replaces(before)) {
				flaps = !next.epoch().equals(before.epoch()) && before.isKnown() && this.changedAt != 0
						&& now - this.changedAt < FLAPPING_NANOS;
				this.changedAt = before.isKnown() ? now | 1 : 0;
				adopt('\u0001' + next.epoch(), before.isKnown());
			}
			reclaims = !this.reclaimed;
		}
		this.recovery.observed(before, next);
		if (flaps) {
			investigate();
		}
		return reclaims ? reclaimBatch(before.isKnown()) : CompletableFuture.completedStage(true);
	}

	private void adopt(String epoch, boolean leavesMaster) {
		this.argument = epoch;
		this.reclaim = new Reclaim(this.claims, this.last);
		this.reclaimed = false;
		this.generation = (this.generation + 1) & Integer.MAX_VALUE;
		if (leavesMaster) {
			this.claims.masterChanged();
		}
	}

	private CompletionStage<Boolean> reclaimBatch(boolean rejoins) {
		List<Held> batch;
		HeartbeatReply origin;
		synchronized (this) {
			batch = this.reclaim.selectBatch(now());
			origin = this.reclaim.origin();
		}
		return batch.isEmpty() ? onBatch(batch, rejoins)
				: this.recovery.reclaim(batch, origin, this::lose).thenCompose((done) -> onBatch(batch, rejoins));
	}

	private CompletionStage<Boolean> onBatch(List<Held> batch, boolean rejoins) {
		boolean complete;
		boolean heartbeatDue;
		synchronized (this) {
			this.reclaim.answered(batch);
			complete = this.reclaim.isComplete();
			this.reclaimed = complete;
			heartbeatDue = now() - this.answered.nanos() >= this.recovery.periodNanos();
		}
		resumeWaiting(null);
		if (!complete) {
			return heartbeatDue ? send(false) : reclaimBatch(rejoins);
		}
		CompletionStage<?> released = rejoins ? this.recovery.resendReleases() : CompletableFuture.completedStage(true);
		return isRecovering() ? released.thenCompose((resent) -> send(false)) : CompletableFuture.completedStage(true);
	}

	private synchronized boolean lose(Held held) {
		return this.claims.lose(held);
	}

	private void finish(CompletableFuture<Boolean> ended, @Nullable Throwable thrown) {
		Throwable failure = (thrown != null) ? this.recovery.failed(RedisErrors.unwrapped(thrown)) : null;
		boolean retries;
		synchronized (this) {
			retries = !this.retrying && isGated() && thrown != null && RedisErrors.isRetryable(thrown);
			this.retrying |= retries;
			if (thrown != null && !this.reclaimed) {
				this.reclaim.failed();
			}
		}
		if (failure != null && RedisErrors.isShutDown(failure)) {
			// The end of this exchange lets the instance leave. That would resend these
			// calls, which would join again and fail in the same way, without end.
			resumeWaiting(failure);
		}
		ended.complete(true);
		if (retries) {
			this.recovery.after(RETRY_NANOS, this::retry);
		}
		resumeWaiting(failure);
		this.recovery.settle();
	}

	private void retry() {
		synchronized (this) {
			this.retrying = false;
		}
		CompletionStage<?> ignored = beat();
	}

	/** Sends the waiting calls again, or fails them. */
	void resumeWaiting(@Nullable Throwable failure) {
		List<GatedCall<?>> calls;
		synchronized (this) {
			calls = List.copyOf(this.waiting);
			this.waiting.clear();
		}
		long now = now();
		CommandGroup.send(() -> {
			calls.forEach((call) -> call.resume(failure, now));
			return true;
		});
	}

	/** Leaves the roster, so that no recovery waits for this instance. */
	CompletionStage<?> leave() {
		CompletableFuture<Boolean> leaving = new CompletableFuture<>();
		CompletionStage<Boolean> pending;
		synchronized (this) {
			pending = this.exchange;
			this.exchange = leaving;
		}
		return pending.thenCompose((done) -> {
			synchronized (this) {
				if (!this.last.isKnown()) {
					return CompletableFuture.completedStage(List.of());
				}
				this.last = HeartbeatReply.NONE;
				adopt(NO_EPOCH, /* leavesMaster= */ true);
			}
			return this.recovery.send(LockScript.HEARTBEAT, this.keys, List.of(this.recovery.member()));
		}).whenComplete((reply, failure) -> {
			leaving.complete(true);
			resumeWaiting(null);
		});
	}

}
