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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import dev.distributedlock.DistributedLockException;
import dev.distributedlock.LockBusyException;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostException;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.WaitOutcome.Rejected;
import dev.distributedlock.engine.WaitOutcome.Turn;
import dev.distributedlock.internal.call.CallTransaction;
import dev.distributedlock.internal.call.LeaseAccess;
import dev.distributedlock.internal.call.LeaseAccess.OwnHolder;
import dev.distributedlock.internal.call.LeaseAccess.Relation;
import dev.distributedlock.internal.concurrent.Futures;
import dev.distributedlock.internal.concurrent.Timeline;
import org.jspecify.annotations.Nullable;

/**
 * Creates further leases in the sections to which a call has {@link LeaseAccess}. The
 * store is contacted only if the lock must be extended.
 */
final class Reentry {

	/*-
	 * A call within a running call shares its section at once.
	 *
	 * A successor is a call whose transaction keeps the section of an earlier call. It gets a
	 * turn in that section when the lock would have been released without the transaction. Until
	 * then it is an ordinary waiter, with the same limits and rejections, so it also gets a free
	 * permit, or the lock itself if the transaction ends first.
	 */

	private final LockTable locks;

	private final Successors successors;

	private final Timeline time;

	private final Rejections rejections;

	Reentry(LockTable locks, Successors successors, Timeline time, Rejections rejections) {
		this.locks = locks;
		this.successors = successors;
		this.time = time;
		this.rejections = rejections;
	}

	/** Returns a lease for the current thread, or {@code null} if the call must wait. */
	@Nullable DefaultLockLease reenter(ResolvedRequest call, LeaseAccess access) {
		if (access.isEmpty()) {
			return null;
		}
		DefaultLockLease enclosing = enclosing(call, access);
		CriticalSection section = (enclosing != null) ? enclosing.section() : freeForTurn(call, access);
		if (section == null) {
			rejectCertainDeadlock(call, access);
			return null;
		}
		DefaultLockLease nested = section.newLease(call.request().name());
		raise(call, nested);
		// Nested last, because a stack overflow must not leave the lease open.
		return nested.attached().nest(enclosing, call) ? nested : null;
	}

	/** Returns a lease without a thread, or {@code null} if the call must wait. */
	@Nullable CompletionStage<LockLease> reenterAsync(ResolvedRequest call, LeaseAccess access) {
		if (access.isEmpty()) {
			return null;
		}
		DefaultLockLease enclosing = enclosing(call, access);
		CriticalSection section = (enclosing != null) ? enclosing.section() : freeForTurn(call, access);
		if (section == null) {
			rejectCertainDeadlock(call, access);
			return null;
		}
		CompletableFuture<LockLease> result = new CompletableFuture<>();
		DefaultLockLease nested = section.newLease(call.request().name());
		nested.detach();
		if (!nested.nest(enclosing, call)) {
			return null;
		}
		useTurnAsync(call, nested, result);
		return result;
	}

	/** Returns the lease of the running call that this call is part of. */
	private @Nullable DefaultLockLease enclosing(ResolvedRequest call, LeaseAccess access) {
		for (LeaseAccess.Shared shared : access.shared()) {
			if (shared.lease() instanceof DefaultLockLease lease && isHeld(lease, shared.failsIfLost())
					&& lease.section().isInTurn(lease)) {
				if (lease.section().isUpgradeOfTurn(call.request())) {
					throw this.rejections.upgrade(call.request());
				}
				return lease;
			}
		}
		return null;
	}

	private boolean isHeld(DefaultLockLease lease, boolean failsIfLost) {
		if (!lease.belongsTo(this.locks)) {
			return false;
		}
		CriticalSection section = lease.section();
		if (section.isValid(this.time.nanos())) {
			return true;
		}
		lease.expire();
		if (section.loss != null && failsIfLost) {
			throw LockMessages.notReentered(section, this.time.nanos());
		}
		return false;
	}

	/** Returns the sections that the transactions of a call keep. */
	private List<CriticalSection> kept(ResolvedRequest call, LeaseAccess access) {
		List<CriticalSection> sections = new ArrayList<>(1);
		for (LockLease kept : access.forTurns(call.key())) {
			if (kept instanceof DefaultLockLease lease && isHeld(lease, /* failsIfLost= */ true)) {
				if (lease.section().request().maxHolders() > call.request().maxHolders()) {
					throw this.rejections.upgrade(call.request());
				}
				sections.add(lease.section());
			}
		}
		return sections;
	}

	private @Nullable CriticalSection freeForTurn(ResolvedRequest call, LeaseAccess access) {
		for (CriticalSection section : kept(call, access)) {
			if (section.untilTurn(call.request(), this.time.nanos()) == 0) {
				return section;
			}
		}
		return null;
	}

	/** Lets a waiter have a turn in a kept section, whenever one becomes free. */
	void awaitTurn(Waiter waiter) {
		LeaseAccess access = waiter.access;
		if (access.isEmpty() || !waiter.isInLine()) {
			return;
		}
		TurnWaiter successor = new TurnWaiter(waiter);
		if (access.transaction() != CallTransaction.NONE) {
			waiter.decided().thenRun(this.successors.add(access.transaction(), successor));
		}
		if (!access.inheritedForTurns().isEmpty()) {
			waiter.decided().thenRun(this.successors.add(CallTransaction.NONE, successor));
		}
		// The earlier call may have ended before this one was added.
		successor.attempt();
	}

	/** Prepares the lease of a turn for the current thread. */
	DefaultLockLease useTurn(ResolvedRequest call, DefaultLockLease lease) {
		try {
			raise(call, lease);
			return lease.attached();
		}
		catch (RuntimeException ex) {
			var ignored = lease.releaseUnusedAsync();
			throw ex;
		}
	}

	/** Prepares a nested lease without blocking, and passes it to its caller. */
	void useTurnAsync(ResolvedRequest call, DefaultLockLease lease, CompletableFuture<LockLease> result) {
		try {
			lease.detach();
			long longer = lease.section().raise(call);
			if (longer == 0) {
				deliver(lease, null, result);
			}
			else {
				lease.extendAsync(Duration.ofNanos(longer))
					.whenComplete((done, failure) -> deliver(lease, failure, result));
			}
		}
		catch (Throwable ex) {
			deliver(lease, ex, result);
		}
	}

	private void deliver(DefaultLockLease lease, @Nullable Throwable failure, CompletableFuture<LockLease> result) {
		if (failure != null || !result.complete(lease)) {
			// The caller never receives this lease, which would keep the section open.
			var ignored = lease.releaseUnusedAsync();
		}
		if (failure != null) {
			Throwable cause = Futures.unwrapCompletion(failure);
			result.completeExceptionally((cause instanceof LockLostException)
					? LockMessages.notReentered(lease.section(), this.time.nanos()) : cause);
		}
	}

	/** Raises the options of a section to those of a further call. */
	private void raise(ResolvedRequest call, DefaultLockLease lease) {
		long longer = lease.section().raise(call);
		if (longer != 0) {
			try {
				lease.extendNow(Duration.ofNanos(longer));
			}
			catch (LockLostException ex) {
				throw LockMessages.notReentered(lease.section(), this.time.nanos());
			}
		}
	}

	// An asynchronous call may wait, because its holder can still end: a stream that has
	// emitted its last element completes without further demand.
	private void rejectCertainDeadlock(ResolvedRequest call, LeaseAccess access) {
		OwnHolder own = access.ownHolder();
		if (own != null && (call.thread() != null || call.triesOnce()) && isBlockedBy(own, call, false)) {
			throw this.rejections.ownHolder(call.request(), own.relation());
		}
	}

	/** Returns the exception for a rejection, which names the caller's own holder. */
	DistributedLockException explain(Waiter waiter, DistributedLockException failure) {
		OwnHolder own = waiter.access.ownHolder();
		return (own != null && failure instanceof LockBusyException busy && busy.waitTime().isPresent()
				&& isBlockedBy(own, waiter.call, true)) ? this.rejections.ownHolder(waiter.request(), own.relation())
						: failure;
	}

	/**
	 * Returns whether a call cannot get its lock because of its own holder.
	 * @param timedOut whether its wait has ended. A reader has then waited behind a
	 * writer, which waits for that holder
	 */
	private boolean isBlockedBy(OwnHolder own, ResolvedRequest call, boolean timedOut) {
		// A resumed coroutine is independent, and may ask whether the lock is free.
		if (own.relation() == Relation.RESUMED && call.triesOnce()) {
			return false;
		}
		return own.unchanged().getAsBoolean() && own.lease() instanceof DefaultLockLease lease
				&& lease.belongsTo(this.locks) && lease.isRunning() && (lease.section().excludes(call.request())
						|| (timedOut && lease.isValid() && call.request().maxHolders() == LockRequest.SHARED));
	}

	/** A waiter's attempts to get a turn. */
	private final class TurnWaiter implements Successors.Successor {

		private final Waiter waiter;

		TurnWaiter(Waiter waiter) {
			this.waiter = waiter;
		}

		@Override
		public LockRequest request() {
			return this.waiter.request();
		}

		@Override
		public void attempt() {
			try {
				if (this.waiter.isInLine()) {
					attempt(this.waiter.call);
				}
			}
			catch (DistributedLockException ex) {
				this.waiter.leave(new Rejected(() -> ex));
			}
		}

		private void attempt(ResolvedRequest call) {
			long next = Long.MAX_VALUE;
			for (CriticalSection section : kept(call, this.waiter.access)) {
				long wait = section.untilTurn(call.request(), Reentry.this.time.nanos());
				if (wait == 0 && takeTurn(section, call)) {
					return;
				}
				next = Math.min(next, wait);
			}
			if (next != Long.MAX_VALUE) {
				// Only a minimum hold time is left.
				this.waiter.decided().thenRun(Reentry.this.time.after(next, this::attempt));
			}
		}

		private boolean takeTurn(CriticalSection section, ResolvedRequest call) {
			DefaultLockLease lease = section.newLease(call.request().name());
			if (!lease.nest(/* enclosing= */ null, call)) {
				return false;
			}
			if (!this.waiter.take(new Turn(lease))) {
				var ignored = lease.releaseUnusedAsync();
			}
			return true;
		}

	}

}
