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

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockListener.Origin;
import dev.distributedlock.LockListener.Outcome;
import dev.distributedlock.LockLostEvent.Reason;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.AdmissionControl.Kind;
import dev.distributedlock.engine.AdmissionControl.Ticket;
import dev.distributedlock.engine.Bid.Attempt;
import dev.distributedlock.engine.WaitOutcome.Granted;
import dev.distributedlock.engine.WaitOutcome.Rejected;
import dev.distributedlock.internal.concurrent.Timeline;
import dev.distributedlock.internal.hook.HeldPool;
import dev.distributedlock.store.StoreListener;
import org.jspecify.annotations.Nullable;

/**
 * A lock as this JVM sees it: a line of callers, one bid at the store, and the section
 * that uses its grant.
 */
final class LocalLock {

	/*-
	 *   pendingBid --granted--> section --closed--> releasing --response--> nothing
	 *                           ^    |
	 *                           +----+ handed over to the next caller, without the store
	 *
	 * The bid belongs to the line, not to a caller: whoever is first when it is granted gets
	 * the lock. The next bid begins after the release of the previous one, or is sent with it.
	 * If the store may still hold state for a bid that has ended here, PendingReleases
	 * takes it over.
	 *
	 * Each method is an event, which runs under the monitor of this object (see dispatch).
	 * An event reads no clock and does no I/O. It adds its side effects to 'effects', which run
	 * after the monitor is released, in any order relative to those of other threads.
	 */

	/** A lock with callers has an event at each heartbeat, unless the JVM is paused. */
	private static final long MAX_GAP = Heartbeat.PERIOD * 3 / 2;

	private final LockTable locks;

	private final LockFactory factory;

	private final Policy policy;

	private final Timeline time;

	private final EffectRunner runner;

	private final AdmissionControl admission;

	private final CommandSender sender;

	private final PendingReleases pendingReleases;

	private final WaitLimits waitLimits;

	private final Consumer<Waiter> poolWatcher;

	private final Rejections rejections;

	final LockKey key;

	/** Identifies it in its table: the key, or the owner id of its only caller. */
	final Object id;

	final Deque<Waiter> waiters = new ArrayDeque<>(1);

	/** The bid that the store has not granted yet. */
	@Nullable Bid pendingBid;

	/** The section that uses the grant. */
	@Nullable CriticalSection section;

	/** The grant whose release is still in flight. */
	volatile @Nullable Grant releasing;

	/** Lost sections that their holders have not closed yet. */
	private final List<CriticalSection> lost = new ArrayList<>(0);

	/** Whether it has left its table. A caller must then use a new instance. */
	boolean removed;

	private long lastEventAt;

	LocalLock(LockKey key, Object id, LockTable locks, LockFactory factory, Policy policy, Timeline time,
			EffectRunner runner, AdmissionControl admission, CommandSender sender, PendingReleases pendingReleases,
			WaitLimits waitLimits, Consumer<Waiter> poolWatcher, Rejections rejections) {
		this.key = key;
		this.id = id;
		this.locks = locks;
		this.factory = factory;
		this.policy = policy;
		this.time = time;
		this.runner = runner;
		this.admission = admission;
		this.sender = sender;
		this.pendingReleases = pendingReleases;
		this.waitLimits = waitLimits;
		this.poolWatcher = poolWatcher;
		this.rejections = rejections;
	}

	/** Runs an event under the monitor of this lock, and then its effects. */
	void dispatch(EffectRunner.Event event) {
		Queue<Runnable> effects = new ArrayDeque<>(3);
		long now;
		long untilDue;
		synchronized (this) {
			now = this.time.nanos();
			allowForPause(now);
			event.apply(now, effects);
			proceed(now, effects);
			untilDue = nanosUntilDue(now);
		}
		this.runner.finishEvent(effects, untilDue, now);
	}

	boolean belongsTo(LockTable table) {
		return this.locks == table;
	}

	/** Returns the caller that gets the lock next. During a shutdown, there is none. */
	@Nullable Waiter nextHolder() {
		return this.locks.isClosed() ? null : this.waiters.peekFirst();
	}

	/** Returns the section that uses the lock, and the lost ones that are still open. */
	List<CriticalSection> sections() {
		List<CriticalSection> sections = new ArrayList<>(this.lost);
		if (this.section != null) {
			sections.add(0, this.section);
		}
		return sections;
	}

	/**
	 * Runs before each event. After a pause of the JVM, timers fire before the responses
	 * that have arrived are read, so the command timeout starts again.
	 */
	private void allowForPause(long now) {
		if (now - this.lastEventAt > MAX_GAP) {
			if (!this.waiters.isEmpty()) {
				this.waiters.getFirst().resume(now + this.policy.timeout);
			}
			if (this.releasing != null) {
				this.releasing.resume(now + this.policy.timeout);
			}
		}
		this.lastEventAt = now;
	}

	/** Adds a caller to the line. */
	void join(Waiter waiter, long now, Queue<Runnable> effects) {
		if (waiter.call.triesOnce() && !waiter.tentative) {
			displaceTentative(now, effects);
		}
		if (waiter.joinsLate(now, MAX_GAP)) {
			waiter.resume(now + this.policy.timeout);
		}
		waiter.lock = this;
		this.waiters.add(waiter);
		if (this.locks.isClosed()) {
			decide(waiter, this.rejections.closed(), effects);
		}
		else if (this.section != null || this.waiters.peekFirst() != waiter) {
			beginWaiting(waiter, now, effects);
		}
	}

	/**
	 * A caller that tries once must not fail because of a tentative lock that may never
	 * be used.
	 */
	private void displaceTentative(long now, Queue<Runnable> effects) {
		Waiter first = this.waiters.peekFirst();
		if (this.section != null && this.section.isTentative()) {
			releaseUnused(this.section, now, effects);
		}
		else if (first != null && first.tentative) {
			decide(first, this.rejections.busy(first.call, null, null, null), effects);
		}
	}

	/** Lets a batch keep its section, unless that has ended. */
	synchronized boolean confirm(CriticalSection granted) {
		granted.waiter.tentative = this.section != granted;
		return this.section == granted;
	}

	/** Ends a section that its batch does not use, without a minimum hold time. */
	void releaseUnused(CriticalSection unused, long now, Queue<Runnable> effects) {
		unused.minimumHoldEnd = now;
		closed(unused, now, effects);
	}

	synchronized boolean isWanted() {
		return this.section != null || !this.waiters.isEmpty();
	}

	/**
	 * Lets a caller wait for a busy lock, if its wait time and the limits allow it.
	 */
	void beginWaiting(Waiter waiter, long now, Queue<Runnable> effects) {
		if (waiter.isTimeUp(now)) {
			decide(waiter, timeout(waiter, now), effects);
		}
		else if (!waiter.waiting) {
			Bid bid = this.pendingBid;
			LockStoreException lastFailure = (bid != null) ? bid.lastFailure : null;
			boolean forStore = bid != null && lastFailure != null && !bid.denied && this.waiters.peekFirst() == waiter;
			String reason = this.waitLimits.enter(waiter, this.section, forStore);
			waiter.waiting = reason == null;
			if (reason != null) {
				decide(waiter, (lastFailure != null) ? this.rejections.storeFailure(waiter, now, lastFailure)
						: this.rejections.tooManyWaiters(waiter.request(), reason), effects);
			}
			else if (waiter.pool != null) {
				effects.add(() -> this.poolWatcher.accept(waiter));
			}
		}
	}

	/**
	 * Ends a caller's wait.
	 * @param reason the reason, or {@code null} if the wait timed out; in that case the
	 * caller stays while the store's first response is pending
	 */
	void leave(Waiter waiter, @Nullable Rejected reason, long now, Queue<Runnable> effects) {
		if (!waiter.isInLine()) {
			// The thread that made the decision may not have delivered the outcome yet.
			effects.add(waiter::deliver);
		}
		else if (reason == null && !waiter.stays && waiter.mayStay(now) && awaitsFirstResponse(waiter)) {
			waiter.stays = true;
		}
		else {
			decide(waiter, (reason != null) ? reason : timeout(waiter, now), effects);
		}
	}

	private boolean awaitsFirstResponse(Waiter waiter) {
		Bid bid = this.pendingBid;
		return this.waiters.peekFirst() == waiter
				&& ((bid != null) ? bid.awaitsFirstResponse() : this.releasing != null);
	}

	/** Returns the rejection for a caller whose wait has timed out. */
	Rejected timeout(Waiter waiter, long now) {
		CriticalSection user = this.section;
		HeldPool drained = (waiter.pool != null && this.waitLimits.holdMostOf(waiter.pool)) ? waiter.pool : null;
		if (user != null) {
			return this.rejections.busy(waiter.call, LockMessages.holder(user, this.policy.instance, now),
					LockMessages.thread(user), drained);
		}
		Bid bid = this.pendingBid;
		// For a caller that has waited behind others, the lock was busy, unless the store
		// has had enough time to respond since then.
		boolean silent = awaitsFirstResponse(waiter)
				&& (!waiter.hasWaited() || (bid != null && now - bid.startedAt >= this.policy.timeout));
		LockStoreException lastFailure = (bid != null) ? bid.lastFailure : null;
		return (silent || lastFailure != null) ? this.rejections.storeFailure(waiter, now, lastFailure)
				: this.rejections.busy(waiter.call, (bid != null) ? bid.holder : null,
						/* thread= */ null, drained);
	}

	/** Removes a caller from the line, with or without the lock. */
	void decide(Waiter waiter, WaitOutcome decision, Queue<Runnable> effects) {
		this.waiters.remove(waiter);
		if (waiter.waiting) {
			this.waitLimits.leave(waiter);
		}
		waiter.decision = decision;
		effects.add(waiter::deliver);
	}

	/**
	 * Runs after each event: abandons a bid that nobody needs, and sends an attempt for
	 * the first caller.
	 */
	private void proceed(long now, Queue<Runnable> effects) {
		Waiter first = this.waiters.peekFirst();
		Bid bid = this.pendingBid;
		if (bid != null && !bid.isNeeded(first, now)) {
			this.pendingBid = null;
			bid.giveUp(now, effects);
		}
		if (this.section != null || this.releasing != null) {
			return;
		}
		if (first != null && !this.locks.isClosed()
				&& (this.pendingBid == null || this.pendingBid.nanosUntilDue(now) <= 0)) {
			bid(first, now).ask(first, now, effects);
		}
		else if (first == null && this.pendingBid == null && this.lost.isEmpty() && !this.removed) {
			this.locks.remove(this);
			this.removed = true;
		}
	}

	private Bid bid(Waiter first, long now) {
		if (this.pendingBid == null) {
			this.pendingBid = this.factory.newBid(this, first, now);
		}
		return this.pendingBid;
	}

	/**
	 * Processes a message that the store has granted the lock to an owner in its queue.
	 */
	void onGrantMessage(StoreListener.Grant message, long now, Queue<Runnable> effects) {
		String owner = message.owner();
		if (this.pendingBid != null && this.pendingBid.owner().equals(owner)) {
			this.pendingBid.onOffer(message.acquired(), now);
		}
		else if (!isHeldBy(owner) && (this.releasing == null || !this.releasing.owner().equals(owner))) {
			this.pendingReleases.add(message, now, effects);
		}
	}

	private boolean isHeldBy(String owner) {
		return this.section != null && this.section.owner().equals(owner);
	}

	/** Records that the store holds back the attempt of a caller. */
	void postponed(Waiter waiter, LockStoreException reason) {
		if (this.pendingBid != null && this.pendingBid.isAttemptOf(waiter)) {
			this.pendingBid.lastFailure = reason;
		}
	}

	/** Asks the store again, because the lock may be free. */
	void wake(long now, Queue<Runnable> effects) {
		if (this.pendingBid != null) {
			this.pendingBid.wake(now);
		}
	}

	/** Gives the lock to a caller. */
	void begin(Waiter waiter, Grant grant, Origin origin, long now, Queue<Runnable> effects) {
		CriticalSection begun = this.factory.newSection(this, grant, waiter, origin, now);
		this.pendingBid = null;
		this.section = begun;
		decide(waiter, new Granted(begun.first), effects);
		this.waitLimits.beginHolding(waiter);
	}

	/** Ends a section whose leases are all closed. */
	void closed(CriticalSection closed, long now, Queue<Runnable> effects) {
		expire(closed, now, effects);
		closed.end();
		Grant grant = closed.grant;
		if (this.lost.remove(closed)) {
			releaseLost(closed, now, effects);
			closed.conclude(Outcome.LOST, effects);
		}
		else if (this.section == closed) {
			grant.last = closed;
			Waiter next = nextHolder();
			if (closed.minimumHoldEnd - now > 0) {
				this.section = null;
				this.pendingReleases.add(grant, closed.minimumHoldEnd, now, effects);
				closed.conclude(Outcome.RELEASED, effects);
			}
			else if (next != null && mayHandOver(grant, next, now)) {
				// The section stays until the next one replaces it, so that the
				// heartbeat still finds the grant after an Error.
				closed.conclude(Outcome.RELEASED, effects);
				grant.passes++;
				begin(next, grant, Origin.HANDED_OVER, now, effects);
			}
			else {
				this.section = null;
				release(grant, now, effects);
			}
		}
	}

	/**
	 * Releases a lost grant. An unconfirmed renewal may have extended it, or the store
	 * may keep it while its holder is running.
	 */
	void releaseLost(CriticalSection closed, long now, Queue<Runnable> effects) {
		this.pendingReleases.add(closed.grant, closed.minimumHoldEnd, now, effects);
	}

	private boolean mayHandOver(Grant grant, Waiter next, long now) {
		return next.remainingWait(now) > 0 && this.policy.handOver.allows(grant, next.call, now);
	}

	/** Releases a grant, together with the attempt of the next caller if there is one. */
	void release(Grant grant, long now, Queue<Runnable> effects) {
		this.pendingBid = null;
		this.releasing = grant;
		grant.dueAt = now + this.policy.timeout;
		if (this.policy.handOver.asynchronous()) {
			grant.concludeLast(Outcome.RELEASED, effects);
		}
		Ticket ticket = new Ticket(Kind.RELEASE, grant);
		if (!this.admission.enter(ticket, now, effects)) {
			return;
		}
		Waiter next = nextHolder();
		if (next != null && this.policy.queues) {
			Attempt attempt = bid(next, now).attempt(next, now);
			effects.add(() -> this.sender.exchange(grant, attempt, ticket));
		}
		else {
			effects.add(() -> this.sender.release(grant, ticket, now));
		}
	}

	void expire(CriticalSection used, long now, Queue<Runnable> effects) {
		if (this.section == used && used.remaining(now) <= 0) {
			lose(used.grant, Reason.EXPIRED, now, effects);
		}
	}

	/** Ends a grant that was lost before its holder released it. */
	void lose(Grant grant, Reason reason, long now, Queue<Runnable> effects) {
		CriticalSection holder = this.section;
		if (holder != null && holder.grant == grant) {
			holder.lose(reason, now, effects);
			this.section = null;
			this.lost.add(holder);
			if (!holder.delivered || holder.ownerIsGone()) {
				closed(holder, now, effects);
			}
		}
	}

	/** Processes a message that the store has ended the grant of an owner. */
	void ended(String owner, Reason reason, long now, Queue<Runnable> effects) {
		if (this.section != null && isHeldBy(owner)) {
			lose(this.section.grant, reason, now, effects);
		}
		else if (this.pendingBid != null && this.pendingBid.owner().equals(owner)) {
			this.pendingBid.ended = true;
		}
	}

	/** Runs the work that is due, and cleans up what callers have abandoned. */
	void runDueWork(long now, Queue<Runnable> effects) {
		for (CriticalSection open : sections()) {
			expire(open, now, effects);
			if (open.isAbandoned() || (open.loss != null && open.ownerIsGone())) {
				closed(open, now, effects);
			}
		}
		Waiter first = this.waiters.peekFirst();
		if (first != null && first.abandoned) {
			decide(first, timeout(first, now), effects);
		}
		if (this.releasing != null && this.releasing.dueAt - now <= 0) {
			this.releasing.releaseTimedOut(now, effects);
		}
	}

	/**
	 * Returns whether the lock is simply held, so that the next heartbeat has nothing to
	 * do.
	 */
	synchronized boolean isQuiet(long now) {
		CriticalSection user = this.section;
		return user != null && this.lost.isEmpty() && this.waiters.isEmpty() && user.isQuiet(now);
	}

	synchronized boolean isSectionDue(long now) {
		return this.section != null && nanosUntilDue(now) <= 0;
	}

	/** Returns the time until something is due. */
	long nanosUntilDue(long now) {
		Grant grant = (this.section != null) ? this.section.grant : this.releasing;
		if (grant != null) {
			return grant.dueAt - now;
		}
		return (this.pendingBid != null && !this.locks.isClosed()) ? this.pendingBid.nanosUntilDue(now)
				: Long.MAX_VALUE;
	}

}
