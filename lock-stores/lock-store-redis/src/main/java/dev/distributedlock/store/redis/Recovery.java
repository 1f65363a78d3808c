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
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.internal.StoreRecoveringException;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.concurrent.TimerThread;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.LockStore.Subscription;
import dev.distributedlock.store.StoreListener;
import dev.distributedlock.store.StoreListeners;
import dev.distributedlock.store.redis.Claims.Held;
import dev.distributedlock.store.redis.Colocation.Scope;
import dev.distributedlock.store.redis.ScriptCall.Response;
import org.jspecify.annotations.Nullable;

/**
 * Keeps locks across failovers and restarts: a new master grants nothing until all
 * instances have reclaimed their locks, or a grace period has passed. NFS (RFC 7530,
 * section 9.6.2) and Chubby (Burrows, 2006, section 2.9) recover in the same way. The
 * model is {@code docs/internals/model/Recovery.tla}. Thread-safe.
 */
final class Recovery {

	/*-
	 * A server has one gate and one roster. A cluster has them in each bucket, because
	 * buckets move and fail over separately. Their heartbeats take turns, and a change in one
	 * bucket causes a heartbeat in the others. So an instance that waits for a recovery polls
	 * only one bucket at a time.
	 *
	 * Where recovery cannot work, scripts are sent without the gate. Claims are still
	 * recorded, so that it can be switched on again.
	 */

	private static final int CLUSTER_HEARTBEATS_PER_SECOND = 8;

	private static final long SWEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	/** A sweep skips the buckets that have changed within this time. */
	private static final long SWEPT_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final long MIN_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	/** Lets a single instance reach all buckets before their rosters expire. */
	private static final long MAX_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

	/** For all instances together. */
	private static final int POLLS_PER_SECOND = 200;

	private static final long RESEND_NANOS = TimeUnit.MILLISECONDS.toNanos(2_500);

	private static final long REVIEW_NANOS = TimeUnit.SECONDS.toNanos(5);

	/** How long a recovery waits for resent releases. The rest follow afterwards. */
	private static final long RELEASES_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	private static final long LEAVE_MILLIS = 500;

	private final Timeline timer;

	private final StoreListeners listeners = new StoreListeners();

	private final AtomicBoolean sweepPlanned = new AtomicBoolean();

	private final AtomicBoolean endPlanned = new AtomicBoolean();

	private final AtomicBoolean pollPlanned = new AtomicBoolean();

	private final AtomicLong ticks = new AtomicLong();

	private final AtomicBoolean investigating = new AtomicBoolean();

	private final RedisTransport transport;

	private final RedisKeys keys;

	private final Colocation colocation;

	private final RecentReleases releases;

	private final ServerInfo facts;

	private final RecoveryOptions options;

	private final RecoveryReport report;

	private final String member;

	private final List<Membership> memberships;

	private final long tickNanos;

	/** Cancels the heartbeats; {@code null} while there are none. */
	private volatile @Nullable Runnable ticking;

	/** Why recovery is off; {@code null} if it is on. */
	private volatile @Nullable String off;

	/** Whether the current server has ever accepted a heartbeat. */
	private volatile boolean proved;

	private volatile boolean closed;

	// guarded by 'this'
	private CompletionStage<?> joined = CompletableFuture.completedStage(true);

	// The timer's thread uses these.
	private int polls;

	private long reviewedAt;

	Recovery(RedisTransport transport, RedisKeys keys, Colocation colocation, RecentReleases releases, ServerInfo facts,
			RecoveryOptions options, Timeline timer) {
		this.timer = timer;
		this.transport = transport;
		this.keys = keys;
		this.colocation = colocation;
		this.releases = releases;
		this.facts = facts;
		this.options = options;
		this.report = new RecoveryReport(this.timer, options.gracePeriod());
		this.member = UUID.randomUUID().toString().substring(24) + ' ' + options.instance();
		this.off = options.enabled() ? null : "disabled";
		boolean cluster = transport.isCluster();
		this.tickNanos = TimeUnit.SECONDS.toNanos(1) / (cluster ? CLUSTER_HEARTBEATS_PER_SECOND : 1);
		this.memberships = IntStream.range(0, cluster ? RedisKeys.BUCKETS : 1)
			.mapToObj((bucket) -> new Membership(this, keys.roster(bucket)))
			.toList();
	}

	/** Returns the membership for a lock, and joins the rosters if necessary. */
	Membership of(LockKey key) {
		if (this.ticking == null && isEnabled()) {
			start();
		}
		return membership(key);
	}

	Membership membership(LockKey key) {
		return this.memberships.get((this.memberships.size() > 1) ? RedisKeys.bucket(key) : 0);
	}

	/** Sends a script that includes the gate, with the epoch of this instance. */
	void send(ScriptCall call) {
		int bucket = (this.memberships.size() > 1) ? this.keys.bucketOf(call.keys().get(0)) : 0;
		this.transport.send(isOn() ? this.memberships.get(bucket).gate(call) : call);
	}

	boolean isEnabled() {
		return this.options.enabled();
	}

	boolean isOn() {
		return this.off == null;
	}

	/** Returns the state for operators. */
	String describe() {
		String reason = this.off;
		return (reason != null) ? "off: " + reason : this.report.isInProgress() ? "in progress" : "on";
	}

	long count(RecoveryOutcome outcome) {
		return this.report.count(outcome);
	}

	/** Begins the heartbeats, unless they have begun. */
	void start() {
		CompletableFuture<Boolean> first;
		synchronized (this) {
			if (isStarted() || this.closed || !isEnabled()) {
				return;
			}
			this.ticking = this.timer.every(this.tickNanos, this::tick);
			first = this.timer.completeOnTimeout(new CompletableFuture<>(), false, TimeUnit.SECONDS.toNanos(1));
			this.joined = first;
		}
		CompletionStage<?> ignored = beat((bucket) -> true).thenRun(() -> first.complete(true));
	}

	/**
	 * Completes when the first heartbeats have succeeded or failed, or after a second.
	 */
	synchronized CompletionStage<?> joined() {
		return this.joined;
	}

	boolean isStarted() {
		return this.ticking != null;
	}

	boolean isClosed() {
		return this.closed;
	}

	static LockStoreException closed() {
		return LockStoreException.nonRetryable("The Redis store has been closed");
	}

	private CompletableFuture<?> beat(Predicate<Membership> due) {
		return CompletableFuture
			.allOf(this.memberships.stream().filter(due).map(Membership::beat).toArray(CompletableFuture<?>[]::new));
	}

	private void tick() {
		long tick = this.ticks.getAndIncrement();
		Membership next = this.memberships.get((int) (tick % this.memberships.size()));
		if (tick / this.memberships.size() % 60 == 0) {
			next.removeAbandoned();
		}
		// During a recovery, the polls replace the regular heartbeats.
		if (isOn() ? next.isRecovering() : now() - this.reviewedAt < REVIEW_NANOS) {
			return;
		}
		this.reviewedAt = now();
		CompletionStage<?> ignored = next.beat();
	}

	/**
	 * Returns whether the server can have a gate, after finding that out if necessary.
	 */
	CompletionStage<Boolean> prepare() {
		if (this.transport.isCluster()) {
			return CompletableFuture.completedStage(true);
		}
		Scope known = this.colocation.known();
		CompletionStage<Scope> scope = (known == Scope.ALL) ? CompletableFuture.completedStage(known)
				: (known == Scope.UNKNOWN && isOn()) ? this.colocation.verify() : this.colocation.scope();
		return scope.thenApply((found) -> {
			if (found != Scope.ALL) {
				switchOff((found == Scope.UNKNOWN) ? "the check for shards has not succeeded"
						: "the address leads to several shards");
			}
			return found == Scope.ALL;
		});
	}

	void switchOff(String reason) {
		this.off = reason;
		this.proved = false;
	}

	/** Returns the arguments of a heartbeat. */
	List<String> heartbeat(HeartbeatReply last, boolean reclaimed, boolean paused) {
		return new ArrayList<>(List.of(this.member, last.gate(), this.facts.wanted() ? last.server() : "-",
				last.version(), Long.toString(last.micros()), reclaimed ? "1" : "0", paused ? "1" : "0",
				Long.toString(TimeUnit.NANOSECONDS.toMillis(periodNanos())),
				Long.toString(this.options.gracePeriod().toMillis())));
	}

	long periodNanos() {
		return this.tickNanos * this.memberships.size();
	}

	Pulse pulse() {
		return new Pulse(now(), this.ticks.get() * this.tickNanos);
	}

	CompletionStage<List<Object>> send(LockScript script, List<String> names, List<String> arguments) {
		return this.transport.list(script, names, arguments.toArray(new String[0]));
	}

	/**
	 * Sends a heartbeat until the first result arrives. With a long command timeout, a
	 * single lost one would otherwise let the gate expire, and renewals wait for it.
	 */
	CompletionStage<List<Object>> sendHeartbeat(List<String> names, List<String> arguments,
			CompletableFuture<List<Object>> result) {
		Runnable cancel = this.timer.after(RESEND_NANOS, () -> {
			if (isStarted()) {
				CompletionStage<?> ignored = sendHeartbeat(names, arguments, result);
			}
		});
		CompletionStage<?> ignored = CompletableFuture.completedStage(LockScript.HEARTBEAT)
			.thenCompose((script) -> send(script, names, arguments))
			.handle((reply, failure) -> (failure != null) ? result.completeExceptionally(failure)
					: result.complete(reply));
		return result.whenComplete((reply, failure) -> cancel.run());
	}

	/** Records the reply to a heartbeat. */
	void observed(HeartbeatReply before, HeartbeatReply next) {
		this.proved = true;
		if (!this.closed) {
			this.off = null;
		}
		this.report.observed(before, next);
		if (before.isKnown() && next.replaces(before)) {
			sweep(this.sweepPlanned, (bucket) -> !bucket.hasChangedAfter(now() - SWEPT_NANOS));
		}
		else if (before.recovering() && !next.recovering()) {
			sweep(this.endPlanned, Membership::isRecovering);
		}
		if (next.recovering()) {
			long share = TimeUnit.SECONDS.toNanos(next.members().size()) / POLLS_PER_SECOND;
			planPoll(Math.min(Math.max(share, MIN_POLL_NANOS), MAX_POLL_NANOS));
		}
	}

	private void planPoll(long intervalNanos) {
		if (!this.pollPlanned.getAndSet(true)) {
			after(intervalNanos, () -> poll(intervalNanos));
		}
	}

	private void poll(long intervalNanos) {
		this.pollPlanned.set(false);
		List<Membership> recovering = this.memberships.stream().filter(Membership::isRecovering).toList();
		if (isOn() && !recovering.isEmpty()) {
			planPoll(intervalNanos);
			CompletionStage<?> ignored = recovering.get(Math.floorMod(this.polls++, recovering.size())).beat();
		}
		// Fails the calls that have waited for too long.
		recovering.forEach((bucket) -> bucket.resumeWaiting(null));
	}

	/**
	 * Records that a heartbeat or a reclaim has failed.
	 * @return the failure for the calls that wait, {@code null} if they may continue
	 */
	@Nullable Throwable failed(Throwable failure) {
		if (failure instanceof StoreRecoveringException) {
			return null;
		}
		if (RedisErrors.isShutDown(failure)) {
			// A store that nobody closes must not keep its thread.
			CompletionStage<?> ignored = stop();
			return failure;
		}
		if (failure instanceof LockStoreException known && !known.isRetryable()
				&& (!this.proved || RedisErrors.isCrossSlot(failure))) {
			switchOff(String.valueOf(failure.getMessage()));
		}
		return isOn() ? failure : null;
	}

	/** The new master of one bucket has other buckets as well. */
	private void sweep(AtomicBoolean planned, Predicate<Membership> due) {
		if (this.memberships.size() > 1 && !planned.getAndSet(true)) {
			after(SWEEP_NANOS, () -> {
				CompletionStage<?> ignored = beat(due);
				planned.set(false);
				settle();
			});
		}
	}

	/**
	 * Reclaims grants of one bucket or server.
	 * @param lose records a grant as lost, and returns whether it was still held
	 */
	CompletionStage<?> reclaim(List<Held> grants, HeartbeatReply from, Predicate<Held> lose) {
		List<String> names = new ArrayList<>();
		List<String> arguments = new ArrayList<>();
		long now = now();
		for (Held held : grants) {
			AcquireCommand command = held.command();
			names.addAll(this.keys.all(command.key()).subList(0, 2));
			Collections.addAll(arguments, command.owner(), Long.toString(held.tokens().token()),
					Long.toString(held.tokens().lastToken()),
					Long.toString(Math.max(0, TimeUnit.NANOSECONDS.toMillis(held.until() - now)) + 1),
					RedisLockStore.instance(command), Integer.toString(command.maxHolders()),
					held.lost() ? "" : Long.toString(from.heldAtMicros(held)));
		}
		CompletableFuture<List<Object>> restored = new CompletableFuture<>();
		send(new ScriptCall(LockScript.RECLAIM, names, arguments.toArray(new String[0]),
				Response.completing(restored, (reply) -> reply)));
		return restored.thenAccept((reply) -> {
			for (int i = 0; i < grants.size(); i++) {
				if ((Long) reply.get(i) == 1) {
					this.report.reclaimed();
				}
				else if (lose.test(grants.get(i))) {
					this.report.missed();
				}
			}
		});
	}

	/** Resends releases, so that released locks do not appear busy after a recovery. */
	CompletionStage<?> resendReleases() {
		return this.timer.completeOnTimeout(this.releases.resendAll().thenApply((sent) -> true).toCompletableFuture(),
				false, RELEASES_NANOS);
	}

	/** Ends the report and wakes the waiters, if the last bucket has recovered. */
	void settle() {
		if (this.report.isInProgress() && !this.sweepPlanned.get()
				&& (!isOn() || this.memberships.stream().noneMatch((it) -> it.isRecovering() || it.isBusy()))
				&& this.report.end()) {
			this.listeners.publish(StoreListener::resumed);
		}
	}

	/**
	 * Finds out why the server contradicts itself: a proxy may have a new shard, or some
	 * connections may still lead to the old master.
	 */
	void investigate(String key) {
		if (this.transport.isCluster() || this.investigating.getAndSet(true)) {
			return;
		}
		CompletionStage<?> ignored = this.colocation.verify().whenComplete((scope, failure) -> {
			if (this.colocation.known() == Scope.ALL) {
				this.transport.reconnect(key);
			}
			after(this.tickNanos, () -> this.investigating.set(false));
		});
	}

	/** Adds a listener for messages, of which it gets only those that are safe to use. */
	Subscription subscribe(StoreListener listener) {
		Subscription messages = this.transport.subscribe(new Messages(listener));
		Subscription ends = this.listeners.add(listener);
		return () -> {
			ends.close();
			messages.close();
		};
	}

	/**
	 * Ends the heartbeats and leaves the rosters, waiting only briefly for that. The next
	 * command joins them again.
	 */
	CompletableFuture<?> stop() {
		synchronized (this) {
			Runnable cancel = this.ticking;
			if (cancel == null) {
				return CompletableFuture.completedFuture(true);
			}
			cancel.run();
			this.ticking = null;
			if (this.timer instanceof TimerThread thread) {
				thread.retire();
			}
		}
		CompletableFuture<Boolean> all = CompletableFuture
			.allOf(this.memberships.stream()
				.map((membership) -> membership.leave().toCompletableFuture())
				.toArray(CompletableFuture<?>[]::new))
			.handle((left, failure) -> true);
		return this.timer.completeOnTimeout(all, false, TimeUnit.MILLISECONDS.toNanos(LEAVE_MILLIS));
	}

	/** Stops for good. */
	CompletionStage<?> close() {
		synchronized (this) {
			this.closed = true;
		}
		return stop().thenRun(() -> {
			switchOff("the store is closed");
			if (this.timer instanceof TimerThread thread) {
				thread.close();
			}
		});
	}

	long now() {
		return this.timer.nanos();
	}

	void after(long nanos, Runnable task) {
		Runnable ignored = this.timer.after(nanos, task);
	}

	/** Returns the name of this instance in the roster. */
	String member() {
		return this.member;
	}

	static String instanceOf(String member) {
		return member.substring(member.indexOf(' ') + 1);
	}

	/** Records messages in the claims before the engine sees them. */
	private final class Messages implements StoreListener {

		private final StoreListener listener;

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
			this.listener.resumed();
		}

	}

}
