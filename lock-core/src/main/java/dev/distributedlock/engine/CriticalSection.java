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
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockLease;
import dev.distributedlock.LockListener;
import dev.distributedlock.LockListener.Origin;
import dev.distributedlock.LockListener.Outcome;
import dev.distributedlock.LockLostEvent;
import dev.distributedlock.LockLostEvent.Reason;
import dev.distributedlock.LockMonitor.State;
import dev.distributedlock.LockRequest;
import dev.distributedlock.engine.OutageTracker.Command;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.store.CommandDeadline;
import org.jspecify.annotations.Nullable;

/**
 * One holder's use of a lock, with its own token and the leases of nested calls. Ends
 * when all of them are closed.
 * <p>
 * If a transaction keeps it, further calls of that transaction use it one after another.
 * A <em>turn</em> is one of these calls with its nested ones, or several readers.
 */
final class CriticalSection {

	private final LockFactory factory;

	private final Timeline time;

	private final StoreGateway gateway;

	private final Rejections rejections;

	private final EventDispatcher listeners;

	final LocalLock lock;

	final Grant grant;

	final Waiter waiter;

	final long token;

	final long since;

	final Origin origin;

	final DefaultLockLease first;

	final LeaseRenewer renewer;

	/** Completes when the store has responded to the release, or no release is needed. */
	final CompletableFuture<Outcome> released = new CompletableFuture<>();

	// These two are guarded by the monitor of this object.
	private boolean lossPublished;

	private boolean endPublished;

	private volatile List<DefaultLockLease> leases;

	/** The number of the latest turn. Changed under the lock's monitor. */
	private volatile int turn;

	/** How many holders the call that began that turn allows. */
	private volatile int turnHolders;

	/** Whether its caller has received it. */
	volatile boolean delivered;

	volatile boolean over;

	/** Whether a caller is closing it and will notify listeners of its end. */
	volatile boolean closing;

	volatile @Nullable Reason loss;

	private volatile long lostAt;

	private volatile @Nullable Outcome outcome;

	/** The end of its minimum hold time. */
	volatile long minimumHoldEnd;

	/** Whether it has outlasted {@code warnAfter}. Guarded by the lock's monitor. */
	private boolean overdue;

	CriticalSection(LocalLock lock, Grant grant, Waiter waiter, Origin origin, long now, LockFactory factory,
			Timeline time, StoreGateway gateway, Rejections rejections, EventDispatcher listeners) {
		this.factory = factory;
		this.time = time;
		this.gateway = gateway;
		this.rejections = rejections;
		this.listeners = listeners;
		this.lock = lock;
		this.grant = grant;
		this.waiter = waiter;
		this.token = grant.takeToken();
		this.since = now;
		this.origin = origin;
		this.minimumHoldEnd = now + waiter.call.holdAtLeast().toNanos();
		this.turnHolders = waiter.request().maxHolders();
		this.first = factory.newLease(this, waiter.request().name());
		this.leases = List.of(this.first);
		this.renewer = new LeaseRenewer(this, grant, waiter.call, now);
	}

	LockKey key() {
		return this.lock.key;
	}

	LockRequest request() {
		return this.waiter.request();
	}

	@Nullable Thread thread() {
		return this.waiter.thread();
	}

	String owner() {
		return this.grant.owner();
	}

	/** Returns whether it belongs to a {@link Batch} that may still release it. */
	boolean isTentative() {
		return this.waiter.tentative;
	}

	/** Returns the description of its lock for use in a sentence. */
	String describe() {
		return this.rejections.describe(request().name(), key());
	}

	/** Returns whether a request cannot be granted before this section has ended. */
	boolean excludes(LockRequest wanted) {
		return key().equals(wanted.key()) && (request().maxHolders() == 1 || wanted.maxHolders() == 1)
				&& isValid(this.time.nanos());
	}

	List<DefaultLockLease> leases() {
		return this.leases;
	}

	boolean allClosed() {
		// Fast path: most sections have one lease, and every release and heartbeat calls
		// this.
		return this.first.isClosed()
				&& (this.leases.size() == 1 || this.leases.stream().allMatch(DefaultLockLease::isClosed));
	}

	boolean isAbandoned() {
		return this.waiter.abandoned || allClosed();
	}

	/** Returns whether the next heartbeat has nothing to do for it. */
	boolean isQuiet(long now) {
		return !isAbandoned() && this.renewer.canWait(Heartbeat.PERIOD, now) && !isNewlyOverdue(now);
	}

	/** Returns {@code true} once, when it has been held for too long. */
	boolean markOverdue(long now) {
		boolean first = isNewlyOverdue(now);
		this.overdue |= first;
		return first;
	}

	private boolean isNewlyOverdue(long now) {
		long limit = this.waiter.call.warnAfter().time().toNanos();
		return limit != 0 && now - this.since >= limit && this.delivered && !this.overdue;
	}

	/**
	 * Returns the thread that runs under it, {@code null} if it has ended or is not bound
	 * to a thread.
	 */
	@Nullable Thread runningThread() {
		return this.leases.stream().map(DefaultLockLease::acquirer).filter(Objects::nonNull).findFirst().orElse(null);
	}

	/** Returns whether all threads that should close it have ended. */
	boolean ownerIsGone() {
		return isLeft((thread) -> !thread.isAlive());
	}

	/** Returns whether all threads that should close it are gone. */
	boolean isLeft(Predicate<Thread> gone) {
		return thread() != null && this.leases.stream().allMatch((lease) -> {
			Thread holder = (lease == this.first) ? thread() : lease.acquirer();
			return lease.isClosed() || (!lease.isUnbound() && holder != null && gone.test(holder));
		});
	}

	/**
	 * Returns whether it can end only after the thread that runs under the given leases
	 * continues.
	 */
	boolean outlives(List<LockLease> outer) {
		return this.leases.stream().anyMatch(outer::contains) && this.leases.stream()
			.allMatch((lease) -> lease.isClosed() || !lease.isUnbound() || outer.contains(lease));
	}

	boolean isValid(long now) {
		return this.loss == null && !this.over && !this.grant.isExpired(now);
	}

	long remaining(long now) {
		return this.grant.validUntil - now;
	}

	Duration validFor(long now) {
		return Duration.ofNanos(Math.max(0, remaining(now)));
	}

	/** Returns its state as operators see it. */
	State state(long now) {
		if (this.loss != null || this.grant.isExpired(now)) {
			return State.LOST;
		}
		return this.grant.suspect ? State.SUSPECT : State.HELD;
	}

	Duration heldFor(long now) {
		return Duration.ofNanos(now - this.since);
	}

	/** Returns how long it was held until it was lost, or until now. */
	Duration heldUntilLost(long now) {
		return heldFor((this.loss != null) ? this.lostAt : now);
	}

	/** Creates a lease, which keeps the section open only once it is nested. */
	DefaultLockLease newLease(String name) {
		return this.factory.newLease(this, name);
	}

	/** Returns whether a call of the turn to which a lease belongs is still running. */
	boolean isInTurn(DefaultLockLease lease) {
		return lease.isRunning() || (lease.turn == this.turn && hasRunningCall());
	}

	private boolean hasRunningCall() {
		for (DefaultLockLease lease : this.leases) {
			if (lease.isRunning()) {
				return true;
			}
		}
		return false;
	}

	/** Returns whether a call of the running turn would wait for that turn. */
	boolean isUpgradeOfTurn(LockRequest wanted) {
		return this.turnHolders > wanted.maxHolders();
	}

	/**
	 * Returns how long a later call of the transaction must wait for its turn, in
	 * nanoseconds: {@link Long#MAX_VALUE} while it waits for an earlier call.
	 */
	long untilTurn(LockRequest wanted, long now) {
		if (joinsReaders(wanted)) {
			return 0;
		}
		return hasRunningCall() ? Long.MAX_VALUE : Math.max(0, this.minimumHoldEnd - now);
	}

	/** Returns whether a later call of the transaction must wait for a running one. */
	boolean isBusyFor(LockRequest wanted) {
		return !joinsReaders(wanted) && hasRunningCall();
	}

	boolean isReadersTurn() {
		return this.turnHolders == LockRequest.SHARED;
	}

	private boolean joinsReaders(LockRequest wanted) {
		return wanted.maxHolders() == LockRequest.SHARED && isReadersTurn();
	}

	/**
	 * Adds the lease of a further call, unless that must wait or the section has ended.
	 * @param enclosing the lease under which the call runs, or {@code null} if it begins
	 * a turn
	 */
	boolean nest(DefaultLockLease lease, @Nullable DefaultLockLease enclosing, ResolvedRequest call, long now) {
		boolean admitted = (enclosing != null) ? isInTurn(enclosing) : untilTurn(call.request(), now) == 0;
		if (!admitted || this.over || allClosed()) {
			return false;
		}
		if (enclosing == null && !joinsReaders(call.request())) {
			int next = this.turn + 1;
			this.turn = next;
			this.turnHolders = call.request().maxHolders();
		}
		lease.turn = this.turn;
		List<DefaultLockLease> all = new ArrayList<>(this.leases);
		all.removeIf((known) -> known != this.first && known.isClosed());
		all.add(lease);
		this.leases = List.copyOf(all);
		lease.earlierMinimumHoldEnd = this.minimumHoldEnd;
		this.minimumHoldEnd = Math.max(this.minimumHoldEnd, now + call.holdAtLeast().toNanos());
		return true;
	}

	/**
	 * Raises its options to those of a nested call.
	 * @return the lease to request now, or 0 for none
	 */
	long raise(ResolvedRequest nested) {
		long[] longer = new long[1];
		this.lock.dispatch((now, effects) -> longer[0] = this.renewer.raise(nested, now));
		return longer[0];
	}

	/**
	 * Cancels the minimum hold time of an unused lease, unless a later lease needs it.
	 */
	void unused(DefaultLockLease lease, long now) {
		if (this.leases.get(this.leases.size() - 1) == lease) {
			this.minimumHoldEnd = (lease == this.first) ? now : lease.earlierMinimumHoldEnd;
		}
	}

	/** Asks the store to keep the lock for at least the given time from now. */
	CompletableFuture<Void> extend(Duration leaseTime) {
		long lease = leaseTime.toNanos();
		long sentAt = this.time.nanos();
		synchronized (this.lock) {
			this.grant.requested(lease);
		}
		CompletableFuture<Void> responded = new CompletableFuture<>();
		this.gateway.send(Command.RENEW, CommandDeadline.NONE,
				(store) -> store.renew(key(), owner(), this.grant.firstToken(), leaseTime), (held, failure) -> {
					this.lock.dispatch((now, effects) -> {
						if (Boolean.FALSE.equals(held)) {
							this.lock.lose(this.grant, Reason.NOT_HELD, now, effects);
						}
						else if (held != null && this.lock.section == this) {
							this.grant.confirmed(sentAt, lease, now);
						}
					});
					var ignored = (failure != null) ? responded.completeExceptionally(failure)
							: responded.complete(null);
				});
		return responded;
	}

	/** Records that its holder has finished. */
	void end() {
		this.over = true;
		this.waiter.leaveServer();
	}

	/** Records its loss, and publishes it unless a caller is about to do so. */
	void lose(Reason reason, long now, Queue<Runnable> effects) {
		this.lostAt = now;
		this.loss = reason;
		effects.add(() -> {
			if (!this.closing) {
				publishLoss(/* here= */ false);
			}
		});
	}

	/** Records how it has ended. Only the first call has an effect. */
	void conclude(Outcome outcome, Queue<Runnable> effects) {
		if (this.outcome == null) {
			this.outcome = outcome;
			effects.add(() -> {
				// The caller that is closing it continues as soon as the future
				// completes.
				boolean published = this.closing;
				this.released.complete(outcome);
				if (!published) {
					publishEnd(/* here= */ false);
				}
			});
		}
	}

	/** Publishes an event to all listeners, if the caller has received this section. */
	void publish(Consumer<LockListener> event, Queue<Runnable> effects) {
		if (this.delivered) {
			effects.add(() -> report(/* here= */ false, () -> this.listeners.publishHere(event)));
		}
	}

	/** Ends it for a batch that does not use it, and returns a stage for the release. */
	CompletionStage<Outcome> releaseUnused() {
		this.lock.dispatch((now, effects) -> this.lock.releaseUnused(this, now, effects));
		return this.released;
	}

	/**
	 * Waits for the response to its release, and once more after a pause of the JVM.
	 * @param timeout the command timeout, in nanoseconds
	 */
	void awaitRelease(long timeout) {
		if (!awaitReleaseOnce(timeout) && this.grant.paused) {
			awaitReleaseOnce(timeout);
		}
	}

	private boolean awaitReleaseOnce(long timeout) {
		if (!TimedWaits.await(this.released, timeout, this.time)) {
			this.lock.dispatch(this.grant::releaseTimedOut);
		}
		return this.released.isDone();
	}

	/** Runs a logging task on the event thread. */
	void logLater(Runnable line) {
		this.listeners.later(line);
	}

	private void report(boolean here, Runnable report) {
		if (here) {
			this.listeners.reportHere(this.waiter, report);
		}
		else {
			this.listeners.report(this.waiter, report);
		}
	}

	private @Nullable LockLostEvent lossEvent() {
		Reason reason = this.loss;
		return (reason != null) ? new LockLostEvent(request().name(), key(), this.token, reason) : null;
	}

	/**
	 * Publishes the loss once: to the holder and, if the section was delivered, to all
	 * listeners.
	 * @param here whether the current thread is a caller's, which may wait for listeners
	 */
	void publishLoss(boolean here) {
		LockLostEvent event = lossEvent();
		if (event == null) {
			return;
		}
		boolean publishToAll;
		synchronized (this) {
			publishToAll = this.delivered && !this.lossPublished;
			this.lossPublished |= publishToAll;
		}
		this.leases.forEach((lease) -> lease.publishLoss(event));
		if (publishToAll) {
			long now = this.time.nanos();
			report(here, () -> {
				LockMessages.logLoss(this, now);
				this.listeners.publishHere((listener) -> listener.lost(event));
			});
		}
	}

	/**
	 * Notifies all listeners that the section has ended, after publishing its loss, if
	 * any.
	 */
	void publishEnd(boolean here) {
		// From now on, the engine publishes a loss that a later response reveals.
		this.closing = false;
		publishLoss(here);
		Outcome outcome = this.outcome;
		if (outcome != null && this.delivered && markEndPublished()) {
			Duration held = heldFor(this.time.nanos());
			report(here, () -> this.listeners.publishHere((listener) -> listener.ended(this.first, held, outcome)));
		}
	}

	private synchronized boolean markEndPublished() {
		boolean first = !this.endPublished;
		this.endPublished = true;
		return first;
	}

}
