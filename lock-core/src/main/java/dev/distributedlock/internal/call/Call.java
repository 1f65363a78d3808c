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
package dev.distributedlock.internal.call;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockRegistry;
import dev.distributedlock.LockRequest;
import dev.distributedlock.internal.concurrent.Futures;
import dev.distributedlock.internal.concurrent.Timeline;
import org.jspecify.annotations.Nullable;

/**
 * One call that requests locks. Answers which leases it may use instead of a new grant,
 * and when its work has ended. Thread-safe.
 */
/*-
 * state      meaning                                       next
 *
 * WAITING    it requests its locks                         begin: RUNNING; withdraw: WITHDRAWN
 * WITHDRAWN  its caller has left, and its work never runs
 * RUNNING    its work runs, and the caller waits for it    abandon, end: ABANDONED
 * ABANDONED  nobody waits, but the work may continue       cancel: CANCELED
 * CANCELED   all of its work was asked to stop             cancelAfterLoss: LOST
 * LOST       the same, because a lock was lost
 *
 * A call that has begun moves only down this table, and may skip rows. In each of these states,
 * end() releases the locks as soon as none of its CallParts is awaited. An abandoned call is
 * itself an awaited part of its parent.
 *
 * A publisher keeps its call in the Reactor context, and a coroutine in its own context. Blocking
 * code and acquireAsync manage their leases themselves, so their calls remain WAITING: the thread
 * has their leases, and the call ends when the caller closes them.
 */
public final class Call {

	/**
	 * How long a result waits for the release. Canceled work usually ends within this
	 * time, and a timeout within the call must still limit its duration.
	 */
	private static final Duration RESULT_DELAY = Duration.ofMillis(100);

	/**
	 * Stands for each blocking call of a thread without leases, because such a call never
	 * changes.
	 */
	private static final Call OUTERMOST = new Call(Kind.BLOCKING, List.of(), Enclosing.NONE, CallTransaction.NONE,
			null);

	private final Kind kind;

	final Enclosing parent;

	private final CallTransaction transaction;

	/** By requested key. Determined in advance, because the caller's thread moves on. */
	private final Map<LockKey, LeaseAccess> access;

	/** Lists the leases of the caller's thread that stay held during the wait. */
	private final @Nullable Supplier<List<LockLease>> heldByThread;

	/** The thread-safe list to which its sequence adds the leases that it acquires. */
	volatile List<LockLease> acquired = List.of();

	private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);

	/**
	 * Its own leases, innermost first. This and the next three fields are set when it
	 * begins.
	 */
	volatile List<LockLease> own = List.of();

	private volatile Enclosing forNested = Enclosing.NONE;

	private volatile @Nullable CallParts parts;

	private volatile Runnable leaveParent = Timeline.NO_TASK;

	private volatile BooleanSupplier callerHasLeft = () -> false;

	/**
	 * Whether the current thread runs unconfined coroutines; {@code null} outside a
	 * coroutine.
	 */
	volatile @Nullable BooleanSupplier unconfinedLoop;

	private Call(Kind kind, List<LockRequest> requests, Enclosing parent, CallTransaction transaction,
			@Nullable ThreadLeases thread) {
		this.kind = kind;
		this.parent = parent;
		this.transaction = transaction;
		this.access = LeaseAccess.forAll(requests, kind, parent.leases(), transaction);
		this.heldByThread = (thread != null) ? thread.heldDuringWait(kind == Kind.BLOCKING) : null;
	}

	/**
	 * Creates a call that blocks the current thread until it has its locks.
	 * @return the call, which only this thread may pass to a registry
	 */
	public static Call blocking() {
		ThreadLeases thread = ThreadLeases.find();
		return (thread != null) ? new Call(Kind.BLOCKING, List.of(), Enclosing.NONE, CallTransaction.NONE, thread)
				: OUTERMOST;
	}

	/**
	 * Creates the call of a locked method that returns a publisher or suspends. It may
	 * use all leases of the current thread.
	 * @param requests what it locks
	 * @param parent what it inherits from its context
	 * @param transaction the reactive transaction of its caller
	 * @return the call
	 */
	public static Call ofMethod(List<LockRequest> requests, Enclosing parent, CallTransaction transaction) {
		return new Call(Kind.ASYNC_METHOD, requests, parent, transaction, ThreadLeases.find());
	}

	/**
	 * Creates a call whose work may run in parallel with whatever the current thread
	 * does, as that of {@link LockRegistry#acquireAsync} or Kotlin's {@code withLock}.
	 * @param requests what it locks
	 * @param parent what it inherits from its context
	 * @return the call
	 */
	public static Call detached(List<LockRequest> requests, Enclosing parent) {
		return new Call(Kind.DETACHED, requests, parent, CallTransaction.NONE, ThreadLeases.find());
	}

	/**
	 * Creates the call of {@link LockRegistry#acquireAsync}, which has no parent.
	 * @param request what it locks
	 * @return the call
	 */
	public static Call detached(LockRequest request) {
		return detached(List.of(request), Enclosing.NONE);
	}

	/**
	 * Creates the call of a candidate in an election, which may wait for months.
	 * @param request what it locks
	 * @return the call
	 */
	public static Call ofCandidate(LockRequest request) {
		return new Call(Kind.CANDIDATE, List.of(request), Enclosing.NONE, CallTransaction.NONE, ThreadLeases.find());
	}

	/**
	 * Returns what the call may use instead of a new grant.
	 * @param key the key, which a decorator of the registry may have changed
	 * @return the leases
	 */
	public LeaseAccess access(LockKey key) {
		if (this.kind == Kind.BLOCKING) {
			return (this != OUTERMOST) ? LeaseAccess.of(key, this.kind, List.of(), this.transaction) : LeaseAccess.NONE;
		}
		LeaseAccess known = this.access.get(key);
		return (known != null) ? known : LeaseAccess.of(key, Kind.DETACHED, List.of(), this.transaction);
	}

	/**
	 * Returns the innermost lease around the call that satisfies a condition.
	 * @param condition the condition
	 * @return a lease of the parent or of the current thread, or {@code null} for none
	 */
	public @Nullable LockLease findEnclosing(Predicate<LockLease> condition) {
		List<LockLease> inherited = this.parent.leases();
		for (int i = 0; i < inherited.size(); i++) {
			if (condition.test(inherited.get(i))) {
				return inherited.get(i);
			}
		}
		return CallContext.find(condition);
	}

	/**
	 * Returns whether leases may stay held while the call waits, so that it can be part
	 * of a deadlock. The cost does not grow with their number.
	 * @return {@code true} if {@link #held()} may have any
	 */
	public boolean holdsAny() {
		return this.heldByThread != null || !this.parent.leases().isEmpty() || !this.acquired.isEmpty()
				|| this.transaction != CallTransaction.NONE;
	}

	/**
	 * Lists the leases that stay held until the wait of the call has ended.
	 * @return the leases, which are accurate only during that wait
	 */
	public List<LockLease> held() {
		List<LockLease> held = new ArrayList<>((this.heldByThread != null) ? this.heldByThread.get() : List.of());
		held.addAll(this.transaction.leases());
		held.addAll(this.parent.leases());
		held.addAll(List.copyOf(this.acquired));
		return held;
	}

	/**
	 * Returns whether the caller is a candidate in an election.
	 * @return {@code true} if it needs no place in the store's queue
	 */
	public boolean isCandidate() {
		return this.kind == Kind.CANDIDATE;
	}

	/**
	 * Begins the work, which must then be {@linkplain #end ended}.
	 * @param own the leases of the call, innermost first
	 * @return {@code false} if the call was withdrawn
	 */
	public boolean begin(List<LockLease> own) {
		List<LockLease> all = new ArrayList<>(own);
		all.addAll(this.parent.leases());
		this.own = own;
		this.forNested = new Enclosing(List.copyOf(all), this);
		this.parts = new CallParts(own.get(0), this::isCanceled);
		Call outer = this.parent.call();
		if (outer != null) {
			this.unconfinedLoop = outer.unconfinedLoop;
			// Added before the state changes, so that a parent that is canceled
			// afterwards
			// waits for this call.
			this.leaveParent = outer.parts().add(this::isAbandoned)::end;
		}
		if (!this.state.compareAndSet(State.WAITING, State.RUNNING)) {
			this.leaveParent.run();
		}
		return hasBegun();
	}

	/**
	 * Records that the caller has left, unless the work has begun.
	 * @return whether the caller must release any locks that are granted
	 */
	public boolean withdraw() {
		return this.state.compareAndSet(State.WAITING, State.WITHDRAWN);
	}

	/** Records that the caller has stopped waiting, although the work continues. */
	public void abandon() {
		advance(State.ABANDONED);
	}

	/**
	 * Does the same for a caller that does not notify the call.
	 * @param callerHasLeft whether the caller has stopped waiting; must not block
	 */
	public void abandonIf(BooleanSupplier callerHasLeft) {
		this.callerHasLeft = callerHasLeft;
	}

	/** Records that the caller has canceled all of the work, if that has begun. */
	public void cancel() {
		advance(State.CANCELED);
	}

	/**
	 * Records that the library cancels the work. The caller has not asked for that, so it
	 * gets the failure only after the work has ended and was rolled back.
	 */
	public void cancelAfterLoss() {
		advance(State.LOST);
	}

	private void advance(State next) {
		if (hasBegun()) {
			this.state.updateAndGet((known) -> (known.compareTo(next) < 0) ? next : known);
			if (next != State.ABANDONED) {
				parts().cutShort();
			}
		}
	}

	private boolean has(State reached) {
		return Objects.requireNonNull(this.state.get()).compareTo(reached) >= 0;
	}

	/**
	 * Returns whether the work has begun.
	 * @return {@code true} also if it has ended
	 */
	public boolean hasBegun() {
		return has(State.RUNNING);
	}

	private boolean isAbandoned() {
		return has(State.ABANDONED) || this.callerHasLeft.getAsBoolean();
	}

	/**
	 * Returns whether all of the work was canceled.
	 * @return {@code true} if it was
	 */
	public boolean isCanceled() {
		return has(State.CANCELED);
	}

	/**
	 * Ends the call, and releases its locks as soon as no part is awaited.
	 * @param release releases the locks
	 * @return the stage of the release. If that is delayed, the stage completes earlier,
	 * and exceptionally if a lock has been lost
	 */
	public CompletionStage<Void> end(Supplier<CompletionStage<Void>> release) {
		abandon();
		if (!hasBegun() || !parts().close()) {
			this.leaveParent.run();
			return release.get();
		}
		CompletableFuture<Void> result = new CompletableFuture<>();
		Runnable stopDelay = has(State.LOST) ? Timeline.NO_TASK
				: LeaseThreads.of(this.own.get(0)).schedule(RESULT_DELAY, () -> reportLoss(result));
		parts().afterAwaited(() -> {
			stopDelay.run();
			this.leaveParent.run();
			release.get().whenComplete((done, failure) -> {
				if (failure != null) {
					result.completeExceptionally(Futures.unwrapCompletion(failure));
				}
				result.complete(null);
			});
		});
		return result;
	}

	private void reportLoss(CompletableFuture<Void> result) {
		try {
			this.own.forEach(LockLosses::ensureNotLost);
			result.complete(null);
		}
		catch (RuntimeException ex) {
			result.completeExceptionally(ex);
		}
	}

	/**
	 * Returns what the work of this call passes on to nested calls.
	 * @return this call, with its own leases and those of its parent
	 */
	public Enclosing forNested() {
		return this.forNested;
	}

	/**
	 * Returns the parts of the work.
	 * @return the parts
	 */
	public CallParts parts() {
		return Objects.requireNonNull(this.parts, "The call has not begun");
	}

	/**
	 * Records that the call is a coroutine, which the threads of nested calls resume.
	 * @param unconfinedLoop whether the current thread is running unconfined coroutines
	 */
	public void runsAsCoroutine(BooleanSupplier unconfinedLoop) {
		this.unconfinedLoop = unconfinedLoop;
	}

	/** The kinds of caller. {@link LeaseAccess} says which leases each one may use. */
	enum Kind {

		BLOCKING, ASYNC_METHOD, DETACHED, CANDIDATE

	}

	private enum State {

		WAITING, WITHDRAWN, RUNNING, ABANDONED, CANCELED, LOST

	}

}
