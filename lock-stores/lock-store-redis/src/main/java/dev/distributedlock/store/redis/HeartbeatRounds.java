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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.distributedlock.LockKey;
import dev.distributedlock.internal.StoreRecoveringException;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.redis.Claims.Held;
import dev.distributedlock.store.redis.MembershipState.Step;
import dev.distributedlock.store.redis.MembershipState.Transition;
import org.jspecify.annotations.Nullable;

/**
 * Drives a {@link MembershipState}: sends what a transition asks for, and passes the
 * reply to the next event. Thread-safe.
 */
final class HeartbeatRounds {

	/*-
	 * A round is a heartbeat and all that follows from it: in a new epoch, the reclaim and a
	 * second heartbeat that reports it. One round is in progress at a time, and only a round
	 * changes the phase or the epoch.
	 */

	private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	private static final CompletionStage<Boolean> DONE = CompletableFuture.completedStage(true);

	private final AtomicBoolean retryPlanned = new AtomicBoolean();

	private final List<String> roster;

	private final String gate;

	private final MembershipState state;

	private final PostponedCalls postponed;

	private final RecoveryCommands commands;

	private final RecoveryMode mode;

	private final HeartbeatTimer timer;

	private final Timeline time;

	private final RecoveryReport report;

	private final Listener listener;

	/** The round in progress, or the last one. It does not fail. Guarded by 'this'. */
	private CompletableFuture<Boolean> round = CompletableFuture.completedFuture(true);

	HeartbeatRounds(List<String> roster, MembershipState state, PostponedCalls postponed, RecoveryCommands commands,
			RecoveryMode mode, HeartbeatTimer timer, Timeline time, RecoveryReport report, Listener listener) {
		this.roster = roster;
		this.gate = roster.get(0);
		this.state = state;
		this.postponed = postponed;
		this.commands = commands;
		this.mode = mode;
		this.timer = timer;
		this.time = time;
		this.report = report;
		this.listener = listener;
	}

	/**
	 * Begins a round, unless one is in progress.
	 * @return completes when it has succeeded or failed
	 */
	CompletableFuture<Boolean> begin() {
		CompletableFuture<Boolean> begun = new CompletableFuture<>();
		synchronized (this) {
			if (isInProgress() || !this.timer.isRunning()) {
				return this.round;
			}
			this.round = begun;
		}
		CompletionStage<?> ignored = CompletableFuture.completedStage(this.commands)
			.thenCompose(RecoveryCommands::checkForShards)
			.thenCompose((possible) -> send(possible ? Step.HEARTBEAT : Step.NONE))
			.whenComplete((done, failure) -> end(begun, (failure != null) ? RedisErrors.unwrapped(failure) : null));
		return begun;
	}

	private CompletionStage<Boolean> send(Step step) {
		return switch (step) {
			case NONE -> DONE;
			case HEARTBEAT -> heartbeat(/* withMembers= */ false);
			case RECLAIM -> reclaim();
			case INVESTIGATE_AND_RECLAIM -> {
				investigate();
				yield reclaim();
			}
			case RESEND_RELEASES -> {
				CompletionStage<?> ignored = this.commands.resendReleases();
				yield DONE;
			}
			case RESEND_RELEASES_AND_HEARTBEAT ->
				this.commands.resendReleases().thenCompose((resent) -> send(Step.HEARTBEAT));
			case RETRY_RELEASES -> {
				this.commands.retryReleases();
				yield DONE;
			}
			case LEAVE -> this.commands.leave(this.roster);
		};
	}

	private CompletionStage<Boolean> heartbeat(boolean withMembers) {
		Pulse sent = this.timer.pulse();
		return this.commands.heartbeat(this.roster, this.state.status(sent), withMembers).thenCompose((reply) -> {
			if (reply.size() >= HeartbeatReply.MEMBERS) {
				Transition transition = this.state.onHeartbeat(reply, sent, this.time.nanos());
				this.mode.onHeartbeat();
				this.report.heartbeat(this.gate, transition);
				this.listener.onHeartbeat(transition.previous(), transition.last());
				return send(transition.next());
			}
			if ((Long) reply.get(0) == 1) {
				return heartbeat(/* withMembers= */ true);
			}
			this.mode.switchOff("the server rejects redis.set_repl");
			return DONE;
		});
	}

	private CompletionStage<Boolean> reclaim() {
		MembershipState.Batch batch = this.state.selectBatch(this.time.nanos());
		return this.commands.reclaim(batch, this.gate, this.state.epochArgument()).thenCompose((refused) -> {
			this.report.reclaimed(batch.grants().size() - refused.size());
			for (Held held : refused) {
				if (this.state.onRefusal(held)) {
					this.listener.onLoss(held.command().key(), held.command().owner());
					this.report.missed();
				}
			}
			Transition transition = this.state.onReclaim(batch, this.time.nanos());
			this.report.transition(this.gate, transition);
			this.postponed.resume(null);
			return send(transition.next());
		});
	}

	private void end(CompletableFuture<Boolean> ended, @Nullable Throwable failure) {
		Throwable forCalls = (failure != null) ? onFailure(failure) : null;
		ended.complete(true);
		if (failure != null && this.mode.isOn() && RedisErrors.isRetryable(failure)
				&& !this.retryPlanned.getAndSet(true)) {
			Runnable ignored = this.time.after(RETRY_NANOS, this::retry);
		}
		this.postponed.resume(forCalls);
		this.listener.onEnd();
	}

	/** Returns the failure for the calls that wait, {@code null} if they may continue. */
	private @Nullable Throwable onFailure(Throwable failure) {
		this.state.onFailure();
		this.report.roundFailed(this.gate, failure);
		if (failure instanceof StoreRecoveringException) {
			return null;
		}
		if (RedisErrors.isShutDown(failure)) {
			this.listener.onShutdown();
			// The end of this round lets the instance leave. That would resend these
			// calls, which would join again and fail in the same way, without end.
			this.postponed.resume(failure);
			return failure;
		}
		this.mode.onFailure(failure);
		return this.mode.isOn() ? failure : null;
	}

	private void retry() {
		this.retryPlanned.set(false);
		CompletionStage<?> ignored = begin();
	}

	/**
	 * Leaves the roster after the current round, so that no recovery waits for this
	 * instance.
	 */
	CompletableFuture<?> leave() {
		CompletableFuture<Boolean> leaving = new CompletableFuture<>();
		CompletableFuture<Boolean> current;
		synchronized (this) {
			current = this.round;
			this.round = leaving;
		}
		return current.thenCompose((done) -> {
			Transition transition = this.state.onLeave();
			this.report.transition(this.gate, transition);
			return send(transition.next());
		}).whenComplete((left, failure) -> {
			leaving.complete(true);
			this.postponed.resume(null);
		});
	}

	void investigate() {
		this.commands.investigate(this.gate);
	}

	synchronized boolean isInProgress() {
		return !this.round.isDone();
	}

	/**
	 * Receives the events of a round that concern the whole store, outside any monitor.
	 */
	interface Listener {

		void onHeartbeat(HeartbeatReply previous, HeartbeatReply last);

		/** Called when the server has refused to restore a grant that is in use. */
		void onLoss(LockKey key, String owner);

		/** Called when a round has succeeded or failed. */
		void onEnd();

		/** Called when the client turns out to be closed for good. */
		void onShutdown();

	}

}
