package dev.distributedlock.engine;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.function.BiConsumer;

import dev.distributedlock.LockKey;
import dev.distributedlock.LockListener.Origin;
import dev.distributedlock.LockListener.Outcome;
import dev.distributedlock.LockLostEvent.Reason;
import dev.distributedlock.LockStoreException;
import dev.distributedlock.engine.Admission.Kind;
import dev.distributedlock.engine.Admission.Ticket;
import dev.distributedlock.engine.Bid.Attempt;
import dev.distributedlock.engine.Decision.Granted;
import dev.distributedlock.engine.Decision.Refused;
import dev.distributedlock.engine.StoreState.Command;
import dev.distributedlock.internal.HeldPool;
import dev.distributedlock.store.CommandDeadline;
import dev.distributedlock.store.StoreListener;
import org.jspecify.annotations.Nullable;

/**
 * A lock as this JVM sees it: a line of callers, one bid at the store, and the section
 * that uses its grant.
 */
final class LocalLock {

	/*-
	 *   asking ---granted---> section ---closed---> releasing ---answered---> nothing
	 *                          ^    |
	 *                          +----+ handed over to the next caller, without the store
	 *
	 * The bid belongs to the line, not to a caller: whoever is first when it is granted gets
	 * the lock. The next bid begins after the release of the previous one, or travels with it.
	 * If the store may still have something of a bid that has ended here, PendingReleases
	 * takes it over.
	 *
	 * Each method is an event, which runs under the monitor of this object (Engine.happen).
	 * An event reads no clock and does no I/O. It adds its effects to 'then', and they run
	 * after the monitor has been left, in any order with those of other threads.
	 */

	private final Engine engine;

	final Policy policy;

	final LockKey key;

	/** Identifies it in the engine: the key, or the owner id of its only caller. */
	final Object id;

	final Deque<Waiter> line = new ArrayDeque<>(1);

	/** The bid that the store has not granted yet. */
	@Nullable Bid asking;

	/** The section that uses the grant. */
	@Nullable Section section;

	/** The grant whose release the store has not answered yet. */
	@Nullable Grant releasing;

	/** Lost sections that their holders have not closed yet. */
	private final List<Section> lost = new ArrayList<>(0);

	/** Whether the engine has forgotten it. A caller must then use a new one. */
	boolean removed;

	LocalLock(Engine engine, LockKey key, Object id) {
		this.engine = engine;
		this.policy = engine.policy;
		this.key = key;
		this.id = id;
	}

	/** Returns the section that uses the lock, and the lost ones that are still open. */
	List<Section> sections() {
		List<Section> sections = new ArrayList<>(this.lost);
		if (this.section != null) {
			sections.add(0, this.section);
		}
		return sections;
	}

	/** Adds a caller to the line. */
	void join(Waiter waiter, long now, Queue<Runnable> then) {
		if (waiter.call.triesOnce() && !waiter.tentative) {
			displaceTentative(now, then);
		}
		waiter.lock = this;
		this.line.add(waiter);
		if (this.policy.closed) {
			decide(waiter, this.policy.refusals.closed(), then);
		}
		else if (this.section != null || this.line.peekFirst() != waiter) {
			beginWaiting(waiter, now, then);
		}
	}

	/** A caller that tries once must not fail because of a lock that nobody may use. */
	private void displaceTentative(long now, Queue<Runnable> then) {
		Waiter first = this.line.peekFirst();
		if (this.section != null && this.section.waiter.tentative) {
			releaseUnused(this.section, now, then);
		}
		else if (first != null && first.tentative) {
			decide(first, this.policy.refusals.busy(first.call, null, null, null), then);
		}
	}

	/** Lets a batch keep its section, unless that has ended. */
	synchronized boolean confirm(Section granted) {
		granted.waiter.tentative = this.section != granted;
		return this.section == granted;
	}

	/** Ends a section that its batch does not use, without a minimum hold time. */
	void releaseUnused(Section unused, long now, Queue<Runnable> then) {
		unused.keptUntil = now;
		closed(unused, now, then);
	}

	synchronized boolean isWanted() {
		return this.section != null || !this.line.isEmpty();
	}

	/**
	 * Lets a caller wait for a lock that is not free, if its time and the limits allow.
	 */
	void beginWaiting(Waiter waiter, long now, Queue<Runnable> then) {
		if (waiter.isTimeUp(now)) {
			decide(waiter, timeout(waiter, now), then);
		}
		else if (!waiter.waiting) {
			Bid bid = this.asking;
			LockStoreException trouble = (bid != null) ? bid.trouble : null;
			boolean forStore = bid != null && trouble != null && !bid.denied && this.line.peekFirst() == waiter;
			String reason = this.policy.waitLimits.enter(waiter, this.section, forStore);
			waiter.waiting = reason == null;
			if (reason != null) {
				decide(waiter, (trouble != null) ? this.policy.refusals.storeTrouble(waiter, now, trouble)
						: this.policy.refusals.tooManyWaiters(waiter.call.request(), reason), then);
			}
			else if (waiter.pool != null) {
				PoolWatch pool = this.engine.watchOf(waiter.pool);
				then.add(() -> pool.watch(waiter));
			}
		}
	}

	/**
	 * Ends the wait of a caller.
	 * @param reason why, {@code null} if its time is up; it then stays if the first
	 * answer of the store is on its way
	 */
	void leave(Waiter waiter, @Nullable Refused reason, long now, Queue<Runnable> then) {
		if (!waiter.isInLine()) {
			// The thread that has decided may not have delivered the outcome yet.
			then.add(waiter::deliver);
		}
		else if (reason == null && !waiter.stays && waiter.mayStay(now) && awaitsFirstAnswer(waiter)) {
			waiter.stays = true;
		}
		else {
			decide(waiter, (reason != null) ? reason : timeout(waiter, now), then);
		}
	}

	private boolean awaitsFirstAnswer(Waiter waiter) {
		Bid bid = this.asking;
		return this.line.peekFirst() == waiter && ((bid != null) ? bid.awaitsFirstAnswer() : this.releasing != null);
	}

	/** Returns the refusal for a caller whose time is up. */
	Refused timeout(Waiter waiter, long now) {
		Rejections refusals = this.policy.refusals;
		Section user = this.section;
		HeldPool drained = (waiter.pool != null && this.policy.waitLimits.holdMostOf(waiter.pool)) ? waiter.pool : null;
		if (user != null) {
			return refusals.busy(waiter.call, LockMessages.holder(user, this.policy.instance, now),
					LockMessages.thread(user), drained);
		}
		Bid bid = this.asking;
		// For a caller that has waited behind others, the lock was busy, unless the store
		// has had enough time to answer since.
		boolean silent = awaitsFirstAnswer(waiter)
				&& (!waiter.waiting || (bid != null && now - bid.startedAt >= this.policy.timeout));
		LockStoreException trouble = (bid != null) ? bid.trouble : null;
		return (silent || trouble != null) ? refusals.storeTrouble(waiter, now, trouble) : refusals.busy(waiter.call,
				(bid != null) ? bid.holder : null, /* thread= */ null, drained);
	}

	/** Removes a caller from the line, with the lock or without it. */
	void decide(Waiter waiter, Decision decision, Queue<Runnable> then) {
		this.line.remove(waiter);
		if (waiter.waiting) {
			this.policy.waitLimits.leave(waiter);
		}
		waiter.decision = decision;
		then.add(waiter::deliver);
	}

	/** Follows each event: gives up what nobody wants, and asks for the first caller. */
	void proceed(long now, Queue<Runnable> then) {
		Waiter first = this.line.peekFirst();
		Bid bid = this.asking;
		if (bid != null && !bid.isNeeded(first, now)) {
			this.asking = null;
			bid.giveUp(now, then);
		}
		if (this.section != null || this.releasing != null) {
			return;
		}
		if (first != null && !this.policy.closed && (this.asking == null || this.asking.pause(now) <= 0)) {
			bid(first, now).ask(first, now, then);
		}
		else if (first == null && this.asking == null && this.lost.isEmpty() && !this.removed) {
			this.engine.locks.remove(this.id, this);
			this.removed = true;
		}
	}

	private Bid bid(Waiter first, long now) {
		if (this.asking == null) {
			this.asking = new Bid(this, (this.id instanceof String owner) ? owner : this.engine.nextOwner(), first,
					now);
		}
		return this.asking;
	}

	/**
	 * Processes a message that the store has granted the lock to an owner in its queue.
	 */
	void pushed(StoreListener.Grant message, long now, Queue<Runnable> then) {
		String owner = message.owner();
		if (this.asking != null && this.asking.owner().equals(owner)) {
			this.asking.pushed(message, now, then);
		}
		else if (!isHeldBy(owner) && (this.releasing == null || !this.releasing.bid.owner().equals(owner))) {
			this.engine.pendingReleases.add(message, now, then);
		}
	}

	private boolean isHeldBy(String owner) {
		return this.section != null && this.section.grant.bid.owner().equals(owner);
	}

	/** Asks the store again, because the lock may be free. */
	void wake(long now, Queue<Runnable> then) {
		if (this.asking != null) {
			this.asking.wake(now);
		}
	}

	/** Gives the lock to a caller. */
	void begin(Waiter waiter, Grant grant, Origin origin, long now, Queue<Runnable> then) {
		Section begun = new Section(this, grant, waiter, origin, now);
		this.asking = null;
		this.section = begun;
		decide(waiter, new Granted(begun.first), then);
		this.policy.waitLimits.beginHolding(waiter);
	}

	/** Ends a section whose leases are all closed. */
	void closed(Section closed, long now, Queue<Runnable> then) {
		expire(closed, now, then);
		closed.over = true;
		this.policy.waitLimits.leaveServer(closed.waiter);
		Grant grant = closed.grant;
		if (this.lost.remove(closed)) {
			releaseLost(closed, now, then);
			closed.conclude(Outcome.LOST, then);
		}
		else if (this.section == closed) {
			this.section = null;
			grant.last = closed;
			Waiter next = this.line.peekFirst();
			if (closed.keptUntil - now > 0) {
				this.engine.pendingReleases.add(grant, closed.keptUntil, now, then);
				closed.conclude(Outcome.RELEASED, then);
			}
			else if (next != null && mayHandOver(grant, next, now)) {
				closed.conclude(Outcome.RELEASED, then);
				grant.passes++;
				begin(next, grant, Origin.HANDED_OVER, now, then);
			}
			else {
				release(grant, now, then);
			}
		}
	}

	/** Releases a lost grant, which a renewal without an answer may have extended. */
	void releaseLost(Section closed, long now, Queue<Runnable> then) {
		boolean ended = closed.loss == Reason.NOT_HELD || closed.loss == Reason.REVOKED;
		if (!ended || closed.grant.bid.unanswered) {
			this.engine.pendingReleases.add(closed.grant, closed.keptUntil, now, then);
		}
	}

	private boolean mayHandOver(Grant grant, Waiter next, long now) {
		return !this.policy.closed && next.patience(now) > 0 && this.policy.handOver.allows(grant, next.call, now);
	}

	/** Releases a grant, together with the attempt of the next caller if there is one. */
	void release(Grant grant, long now, Queue<Runnable> then) {
		this.asking = null;
		this.releasing = grant;
		grant.dueAt = now + this.policy.timeout;
		if (this.policy.handOver.asynchronous()) {
			grant.concludeLast(Outcome.RELEASED, then);
		}
		Ticket ticket = new Ticket(Kind.RELEASE, grant);
		if (!this.engine.admit(ticket, now, then)) {
			return;
		}
		Waiter next = this.line.peekFirst();
		if (next != null && this.policy.queues && !this.policy.closed) {
			Attempt attempt = bid(next, now).attempt(next, now);
			then.add(() -> this.engine.exchange(grant, attempt, ticket));
		}
		else {
			then.add(() -> this.engine.release(grant, ticket, now));
		}
	}

	void expire(Section used, long now, Queue<Runnable> then) {
		if (this.section == used && used.grant.isExpired(now)) {
			lose(used.grant, Reason.EXPIRED, now, then);
		}
	}

	/** Ends a grant that was lost before its holder released it. */
	void lose(Grant grant, Reason reason, long now, Queue<Runnable> then) {
		Section holder = this.section;
		if (holder != null && holder.grant == grant) {
			holder.lose(reason, now, then);
			this.section = null;
			this.lost.add(holder);
			if (!holder.delivered || holder.ownerIsGone()) {
				closed(holder, now, then);
			}
		}
	}

	/** Processes a message that the store has ended the grant of an owner. */
	void ended(String owner, Reason reason, long now, Queue<Runnable> then) {
		if (this.section != null && isHeldBy(owner)) {
			lose(this.section.grant, reason, now, then);
		}
		else if (this.asking != null && this.asking.owner().equals(owner)) {
			this.asking.ended = true;
		}
	}

	/** Does what is due, and ends what callers have abandoned. */
	void due(long now, Queue<Runnable> then) {
		for (Section open : sections()) {
			expire(open, now, then);
			if (open.isAbandoned() || (open.loss != null && open.ownerIsGone())) {
				closed(open, now, then);
			}
		}
		Waiter first = this.line.peekFirst();
		if (first != null && first.abandoned) {
			decide(first, timeout(first, now), then);
		}
		if (this.releasing != null && this.releasing.dueAt - now <= 0) {
			this.releasing.releaseTimedOut(now, then);
		}
	}

	/** Returns whether it is just held, so that the next heartbeat has nothing to do. */
	synchronized boolean isQuiet(long now) {
		Section user = this.section;
		return user != null && this.lost.isEmpty() && this.line.isEmpty() && !user.isAbandoned()
				&& user.renewer.canWait(Heartbeat.PERIOD, now);
	}

	synchronized boolean isSectionDue(long now) {
		return this.section != null && this.section.grant.dueAt - now <= 0;
	}

	/** Returns the time until something is due. */
	long pause(long now) {
		Grant grant = (this.section != null) ? this.section.grant : this.releasing;
		if (grant != null) {
			return grant.dueAt - now;
		}
		return (this.asking != null && !this.policy.closed) ? this.asking.pause(now) : Long.MAX_VALUE;
	}

	// The bids, grants and sections of this lock use the engine through these methods.

	Engine engine() {
		return this.engine;
	}

	long now() {
		return this.engine.now();
	}

	Listeners listeners() {
		return this.engine.listeners;
	}

	/** Runs an event under the monitor of this lock, and then its effects. */
	void dispatch(Engine.Event event) {
		this.engine.happen(this, event);
	}

	boolean admit(Ticket ticket, long now, Queue<Runnable> then) {
		return this.engine.admit(ticket, now, then);
	}

	/** Returns the ticket of a command that will not be sent. */
	void leaveAdmission(Ticket ticket, long now, Queue<Runnable> then) {
		this.engine.admission.leave(ticket, now, then);
	}

	long expectedResponseTime() {
		return this.engine.admission.timeForResponse();
	}

	void sendAttempt(Attempt attempt, Ticket ticket) {
		this.engine.ask(attempt, ticket);
	}

	void sendRelease(Grant grant, Ticket ticket, long sentAt) {
		this.engine.release(grant, ticket, sentAt);
	}

	void sendExtension(Grant grant, Duration time,
			BiConsumer<@Nullable Boolean, @Nullable LockStoreException> response) {
		this.engine.gateway.send(Command.RENEW, CommandDeadline.NONE,
				(store) -> store.renew(this.key, grant.bid.owner(), grant.firstToken(), time), response);
	}

	/** Releases whatever the store has granted to a bid, in the background. */
	void releaseLater(Bid bid, long now, Queue<Runnable> then) {
		this.engine.pendingReleases.add(bid, now, then);
	}

	void commandFailed(Command command, Throwable failure) {
		this.engine.gateway.failed(command, failure);
	}

	void commandTimedOut(Command command) {
		this.engine.gateway.timedOut(command);
	}

}
