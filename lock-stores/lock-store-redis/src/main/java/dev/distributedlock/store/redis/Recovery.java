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
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.distributedlock.LockKey;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.concurrent.TimerThread;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreListeners;

/**
 * Keeps locks across failovers and restarts: a new master grants nothing until all
 * instances have reclaimed their locks, or a grace period has passed. NFS (RFC 7530,
 * section 9.6.2) and Chubby (Burrows, 2006, section 2.9) recover in the same way.
 * <p>
 * This class assembles, starts and stops the parts, none of which refers to it.
 * {@code docs/internals/recovery.md} describes them. Thread-safe.
 */
final class Recovery {

	private static final long JOIN_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final long LEAVE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	private final StoreListeners listeners = new StoreListeners();

	private final StoreListeners lossListeners = new StoreListeners();

	private final RedisTransport transport;

	private final RedisKeys keys;

	private final Timeline time;

	private final RecoveryReport report;

	private final RecoveryMode mode;

	private final HeartbeatTimer timer;

	private final RecoveryCommands commands;

	private final Membership[] memberships;

	private final HeartbeatSchedule schedule;

	// This and the following field are guarded by 'this'.
	private CompletionStage<?> joined = CompletableFuture.completedStage(true);

	private CompletableFuture<Boolean> left = CompletableFuture.completedFuture(true);

	Recovery(RedisTransport transport, RedisKeys keys, Colocation colocation, RecentReleases releases, ServerInfo facts,
			RecoveryOptions options, Timeline time) {
		int rosters = transport.isCluster() ? RedisKeys.BUCKETS : 1;
		this.transport = transport;
		this.keys = keys;
		this.time = time;
		this.report = new RecoveryReport(time, options.gracePeriod());
		this.mode = new RecoveryMode(options.enabled(), this.report::modeChanged);
		this.timer = new HeartbeatTimer(time, rosters);
		this.commands = new RecoveryCommands(transport, keys, colocation, releases, facts, options, this.mode,
				this.timer, time);
		this.memberships = IntStream.range(0, rosters)
			.mapToObj(keys::roster)
			.map(this::newMembership)
			.toArray(Membership[]::new);
		this.schedule = new HeartbeatSchedule(List.of(this.memberships), this.mode, time, this::endIfSettled);
	}

	private Membership newMembership(List<String> roster) {
		MembershipState state = new MembershipState(this.timer.periodNanos);
		PostponedCalls postponed = new PostponedCalls(this.time);
		HeartbeatRounds rounds = new HeartbeatRounds(roster, state, postponed, this.commands, this.mode, this.timer,
				this.time, this.report, new RoundEvents());
		return new Membership(roster.get(0), state, rounds, postponed, this.mode, this.time, () -> {
			start();
			return !this.timer.isClosed();
		});
	}

	/** Returns the membership for a lock, and joins the rosters if necessary. */
	Membership of(LockKey key) {
		if (!this.timer.isRunning() && this.mode.isEnabled()) {
			start();
		}
		return membership(key);
	}

	Membership membership(LockKey key) {
		return this.memberships[(this.memberships.length > 1) ? RedisKeys.bucket(key) : 0];
	}

	/** Sends a script that includes the gate, with the epoch of this instance. */
	void send(ScriptCall call) {
		int bucket = (this.memberships.length > 1) ? this.keys.bucketOf(call.keys().get(0)) : 0;
		this.transport.send(this.memberships[bucket].gate(call));
	}

	/** Adds a listener for messages, of which it gets only those that are safe to use. */
	Subscription subscribe(StoreListener listener) {
		Messages filter = new Messages(listener);
		Subscription messages = this.transport.subscribe(filter);
		Subscription ends = this.listeners.add(new StoreListener() {

			@Override
			public void resumed() {
				// Otherwise the engine would expect messages, and poll too seldom.
				if (filter.subscribed) {
					listener.resumed();
				}
			}

		});
		return () -> {
			ends.close();
			messages.close();
		};
	}

	Subscription addLossListener(StoreListener listener) {
		return this.lossListeners.add(listener);
	}

	/** Begins the heartbeats, unless they have begun. */
	void start() {
		CompletableFuture<Boolean> first;
		synchronized (this) {
			if (!this.mode.isEnabled() || !this.timer.start(this.schedule::onTick)) {
				return;
			}
			first = this.time.completeOnTimeout(new CompletableFuture<>(), false, JOIN_NANOS);
			this.joined = first;
		}
		CompletionStage<?> ignored = this.schedule.beginRounds((any) -> true).thenRun(() -> first.complete(true));
	}

	/**
	 * Completes when the first heartbeats have succeeded or failed, or after a second.
	 */
	synchronized CompletionStage<?> joined() {
		return this.joined;
	}

	/**
	 * Ends the heartbeats and leaves the rosters, waiting only briefly for that. The next
	 * command joins them again.
	 */
	CompletableFuture<?> stop() {
		return leave(this.timer::stop);
	}

	/** Stops for good. */
	CompletionStage<?> close() {
		return leave(this.timer::close).thenRun(() -> {
			this.mode.close();
			if (this.time instanceof TimerThread thread) {
				thread.close();
			}
		});
	}

	/**
	 * Also waits for an earlier call, whose timeout would not fire on a closed timeline.
	 */
	private CompletableFuture<?> leave(BooleanSupplier stopTimer) {
		CompletableFuture<Boolean> result = new CompletableFuture<>();
		synchronized (this) {
			if (!stopTimer.getAsBoolean()) {
				return this.left;
			}
			this.left = this.time.completeOnTimeout(result, false, LEAVE_NANOS);
		}
		CompletionStage<?> ignored = CompletableFuture
			.allOf(Stream.of(this.memberships).map((it) -> it.rounds.leave()).toArray(CompletableFuture<?>[]::new))
			.handle((done, failure) -> result.complete(true));
		return result;
	}

	/** Ends the report and wakes the waiters, if the last bucket has recovered. */
	private void endIfSettled() {
		if (this.report.isInProgress() && this.schedule.isSettled() && this.report.end()) {
			this.listeners.publish(StoreListener::resumed);
		}
	}

	/** Returns the state for operators. */
	String describe() {
		return (this.mode.isOn() && this.report.isInProgress()) ? "in progress" : this.mode.describe();
	}

	long count(RecoveryOutcome outcome) {
		return this.report.count(outcome);
	}

	long now() {
		return this.time.nanos();
	}

	/** Returns the name of this instance in the roster. */
	String member() {
		return this.commands.member;
	}

	private final class RoundEvents implements HeartbeatRounds.Listener {

		@Override
		public void onHeartbeat(HeartbeatReply previous, HeartbeatReply last) {
			Recovery.this.schedule.onHeartbeat(previous, last);
		}

		@Override
		public void onLoss(LockKey key, String owner) {
			Recovery.this.lossListeners.publish((listener) -> listener.lost(key, owner));
		}

		@Override
		public void onEnd() {
			endIfSettled();
		}

		/** A store that nobody closes must not keep its thread. */
		@Override
		public void onShutdown() {
			CompletionStage<?> ignored = stop();
		}

	}

	/** Records messages in the claims before the engine sees them. */
	private final class Messages implements StoreListener {

		private final StoreListener listener;

		private volatile boolean subscribed;

		Messages(StoreListener listener) {
			this.listener = listener;
		}

		@Override
		public void granted(Grant grant) {
			if (membership(grant.key()).granted(grant)) {
				this.listener.granted(grant);
			}
			else {
				this.listener.mayBeFree(grant.key());
			}
		}

		@Override
		public void revoked(LockKey key, String owner) {
			membership(key).ended(owner, LockStore.ANY_GRANT);
			this.listener.revoked(key, owner);
		}

		@Override
		public void mayBeFree(LockKey key) {
			this.listener.mayBeFree(key);
		}

		@Override
		public void resumed() {
			this.subscribed = true;
			this.listener.resumed();
		}

	}

}
