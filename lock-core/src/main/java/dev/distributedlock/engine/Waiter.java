package dev.distributedlock.engine;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import dev.distributedlock.internal.HeldPool;
import org.jspecify.annotations.Nullable;

/**
 * A caller that wants a lock.
 */
final class Waiter {

	final LockCall call;

	final long startedAt;

	private final long waitsUntil;

	/** The time until which it may await the first answer of the store. */
	private final long deadline;

	/** The lock whose line it has joined. */
	volatile @Nullable LocalLock lock;

	/** How its wait has ended, decided under the monitor of the lock. */
	volatile @Nullable Decision decision;

	/** Delivers the decision to the caller, after the monitor has been left. */
	final CompletableFuture<Decision> outcome = new CompletableFuture<>();

	/** Whether its call has ended with an Error. The heartbeat then cleans up. */
	volatile boolean abandoned;

	/** Whether it had to wait. */
	volatile boolean waiting;

	final AtomicBoolean waitPublished = new AtomicBoolean();

	/** The pool whose connection its blocked thread holds, {@code null} for none. */
	@Nullable HeldPool pool;

	/** Ends its count among the threads of a web server, {@code null} if it has none. */
	@Nullable Runnable leaveServer;

	/** The number of reports about it that wait for the thread for events. */
	final AtomicInteger pendingEvents = new AtomicInteger();

	/** Whether its wait time is over, and it awaits the first answer of the store. */
	volatile boolean stays;

	/**
	 * Whether it belongs to a {@link Batch} that may still give its lock back. It then
	 * waits for no holder. Changed under the monitor of the lock.
	 */
	volatile boolean tentative;

	Waiter(LockCall call, long startedAt, long answerBy) {
		this(call, startedAt, startedAt + Deadline.nanos(call.waitTime()), answerBy);
	}

	private Waiter(LockCall call, long startedAt, long waitsUntil, long answerBy) {
		this.call = call;
		this.startedAt = startedAt;
		this.waitsUntil = waitsUntil;
		this.deadline = (waitsUntil - answerBy > 0) ? waitsUntil : answerBy;
	}

	/** Returns a waiter that only awaits the first answer, whatever its wait time is. */
	static Waiter tentative(LockCall call, long startedAt, long answerBy) {
		Waiter waiter = new Waiter(call, startedAt, startedAt, answerBy);
		waiter.tentative = true;
		waiter.stays = true;
		return waiter;
	}

	boolean isInLine() {
		return this.lock != null && this.decision == null;
	}

	CompletionStage<Decision> decided() {
		return this.outcome;
	}

	void deliver() {
		this.outcome.complete(Objects.requireNonNull(this.decision));
	}

	boolean isTimeUp(long now) {
		return this.waitsUntil - now <= 0;
	}

	/** Returns whether it may stay after its wait time, for the first answer. */
	boolean mayStay(long now) {
		return this.deadline != this.waitsUntil && this.deadline - now > 0;
	}

	/**
	 * Returns the time until it gives up, or decides whether to await the first answer.
	 */
	long remainingWait(long now) {
		return Math.max(0, (isTimeUp(now) ? this.deadline : this.waitsUntil) - now);
	}

	/** Returns the time for which it awaits a response of the store at most. */
	long timeForResponse(long now) {
		return this.deadline - now;
	}

	/** Returns the time after which it must be asked to leave. */
	long untilLeaving(long now) {
		return (this.waiting && !this.stays) ? Math.max(0, this.waitsUntil - now) : remainingWait(now);
	}

	Duration waited(long now) {
		return Duration.ofNanos(now - this.startedAt);
	}

}
