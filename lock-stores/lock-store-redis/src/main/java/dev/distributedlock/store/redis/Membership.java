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
	 * the epoch.
	 */

	/** The generation of a call that must wait. */
	static final int NOT_READY = -1;

	private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	/** Two epochs within this time suggest that connections lead to different servers. */
	private static final long FLAPPING_NANOS = TimeUnit.SECONDS.toNanos(2);

	/** No gate admits this argument. */
	private static final String NO_EPOCH = "\u00010";

	/** The position of the first member in the reply to a heartbeat. */
	private static final int MEMBERS = 4;

	// This and the following fields are guarded by 'this'.
	private final Claims claims = new Claims();

	private final List<GatedCall<?>> waiting = new ArrayList<>();

	private final Recovery recovery;

	private final List<String> keys;

	private Heartbeat last = Heartbeat.NONE;

	/** Changes with the epoch, which may later return to an earlier value. */
	private int generation;

	private long changedAt;

	private boolean reclaimed;

	/** The exchange in progress, or the last one. It does not fail. */
	private CompletableFuture<Boolean> exchange = CompletableFuture.completedFuture(true);

	/** Whether the next exchange is scheduled before its regular time. */
	private boolean polling;

	/** The epoch as the scripts expect it. */
	private volatile String argument = NO_EPOCH;

	Membership(Recovery recovery, List<String> keys) {
		this.recovery = recovery;
		this.keys = keys;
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
		return this.last.recovering;
	}

	synchronized boolean isBusy() {
		return !this.exchange.isDone();
	}

	/** Adds the gate and the current epoch to a script. */
	ScriptCall gate(ScriptCall call) {
		return call.with(this.keys.get(0), this.argument);
	}

	/** Returns the generation in which a call may be sent now, or {@link #NOT_READY}. */
	synchronized int admit(boolean grants) {
		boolean ready = this.reclaimed && !(grants && this.last.recovering);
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

	synchronized void ended(String owner, long token) {
		this.claims.ended(owner, token);
	}

	synchronized void removeAbandoned() {
		this.claims.removeAbandoned(now());
	}

	void investigate() {
		this.recovery.investigate(this.keys.get(0));
	}

	/** Resumes a call after the next heartbeat. */
	void await(GatedCall<?> call) {
		boolean planned;
		synchronized (this) {
			this.waiting.add(call);
			planned = this.polling && this.last.recovering;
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
		List<String> arguments;
		synchronized (this) {
			arguments = this.recovery.heartbeat(this.last, this.reclaimed);
			arguments.addAll(withMembers ? this.last.members() : List.of());
		}
		return this.recovery.send(LockScript.HEARTBEAT, this.keys, arguments).thenCompose((reply) -> {
			if (reply.size() >= MEMBERS) {
				return onHeartbeat(reply);
			}
			if ((Long) reply.get(0) == 1) {
				return send(true);
			}
			this.recovery.switchOff("the server rejects redis.set_repl");
			return CompletableFuture.completedStage(true);
		});
	}

	private CompletionStage<Boolean> onHeartbeat(List<Object> reply) {
		long now = now();
		Heartbeat before;
		Heartbeat next;
		boolean flaps = false;
		int missed = 0;
		List<Held> held = null;
		synchronized (this) {
			before = this.last;
			next = before.followedBy(reply);
			this.last = next;
			if (!next.epoch().equals(before.epoch())) {
				flaps = before.isKnown() && this.changedAt != 0 && now - this.changedAt < FLAPPING_NANOS;
				this.changedAt = before.isKnown() ? now | 1 : 0;
				adopt('\u0001' + next.epoch(), before.isKnown());
			}
			if (!this.reclaimed && next.recovering) {
				held = this.claims.held(now);
			}
			else if (!this.reclaimed) {
				this.reclaimed = true;
				missed = (before.recovering || before.isLeftFor(next)) ? this.claims.doubt(now) : 0;
			}
		}
		this.recovery.observed(before, next, missed);
		if (flaps) {
			investigate();
		}
		return (held != null) ? reclaim(held) : CompletableFuture.completedStage(true);
	}

	private void adopt(String epoch, boolean leavesMaster) {
		this.argument = epoch;
		this.reclaimed = false;
		this.generation = (this.generation + 1) & Integer.MAX_VALUE;
		if (leavesMaster) {
			this.claims.masterChanged();
		}
	}

	private CompletionStage<Boolean> reclaim(List<Held> held) {
		CompletionStage<Long> restored = CompletableFuture.completedStage(0L);
		for (int from = 0; from < held.size(); from += Renewals.LARGEST) {
			List<Held> some = held.subList(from, Math.min(held.size(), from + Renewals.LARGEST));
			restored = restored.thenCompose((sum) -> this.recovery.reclaim(some).thenApply((more) -> sum + more));
		}
		return restored.thenCompose((count) -> {
			synchronized (this) {
				this.reclaimed = true;
			}
			resumeWaiting(null);
			return this.recovery.reclaimed(count);
		}).thenCompose((released) -> send(false));
	}

	private void finish(CompletableFuture<Boolean> ended, @Nullable Throwable thrown) {
		Throwable failure = (thrown != null) ? this.recovery.failed(RedisErrors.unwrapped(thrown)) : null;
		boolean polls;
		synchronized (this) {
			polls = !this.polling && isGated()
					&& ((thrown != null) ? RedisErrors.isRetryable(thrown) : this.last.recovering);
			this.polling |= polls;
		}
		if (failure != null && RedisErrors.isShutDown(failure)) {
			// The end of this exchange lets the instance leave. That would resend these
			// calls, which would join again and fail in the same way, without end.
			resumeWaiting(failure);
		}
		ended.complete(true);
		if (polls) {
			this.recovery.after((failure != null) ? RETRY_NANOS : POLL_NANOS, this::poll);
		}
		resumeWaiting(failure);
		this.recovery.settle();
	}

	private void poll() {
		synchronized (this) {
			this.polling = false;
		}
		CompletionStage<?> ignored = beat();
	}

	/** Sends the waiting calls again, or fails them. */
	private void resumeWaiting(@Nullable Throwable failure) {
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
				this.last = Heartbeat.NONE;
				adopt(NO_EPOCH, /* leavesMaster= */ true);
			}
			return this.recovery.send(LockScript.HEARTBEAT, this.keys, List.of(this.recovery.member()));
		}).whenComplete((reply, failure) -> {
			leaving.complete(true);
			resumeWaiting(null);
		});
	}

	/**
	 * The reply to a heartbeat.
	 *
	 * @param gate the epoch, followed by the start time during a recovery
	 * @param recovering whether a recovery is in progress
	 * @param server the replication id of the server, {@code -} if it does not tell
	 * @param version changes with the members
	 * @param micros the time of the server
	 * @param members the instances in the roster
	 */
	record Heartbeat(String gate, boolean recovering, String server, String version, long micros,
			List<String> members) {

		static final Heartbeat NONE = new Heartbeat("", false, "", "", 0, List.of());

		Heartbeat followedBy(List<Object> reply) {
			String state = (String) reply.get(0);
			return new Heartbeat(state, state.contains(" "), (String) reply.get(1), (String) reply.get(2),
					Long.parseLong((String) reply.get(3)), (reply.size() == MEMBERS) ? this.members
							: reply.stream().skip(MEMBERS).map(String.class::cast).toList());
		}

		boolean isKnown() {
			return !this.gate.isEmpty();
		}

		String epoch() {
			return this.recovering ? this.gate.substring(0, this.gate.indexOf(' ')) : this.gate;
		}

		/** Returns the server's time at which the current recovery began. */
		long sinceMicros() {
			return Long.parseLong(this.gate.substring(this.gate.indexOf(' ') + 1));
		}

		/** Returns whether a later reply may come from another server. */
		boolean isLeftFor(Heartbeat next) {
			return isKnown() && (this.server.equals("-") || !this.server.equals(next.server));
		}

	}

}
