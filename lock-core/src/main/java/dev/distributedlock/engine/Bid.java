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

import java.util.Queue;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.LockListener.Origin;
import dev.distributedlock.LockLostEvent.Reason;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.AdmissionControl.Kind;
import dev.distributedlock.engine.AdmissionControl.Ticket;
import dev.distributedlock.engine.OutageTracker.Command;
import dev.distributedlock.internal.StoreRecoveringException;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import org.jspecify.annotations.Nullable;

/**
 * This JVM's request for a lock, under one owner id. It lasts until the store grants the
 * lock or no caller wants it. Guarded by the lock's monitor.
 */
final class Bid implements AdmissionControl.Turn {

	/*-
	 * All attempts of a bid send the same command, so they are idempotent and a lost
	 * response is harmless. If the caller gives up, the next caller inherits the bid and
	 * its place in the store's queue, provided that it would send the same command.
	 *
	 * Only the response to the latest attempt counts, because a lease is measured from
	 * the moment at which its own attempt was sent.
	 *
	 * A grant from the store's queue is only an offer. It lasts for a few seconds, because
	 * its waiter may have died, so no section starts on it. The next attempt confirms it for
	 * the full lease. That attempt is sent as a renewal, which is cheaper for the stores, and
	 * does not wait for admission while the lock is idle.
	 */

	private final LockFactory factory;

	private final Policy policy;

	private final AdmissionControl admission;

	private final CommandSender sender;

	private final StoreGateway gateway;

	private final PendingReleases pendingReleases;

	private final Rejections rejections;

	private final EventDispatcher listeners;

	final LocalLock lock;

	final AcquireCommand command;

	final long startedAt;

	private final Waiter creator;

	private @Nullable Backoff backoff;

	/** The attempt that is in flight. */
	private @Nullable Attempt attempt;

	/** The ticket with which the next attempt waits for admission. */
	private @Nullable Ticket queued;

	/** The time of the next attempt. */
	private long dueAt;

	/** Whether the lock may have become free since the latest attempt was sent. */
	private boolean signalled;

	/** Whether the store has ended a grant since the latest attempt was sent. */
	boolean ended;

	/** Whether the store may hold a grant or a queue entry for the owner. */
	private boolean stored;

	/**
	 * Whether an attempt got no response, so that it may still reach the store after a
	 * release.
	 */
	boolean unanswered;

	/** Whether any attempt has had a result, even a late one. */
	private boolean responded;

	/** The longest lease that was requested from the store. */
	long maxLease;

	boolean denied;

	/** The grant from the store's queue that has yet to be confirmed. */
	private @Nullable Acquired offer;

	@Nullable LockHolder holder;

	/** The failure of the latest attempt, or why the store holds it back. */
	@Nullable LockStoreException lastFailure;

	private @Nullable Grant grant;

	Bid(LocalLock lock, String owner, Waiter creator, long now, LockFactory factory, Policy policy,
			AdmissionControl admission, CommandSender sender, StoreGateway gateway, PendingReleases pendingReleases,
			Rejections rejections, EventDispatcher listeners) {
		this.factory = factory;
		this.policy = policy;
		this.admission = admission;
		this.sender = sender;
		this.gateway = gateway;
		this.pendingReleases = pendingReleases;
		this.rejections = rejections;
		this.listeners = listeners;
		this.lock = lock;
		this.command = policy.command(owner, creator);
		this.startedAt = now;
		this.creator = creator;
		this.maxLease = this.command.lease().toNanos();
	}

	LockKey key() {
		return this.command.key();
	}

	String owner() {
		return this.command.owner();
	}

	/**
	 * Returns whether the first caller in line can use this bid, or a response is
	 * pending.
	 */
	boolean isNeeded(@Nullable Waiter first, long now) {
		Attempt current = this.attempt;
		return (current != null) ? current.waiter == first || nanosUntilDue(now) > 0 : first != null && suits(first);
	}

	/**
	 * A caller that tries once needs an attempt that was sent after its call began. A
	 * tentative caller must not inherit a place in the store's queue.
	 */
	boolean suits(Waiter waiter) {
		return waiter == this.creator || (this.command.waiting() && !waiter.call.triesOnce() && !waiter.tentative
				&& this.command.lease().equals(waiter.call.firstLease()) && announcesRenewalsOf(waiter.call));
	}

	/** A store may not protect renewals that it does not expect. */
	boolean announcesRenewalsOf(ResolvedRequest call) {
		return this.command.renewed() || !call.outlastsLease();
	}

	boolean isAttemptOf(Waiter waiter) {
		return this.attempt != null && this.attempt.waiter == waiter;
	}

	boolean awaitsFirstResponse() {
		return (this.attempt != null || this.queued != null) && !this.denied;
	}

	/** Returns whether the store has responded with a grant or a queue entry. */
	boolean isKnownToBeStored() {
		return this.grant != null || this.responded;
	}

	/** Returns the time until the next attempt, or until the pending one times out. */
	long nanosUntilDue(long now) {
		Attempt current = this.attempt;
		if (current == null) {
			return this.dueAt - now;
		}
		// A caller may wait for a slow response, but must not block the callers behind
		// it.
		return current.sentAt + (current.waiter.isInLine() ? StoreGateway.SILENCE : this.policy.timeout) - now;
	}

	/** Confirms an offer, or else sends the next attempt as soon as it is admitted. */
	void ask(Waiter waiter, long now, Queue<Runnable> effects) {
		Acquired offered = this.offer;
		if (offered != null) {
			Attempt next = attempt(waiter, now);
			effects.add(() -> this.sender.confirm(next, offered));
			return;
		}
		Kind kind = (this.lastFailure != null) ? Kind.RETRY : Kind.ATTEMPT;
		Ticket ticket = new Ticket(kind, waiter.request().name(), this);
		if (this.admission.enter(ticket, now, effects)) {
			send(waiter, ticket, now, effects);
		}
		else {
			this.unanswered |= this.attempt != null;
			this.attempt = null;
			this.queued = ticket;
			// Otherwise, a rejected attempt would be retried without a delay.
			this.signalled = false;
			this.dueAt = now + StoreGateway.SILENCE;
		}
	}

	private void send(Waiter waiter, Ticket ticket, long now, Queue<Runnable> effects) {
		Attempt next = attempt(waiter, now);
		effects.add(() -> this.sender.acquire(next, ticket));
	}

	@Override
	public void takeTurn(Ticket ticket, boolean admitted) {
		this.lock.dispatch((now, effects) -> sendQueued(ticket, admitted, now, effects));
	}

	/** Sends a queued attempt, unless its response would come too late for the caller. */
	private void sendQueued(Ticket ticket, boolean admitted, long now, Queue<Runnable> effects) {
		Waiter caller = (this.lock.pendingBid == this && this.queued == ticket) ? caller() : null;
		if (caller != null && admitted && caller.timeForResponse(now) > this.admission.timeForResponse(now)) {
			send(caller, ticket, now, effects);
			return;
		}
		this.admission.leave(ticket, now, effects);
		if (caller == null) {
			return;
		}
		this.queued = null;
		if (admitted && this.denied) {
			// The store is healthy and has denied the lock, so the lock is reported as
			// busy.
			this.dueAt = now + caller.remainingWait(now) + Backoff.MIN_NANOS;
			return;
		}
		LockStoreException failure = admitted ? this.rejections.overloaded() : this.rejections.noResponse();
		this.lastFailure = failure;
		effects.add(() -> this.gateway.failed(Command.ACQUIRE, failure));
		retry(backoff().afterFailure(), now, effects);
	}

	/** Records that an attempt is about to be sent. */
	Attempt attempt(Waiter waiter, long now) {
		Attempt next = new Attempt(this, waiter, now);
		this.unanswered |= this.attempt != null;
		this.stored |= this.policy.queues && this.command.waiting();
		this.attempt = next;
		this.queued = null;
		this.signalled = false;
		this.ended = false;
		return next;
	}

	/** Asks the store again as soon as possible, because the lock may be free. */
	void wake(long now) {
		if (this.queued == null) {
			this.signalled = true;
			this.dueAt = now;
		}
	}

	/**
	 * Processes the response to an attempt, which is a result, a failure, or neither if
	 * an exchange has only released the lock.
	 */
	@SuppressWarnings("ReferenceEquality")
	void onResponse(Attempt attempted, @Nullable AcquireResult result, @Nullable LockStoreException failure, long now,
			Queue<Runnable> effects) {
		this.responded |= result instanceof Acquired || (result != null && this.stored);
		if (this.lock.pendingBid != this) {
			onLateResponse(result, now, effects);
		}
		else if (attempted == this.attempt) {
			boolean postponed = this.lastFailure instanceof StoreRecoveringException;
			this.attempt = null;
			this.lastFailure = failure;
			if (result instanceof Acquired acquired) {
				this.offer = null;
				acquired(this.factory.newGrant(this, acquired, attempted.sentAt, now), postponed, now, effects);
			}
			else if (result instanceof Denied denial) {
				this.denied = true;
				this.holder = denial.holder();
				retry(pauseAfterDenial(now), now, effects);
			}
			else if (failure == null) {
				this.stored = true;
				this.dueAt = now;
			}
			else {
				this.unanswered = true;
				retry(backoff().afterFailure(), now, effects);
			}
		}
	}

	private long pauseAfterDenial(long now) {
		long pause = backoff().afterDenial(this.holder);
		boolean inQueue = this.policy.queues && this.command.waiting();
		return inQueue ? this.policy.fastPolling.schedule(pause, this.holder, now) : pause;
	}

	private Backoff backoff() {
		if (this.backoff == null) {
			this.backoff = this.policy.backoff();
		}
		return this.backoff;
	}

	/** Returns the caller to which a response applies. */
	private @Nullable Waiter caller() {
		Waiter first = this.lock.nextHolder();
		return (first != null && suits(first)) ? first : null;
	}

	private void acquired(Grant granted, boolean postponed, long now, Queue<Runnable> effects) {
		Waiter caller = caller();
		this.stored = true;
		if (caller == null) {
			this.grant = granted;
			this.lock.release(granted, now, effects);
		}
		else if (this.ended || granted.isExpired(now) || (postponed && !granted.covers(granted.lease, now))) {
			// The same owner gets a new lease, whether or not the store has ended this
			// one. A wait for the store's recovery must not shorten the method's lease.
			this.dueAt = now;
		}
		else {
			this.grant = granted;
			this.lock.begin(caller, granted, this.denied ? Origin.QUEUE : Origin.STORE, now, effects);
		}
	}

	/**
	 * Schedules the next attempt, and either lets the caller wait for it or rejects the
	 * caller.
	 */
	private void retry(long pause, long now, Queue<Runnable> effects) {
		Waiter caller = caller();
		if (caller == null) {
			return;
		}
		if (this.lastFailure != null && !this.lastFailure.isRetryable()) {
			this.dueAt = now;
			this.lock.decide(caller, this.lock.timeout(caller, now), effects);
			return;
		}
		// A pause of the JVM also expires the timers of admission control and the client.
		if (this.lastFailure != null && caller.triesAgain) {
			caller.triesAgain = false;
			this.dueAt = now;
			return;
		}
		// The next attempt is sent within half of the remaining wait time.
		this.dueAt = now
				+ (this.signalled ? 0 : Math.min(pause, Math.max(caller.remainingWait(now) / 2, Backoff.MIN_NANOS)));
		boolean waited = caller.waiting;
		this.lock.beginWaiting(caller, now, effects);
		if (caller.waiting && !waited) {
			effects.add(() -> this.listeners.report(caller, () -> this.listeners.publishWait(caller)));
		}
	}

	/**
	 * Processes a response that arrives after that of a later attempt, or after the bid
	 * was abandoned.
	 */
	private void onLateResponse(@Nullable AcquireResult result, long now, Queue<Runnable> effects) {
		Grant granted = this.grant;
		if (granted == null) {
			releaseLater(now, effects);
		}
		else if (result instanceof Acquired acquired && acquired.token() != granted.firstToken()) {
			// The store has lost the grant, and has issued a new one that nobody needs.
			this.lock.lose(granted, Reason.NOT_HELD, now, effects);
			releaseLater(now, effects);
		}
	}

	/**
	 * Processes a message that the store has granted the lock from its queue. An attempt
	 * in flight is not awaited, because its response may be lost.
	 */
	void onOffer(Acquired offered, long now) {
		if (this.offer == null || offered.token() > this.offer.token()) {
			this.offer = offered;
			this.unanswered |= this.attempt != null;
			this.attempt = null;
			this.queued = null;
			this.dueAt = now;
		}
	}

	/**
	 * Processes the response that an offer has ended before its confirmation. The caller
	 * continues with a new bid, because the store may still be removing that grant, and
	 * would return it to another attempt of this owner.
	 */
	@SuppressWarnings("ReferenceEquality")
	void onOfferEnded(Attempt attempted, long now, Queue<Runnable> effects) {
		if (this.lock.pendingBid == this && attempted == this.attempt) {
			this.attempt = null;
			this.lock.pendingBid = null;
			try {
				giveUp(now, effects);
			}
			finally {
				// Such a caller has its own line, which is tied to this owner id. Even
				// after an Error, it must not use an id that is being released.
				if (this.creator.call.bypassesLocalQueue() && this.creator.isInLine()) {
					this.lock.decide(this.creator, new WaitOutcome.Expired(), effects);
				}
			}
		}
	}

	/** Ends a bid that the store has not granted, as far as this JVM knows. */
	void giveUp(long now, Queue<Runnable> effects) {
		this.unanswered |= this.attempt != null;
		if (this.stored || this.unanswered) {
			releaseLater(now, effects);
		}
	}

	/** Releases whatever the store holds for the owner, in the background. */
	void releaseLater(long now, Queue<Runnable> effects) {
		this.pendingReleases.add(this, now, effects);
	}

	/**
	 * One command of a bid.
	 *
	 * @param waiter the caller that was first in line when it was sent
	 * @param sentAt the clock reading before it was sent
	 */
	record Attempt(Bid bid, Waiter waiter, long sentAt) {
	}

}
