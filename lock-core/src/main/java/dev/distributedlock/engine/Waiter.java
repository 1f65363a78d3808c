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
package dev.distributedlock.engine;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockRequest;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.WaitOutcome.Rejected;
import dev.distributedlock.engine.WaitOutcome.Turn;
import dev.distributedlock.internal.call.LeaseAccess;
import dev.distributedlock.internal.hook.HeldPool;
import org.jspecify.annotations.Nullable;

/**
 * A caller that wants a lock.
 */
final class Waiter implements StoreGateway.Recipient {

	final ResolvedRequest call;

	final long startedAt;

	private final long waitsUntil;

	/** The time until which it may await the store's first response. */
	private volatile long deadline;

	/** How long its call waited for the store to wake up, before it started. */
	long wakeUpNanos;

	/** Whether a pause of the JVM has extended its deadline. */
	private boolean paused;

	/** Whether an attempt that fails is repeated, even if its wait time has elapsed. */
	boolean triesAgain;

	/** Whether it replaces a waiter whose lease expired before the caller could run. */
	private boolean repeated;

	/** The lock whose line it has joined. */
	volatile @Nullable LocalLock lock;

	/** The outcome of its wait, decided under the lock's monitor. */
	volatile @Nullable WaitOutcome decision;

	/** Delivers the decision to the caller, after the monitor has been released. */
	final CompletableFuture<WaitOutcome> outcome = new CompletableFuture<>();

	/** Whether its call has ended with an Error. The heartbeat then cleans up. */
	volatile boolean abandoned;

	/** Whether it had to wait. */
	volatile boolean waiting;

	private final AtomicBoolean waitPublished = new AtomicBoolean();

	/**
	 * The pool from which its blocked thread holds a connection, or {@code null} for
	 * none.
	 */
	@Nullable HeldPool pool;

	/** What its caller may use instead of a new grant. */
	LeaseAccess access = LeaseAccess.NONE;

	/** Whether its caller is a candidate in an election. */
	boolean candidate;

	/** Stops counting it as a web server thread; {@code null} if it is not counted. */
	private @Nullable Runnable leaveServer;

	/** The number of its events that are queued for the event thread. */
	private final AtomicInteger pendingEvents = new AtomicInteger();

	/**
	 * Whether its wait time has elapsed and it is awaiting the store's first response.
	 */
	volatile boolean stays;

	/**
	 * Whether it belongs to a {@link Batch} that may still release its lock. It then
	 * waits for no holder. Changed under the lock's monitor.
	 */
	volatile boolean tentative;

	Waiter(ResolvedRequest call, long startedAt, long responseDeadline) {
		this(call, startedAt, startedAt + TimedWaits.nanos(call.waitTime()), responseDeadline);
	}

	private Waiter(ResolvedRequest call, long startedAt, long waitsUntil, long responseDeadline) {
		this.call = call;
		this.startedAt = startedAt;
		this.waitsUntil = waitsUntil;
		this.deadline = (waitsUntil - responseDeadline > 0) ? waitsUntil : responseDeadline;
	}

	/**
	 * Returns a waiter that only awaits the first response, regardless of its wait time.
	 */
	static Waiter tentative(ResolvedRequest call, long startedAt, long responseDeadline) {
		Waiter waiter = new Waiter(call, startedAt, startedAt, responseDeadline);
		waiter.tentative = true;
		waiter.stays = true;
		return waiter;
	}

	/** Returns the next waiter of the same call, with the rest of its wait time. */
	Waiter repeat(long commandTimeout) {
		Waiter next = new Waiter(this.call, this.startedAt, this.startedAt + commandTimeout);
		next.repeated = true;
		next.access = this.access;
		next.candidate = this.candidate;
		next.wakeUpNanos = this.wakeUpNanos;
		return next;
	}

	/** Returns whether its call has spent time on more than the first response. */
	boolean hasWaited() {
		return this.waiting || this.repeated;
	}

	/**
	 * Returns whether it has taken longer than the given time to reach its line. The wait
	 * of an earlier waiter is no such delay.
	 */
	boolean joinsLate(long now, long maxDelay) {
		return !this.repeated && now - this.startedAt > maxDelay;
	}

	LockRequest request() {
		return this.call.request();
	}

	LockKey key() {
		return this.call.key();
	}

	@Nullable Thread thread() {
		return this.call.thread();
	}

	/** Returns {@code true} only the first time, so that its wait is published once. */
	boolean markWaitPublished() {
		return this.waitPublished.compareAndSet(false, true);
	}

	boolean hasQueuedEvents() {
		return this.pendingEvents.get() != 0;
	}

	void eventQueued() {
		this.pendingEvents.incrementAndGet();
	}

	void eventDequeued() {
		this.pendingEvents.decrementAndGet();
	}

	/** Records that it counts as a web server thread, and how to undo that. */
	void enteredServer(Runnable undo) {
		this.leaveServer = undo;
	}

	/** Stops counting it as a web server thread, as a waiter or as a holder. */
	void leaveServer() {
		if (this.leaveServer != null) {
			this.leaveServer.run();
			this.leaveServer = null;
		}
	}

	/**
	 * Gives the store until a later time for its first response, because the JVM was
	 * paused. Only the first pause counts, so that the wait stays bounded.
	 */
	void resume(long responseDeadline) {
		if (!this.waiting && !this.paused && responseDeadline - this.deadline > 0) {
			this.deadline = responseDeadline;
			this.paused = true;
			this.stays = false;
			this.triesAgain = true;
		}
	}

	/**
	 * Ends its wait.
	 * @param reason the reason, or {@code null} if the wait timed out
	 */
	void leave(@Nullable Rejected reason) {
		LocalLock joined = this.lock;
		if (joined != null && !this.outcome.isDone()) {
			joined.dispatch((now, effects) -> joined.leave(this, reason, now, effects));
		}
	}

	/** Ends its wait with a turn, unless it has already ended. */
	boolean take(Turn turn) {
		LocalLock joined = Objects.requireNonNull(this.lock);
		joined.dispatch((now, effects) -> {
			if (isInLine()) {
				joined.decide(this, turn, effects);
			}
		});
		return this.decision == turn;
	}

	/** Records that its call has ended with an Error. */
	void abandon() {
		this.abandoned = true;
		// The heartbeat finds only the first lease of a section.
		if (this.decision instanceof Turn turn) {
			turn.lease().drop();
		}
	}

	boolean isInLine() {
		return this.lock != null && this.decision == null;
	}

	@Override
	public boolean awaitsResponse() {
		return isInLine();
	}

	@Override
	public void postponed(LockStoreException reason) {
		LocalLock joined = Objects.requireNonNull(this.lock);
		joined.dispatch((now, effects) -> joined.postponed(this, reason));
	}

	CompletionStage<WaitOutcome> decided() {
		return this.outcome;
	}

	void deliver() {
		this.outcome.complete(Objects.requireNonNull(this.decision));
	}

	boolean isTimeUp(long now) {
		return this.waitsUntil - now <= 0;
	}

	/** Returns whether it may stay after its wait time, for the first response. */
	boolean mayStay(long now) {
		return this.deadline != this.waitsUntil && this.deadline - now > 0;
	}

	/**
	 * Returns the time until it gives up, or decides whether to await the first response.
	 */
	long remainingWait(long now) {
		return Math.max(0, (isTimeUp(now) ? this.deadline : this.waitsUntil) - now);
	}

	/** Returns the maximum time for which it still awaits a response from the store. */
	long timeForResponse(long now) {
		return this.deadline - now;
	}

	/** Returns the time after which it must be asked to leave. */
	long untilLeaving(long now) {
		return (this.waiting && !this.stays) ? Math.max(0, this.waitsUntil - now) : remainingWait(now);
	}

	Duration waited(long now) {
		return Duration.ofNanos(now - this.startedAt + this.wakeUpNanos);
	}

}
