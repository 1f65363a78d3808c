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
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import dev.distributedlock.LockContext;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockKeyDisplay;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockOptions;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.StaleTokenException;
import dev.distributedlock.engine.OutageTracker.Command;
import dev.distributedlock.internal.call.CallContext;
import dev.distributedlock.internal.call.CallTransaction;
import dev.distributedlock.internal.call.LeaseEnding;
import dev.distributedlock.internal.call.LeaseOrigin;
import dev.distributedlock.internal.call.LeaseReports;
import dev.distributedlock.internal.call.LeaseThreads;
import dev.distributedlock.internal.concurrent.Timeline;
import org.jspecify.annotations.Nullable;

/**
 * The lease of one acquisition, which is part of a {@link CriticalSection}.
 */
final class DefaultLockLease implements LockLease, LeaseEnding, LeaseThreads, LeaseReports {

	private static final LockContext.Scope NONE = () -> {
	};

	private final Policy policy;

	private final Timeline time;

	private final StoreGateway gateway;

	private final Rejections rejections;

	private final EventDispatcher listeners;

	private final Successors successors;

	private final Executor callers;

	private final Executor releasers;

	private final LocalLock lock;

	private final CriticalSection section;

	private final String name;

	private volatile boolean closed;

	/**
	 * The transaction that postpones the release, once the call of this lease has ended.
	 */
	private volatile @Nullable CallTransaction keptBy;

	private volatile boolean unbound;

	private volatile LockContext.Scope scope = NONE;

	/** The thread that holds it re-entrantly. */
	private volatile @Nullable Thread acquirer;

	/** Not notified yet, {@code null} for none. Guarded by the monitor of this object. */
	private @Nullable List<Consumer<LockLostEvent>> lossListeners;

	/** The end of the minimum hold time before this lease raised it. */
	long earlierMinimumHoldEnd;

	/** The turn of its section to which its call belongs. */
	volatile int turn;

	DefaultLockLease(CriticalSection section, String name, Policy policy, Timeline time, StoreGateway gateway,
			Rejections rejections, EventDispatcher listeners, Successors successors, Executor callers,
			Executor releasers) {
		this.policy = policy;
		this.time = time;
		this.gateway = gateway;
		this.rejections = rejections;
		this.listeners = listeners;
		this.successors = successors;
		this.callers = callers;
		this.releasers = releasers;
		this.lock = section.lock;
		this.section = section;
		this.name = name;
	}

	CriticalSection section() {
		return this.section;
	}

	boolean belongsTo(LockTable locks) {
		return this.lock.belongsTo(locks);
	}

	boolean isClosed() {
		return this.closed;
	}

	@Override
	public boolean isKeptByTransaction() {
		return this.keptBy != null && !this.closed;
	}

	@Nullable CallTransaction keptBy() {
		return this.keptBy;
	}

	/** Returns whether its call may still be working. */
	boolean isRunning() {
		return this.keptBy == null && !this.closed;
	}

	boolean isUnbound() {
		return this.unbound;
	}

	@Nullable Thread acquirer() {
		return this.acquirer;
	}

	/** Makes this the innermost lease of the current thread until it is closed. */
	DefaultLockLease attached() {
		this.acquirer = Thread.currentThread();
		this.scope = CallContext.add(this, LeaseOrigin.ACQUIRED);
		if (isClosed()) {
			// A listener closed it as soon as it was acquired.
			endScope();
		}
		return this;
	}

	/** Ends re-entrancy for a thread that acquired the lease manually. */
	void forgetThread() {
		if (this.acquirer != null && !CallContext.isBlockingCall(this.scope)) {
			endScope();
		}
	}

	private void endScope() {
		this.acquirer = null;
		this.scope.close();
	}

	@Override
	public LockLease detach() {
		if (!isClosed()) {
			endScope();
			this.unbound = true;
		}
		return this;
	}

	@Override
	public void keepBy(CallTransaction transaction) {
		this.keptBy = transaction;
		this.successors.wake(this.section);
	}

	@Override
	public void start(Runnable work) {
		this.callers.execute(work);
	}

	@Override
	public Runnable schedule(Duration delay, Runnable task) {
		if (delay.isZero()) {
			this.releasers.execute(task);
			return Timeline.NO_TASK;
		}
		return this.time.after(delay.toNanos(), () -> this.releasers.execute(task));
	}

	@Override
	public boolean standbysPoll() {
		return this.policy.standbysPoll;
	}

	/**
	 * Adds this lease to its section, or closes it.
	 * @see CriticalSection#nest
	 */
	boolean nest(@Nullable DefaultLockLease enclosing, ResolvedRequest call) {
		boolean nested = false;
		try {
			synchronized (this.lock) {
				nested = this.section.nest(this, enclosing, call, this.time.nanos());
			}
			return nested;
		}
		finally {
			if (!nested) {
				this.closed = true;
				endScope();
			}
		}
	}

	@Override
	public LockKey key() {
		return this.section.key();
	}

	@Override
	public String name() {
		return this.name;
	}

	@Override
	public long token() {
		return this.section.token;
	}

	@Override
	public Map<String, String> mdc() {
		LockKeyDisplay keys = this.policy.mdc;
		return (keys != null)
				? Map.of("lock.name", this.name, "lock.key", keys.text(key()), "lock.token", Long.toString(token()))
				: Map.of();
	}

	@Override
	public boolean isValid() {
		return !isClosed() && this.section.isValid(this.time.nanos());
	}

	@Override
	public void ensureValid() {
		ensureOpen();
		requireNotLost();
	}

	private void ensureOpen() {
		if (isClosed()) {
			throw new IllegalStateException("The lease of lock " + described() + " is closed");
		}
	}

	private void requireNotLost() {
		if (!this.section.isValid(this.time.nanos())) {
			expire();
			throw LockMessages.lostException(this.section, this.time.nanos());
		}
	}

	void expire() {
		this.lock.dispatch((now, effects) -> this.lock.expire(this.section, now, effects));
	}

	@Override
	public Duration remaining() {
		return isValid() ? this.section.validFor(this.time.nanos()) : Duration.ZERO;
	}

	@Override
	public void extend(Duration leaseTime) {
		checkExtension(leaseTime);
		extendNow(leaseTime);
	}

	private void checkExtension(Duration leaseTime) {
		Objects.requireNonNull(leaseTime, "'leaseTime' must not be null");
		// LockOptions checks the bounds.
		LockOptions.builder().leaseTime(leaseTime).build();
		Duration longest = this.gateway.traits().maxLease();
		if (leaseTime.compareTo(longest) > 0) {
			throw this.rejections.leaseTooLong(leaseTime, longest);
		}
		ensureValid();
	}

	/**
	 * Extends the lock to at least the given time from now, and waits for the response.
	 */
	void extendNow(Duration lease) {
		CompletableFuture<Void> extended = this.section.extend(lease);
		if (!TimedWaits.await(extended, this.policy.timeout, this.time)) {
			throw LockMessages.notExtended(this.section, this.gateway.timedOut(Command.RENEW));
		}
		try {
			extended.join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof LockStoreException failure)
					? LockMessages.notExtended(this.section, failure) : ex;
		}
		requireNotLost();
	}

	/** Does the same as {@link #extendNow} without blocking. */
	CompletionStage<Void> extendAsync(Duration lease) {
		CompletableFuture<Void> extended = this.section.extend(lease);
		Runnable timer = this.time.after(this.policy.timeout,
				() -> extended.completeExceptionally(this.gateway.timedOut(Command.RENEW)));
		return extended.handleAsync((done, failure) -> {
			timer.run();
			if (failure instanceof LockStoreException known) {
				throw LockMessages.notExtended(this.section, known);
			}
			requireNotLost();
			return null;
		}, this.callers);
	}

	@Override
	public CompletionStage<Void> restartFixedLease() {
		ResolvedRequest call = this.section.waiter.call;
		if (call.renewed() || this != this.section.first || !isValid()
				|| this.section.grant.covers(call.leaseTime().toNanos(), this.time.nanos())) {
			return CompletableFuture.completedFuture(null);
		}
		return extendAsync(call.leaseTime()).exceptionallyCompose((failure) -> isValid()
				? CompletableFuture.failedStage(failure) : CompletableFuture.completedStage(null));
	}

	@Override
	public void holdAtLeast(Duration time) {
		boolean longer = remaining().compareTo(time) < 0;
		if (longer) {
			LockOptions.builder().holdAtLeast(time).build();
			checkExtension(time);
		}
		synchronized (this.lock) {
			this.section.minimumHoldEnd = Math.max(this.section.minimumHoldEnd, this.time.nanos() + time.toNanos());
		}
		if (longer) {
			extendNow(time);
		}
	}

	@Override
	public void onLost(Consumer<LockLostEvent> listener) {
		Objects.requireNonNull(listener, "'listener' must not be null");
		ensureOpen();
		synchronized (this) {
			if (!this.closed) {
				if (this.lossListeners == null) {
					this.lossListeners = new ArrayList<>(1);
				}
				this.lossListeners.add(listener);
			}
		}
		this.section.publishLoss(/* here= */ true);
	}

	/** Notifies the listeners of this lease, each of them once. */
	void publishLoss(LockLostEvent event) {
		List<Consumer<LockLostEvent>> due;
		synchronized (this) {
			due = this.lossListeners;
			this.lossListeners = null;
		}
		if (due != null) {
			due.forEach((listener) -> this.listeners.publishLoss(this, listener, event));
		}
	}

	@Override
	public void staleWrite(StaleTokenException rejection) {
		this.listeners.publishHere((listener) -> listener.staleWrite(this, rejection));
	}

	@Override
	public void close() {
		close(/* used= */ true);
	}

	@Override
	public void releaseUnused() {
		close(/* used= */ false);
	}

	// An AtomicBoolean links its call site on first use. After a stack overflow there is
	// no stack left for that, and a nested lease that stays open would hold the lock
	// forever.
	private synchronized boolean markClosed() {
		boolean open = !this.closed;
		this.closed = true;
		this.lossListeners = null;
		return open;
	}

	private boolean markClosed(boolean used) {
		if (used) {
			return markClosed();
		}
		// One step, because the heartbeat ends a section whose leases are closed, and
		// would keep the lock for its minimum hold time.
		synchronized (this.lock) {
			boolean open = markClosed();
			if (open) {
				this.section.unused(this, this.time.nanos());
			}
			return open;
		}
	}

	private void close(boolean used) {
		if (markClosed(used)) {
			if (end()) {
				this.section.awaitRelease(this.policy.timeout);
				this.section.publishEnd(/* here= */ true);
			}
			if (this.section.loss != null) {
				throw LockMessages.lostException(this.section, this.time.nanos());
			}
		}
	}

	@Override
	public CompletionStage<Void> closeAsync() {
		return closeAsync(/* used= */ true);
	}

	@Override
	public CompletionStage<Void> releaseUnusedAsync() {
		return closeAsync(/* used= */ false);
	}

	private CompletionStage<Void> closeAsync(boolean used) {
		if (!markClosed(used)) {
			return CompletableFuture.completedFuture(null);
		}
		// Subsequent code on this thread no longer runs under the lock.
		CallContext.detach(this);
		boolean last = end();
		CompletableFuture<Void> result = new CompletableFuture<>();
		if (last && !this.section.released.isDone()) {
			// Listeners may block, so the thread that delivers the response must not call
			// them.
			this.section.released.thenRunAsync(() -> complete(result, last), this.releasers)
				.exceptionally((failure) -> {
					result.completeExceptionally(Objects.requireNonNullElse(failure.getCause(), failure));
					return null;
				});
		}
		else {
			complete(result, last);
		}
		return result;
	}

	private void complete(CompletableFuture<Void> result, boolean last) {
		if (last) {
			this.section.publishEnd(/* here= */ true);
		}
		if (this.section.loss != null) {
			result.completeExceptionally(LockMessages.lostException(this.section, this.time.nanos()));
		}
		result.complete(null);
	}

	/** Closes it for a caller that does not wait for the outcome. */
	void drop() {
		var ignored = closeAsync();
	}

	/** Returns whether this was the last lease of its section, which then ends. */
	private boolean end() {
		Thread holder = this.acquirer;
		endScope();
		if (holder != null && holder != Thread.currentThread()) {
			this.listeners.publishHere(
					(listener) -> listener.closedElsewhere(this, holder.getName(), Thread.currentThread().getName()));
		}
		boolean[] last = new boolean[1];
		this.lock.dispatch((now, effects) -> {
			last[0] = this.section.allClosed();
			if (last[0]) {
				this.section.closing = true;
				this.lock.closed(this.section, now, effects);
			}
			else {
				this.lock.expire(this.section, now, effects);
			}
		});
		if (!last[0]) {
			this.successors.wake(this.section);
		}
		return last[0];
	}

	private String described() {
		return this.rejections.describe(this.name, key());
	}

	@Override
	public String toString() {
		return "LockLease[" + described() + ", token " + token() + ", "
				+ (isClosed() ? "closed" : isValid() ? "held" : "lost") + "]";
	}

}
