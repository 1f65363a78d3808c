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
package dev.distributedlock.store.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.distributedlock.LockHolder;
import dev.distributedlock.LockKey;
import dev.distributedlock.StoredLock;
import dev.distributedlock.internal.Internal;
import dev.distributedlock.store.AcquireCommand;
import dev.distributedlock.store.AcquireResult.Acquired;
import dev.distributedlock.store.AcquireResult.Denied;
import dev.distributedlock.store.LockStore;
import dev.distributedlock.store.state.RecordDecision.Ended;
import dev.distributedlock.store.state.RecordDecision.Granted;
import org.jspecify.annotations.Nullable;

/**
 * The state of one lock and all decisions about it: its holders, its waiters, and their
 * tokens. Decisions depend only on the state and the arguments, without a clock,
 * randomness or I/O, so all stores that keep records or a log of commands make the same
 * decisions. Not thread-safe: a store must use a copy or a mutex.
 */
@Internal
public final class LockRecord {

	/*-
	 * Holders: an owner is admitted if the number of holders is below its own limit and
	 * below the limit of each holder. Expired leases are removed before each decision.
	 *
	 * Queue: an owner that waits joins the queue. While the queue is not empty, only its
	 * first owner is granted the lock, so no owner overtakes another.
	 *
	 * A grant to a waiter initially has a short lease (CLAIM), because the waiter may
	 * have died. RecordQueue removes dead waiters.
	 *
	 * Tokens only increase: the first token of a grant is larger than all earlier ones and
	 * not below the clock, so the record of a free lock can be removed.
	 *
	 * Versions: on Kafka, RabbitMQ and Raft, every instance repeats these decisions, and two
	 * that decide differently grant one lock twice. A change of a decision in this package
	 * must therefore raise LogCodec.VERSION, which StableDecisionsTests enforces.
	 */

	/** The maximum lease of a grant to a waiter until it is renewed, in microseconds. */
	public static final long CLAIM = TimeUnit.SECONDS.toMicros(3);

	private final RecordHolders holders;

	private final RecordQueue queue;

	private long lastToken;

	/** Creates the record of a lock that was never held. */
	public LockRecord() {
		this(List.of(), List.of(), 0);
	}

	/**
	 * Creates a record from its stored content.
	 * @param holders the holders of the lock
	 * @param waiters the waiters, in the order of the queue
	 * @param lastToken the last token that was issued
	 */
	public LockRecord(Collection<RecordHolder> holders, Collection<RecordWaiter> waiters, long lastToken) {
		this.holders = new RecordHolders(holders);
		this.queue = new RecordQueue(waiters);
		this.lastToken = lastToken;
	}

	/**
	 * Returns the holders to write.
	 * @return the holders, in the order of their grants
	 */
	public List<RecordHolder> holders() {
		return this.holders.all();
	}

	/**
	 * Returns the waiters to write.
	 * @return the waiters, in the order of the queue
	 */
	public List<RecordWaiter> waiters() {
		return this.queue.all();
	}

	/**
	 * Returns whether the lock was held when the last decision was made.
	 * @return whether there is a holder
	 */
	public boolean isHeld() {
		return this.holders.count() > 0;
	}

	/**
	 * Checks an owner.
	 * @param owner the owner
	 * @return whether it holds the lock
	 */
	public boolean isHeldBy(String owner) {
		return this.holders.find(owner) != null;
	}

	/**
	 * Returns the number of waiters.
	 * @return the number
	 */
	public int waiting() {
		return this.queue.size();
	}

	/**
	 * Returns the last token that was issued.
	 * @return the token, 0 for none
	 */
	public long lastToken() {
		return this.lastToken;
	}

	/**
	 * Returns whether the record must be written.
	 * @return whether the record differs from its original content
	 */
	public boolean isChanged() {
		return this.holders.isChanged() || this.queue.isChanged();
	}

	/**
	 * Removes expired holders and waiters.
	 * @param now the time
	 * @return whether none are left, so that the record can be removed if its tokens are
	 * derived from the clock
	 */
	public boolean isFree(long now) {
		this.holders.endExpired(now);
		this.queue.purge(now);
		return !isHeld() && this.queue.size() == 0;
	}

	/**
	 * Processes an attempt.
	 * @param command the attempt
	 * @param address identifies its instance, and is the address for messages to it
	 * @param time the time
	 * @return the decision, which releases nothing
	 */
	public RecordDecision acquire(AcquireCommand command, String address, RecordTime time) {
		this.holders.endExpired(time.now());
		return attempt(/* released= */ false, command, address, time);
	}

	/**
	 * Processes a release followed by an attempt.
	 * @param previous the owner whose grant ends
	 * @param token the first token of that grant, or any
	 * @param next the attempt
	 * @param address identifies its instance, and is the address for messages to it
	 * @param time the time
	 * @return the decision
	 */
	public RecordDecision exchange(String previous, long token, AcquireCommand next, String address, RecordTime time) {
		this.holders.endExpired(time.now());
		boolean released = !this.holders.endGrant(previous, token).isEmpty();
		return attempt(released, next, address, time);
	}

	private RecordDecision attempt(boolean released, AcquireCommand command, String address, RecordTime time) {
		RecordWaiter asking = RecordWaiter.of(command, address, time.now());
		if (command.waiting() && this.holders.find(command.owner()) == null) {
			// Always joins the queue first, so that earlier waiters are granted the lock
			// first.
			this.queue.enlist(asking);
		}
		else if (!command.waiting() && admits(asking)) {
			this.queue.askedBy(address, time.now());
		}
		List<Granted> granted = grantQueued(time);
		// The result of the attempt already reports this grant.
		granted.removeIf((grant) -> grant.holder().owner().equals(command.owner()));
		boolean contested = this.queue.first(time.now()) != null;
		if (this.holders.find(command.owner()) == null && !contested && admits(asking)) {
			hold(asking, asking.lease(), time);
		}
		RecordHolder mine = prolong(command.owner(), LockStore.ANY_GRANT, time.now() + asking.lease());
		if (mine != null) {
			return new RecordDecision(released, new Acquired(mine.first(), mine.last(), contested), granted);
		}
		return new RecordDecision(released, new Denied(holder(time.now()), this.lastToken), granted);
	}

	/**
	 * Processes a renewal.
	 * @param owner the owner
	 * @param token the first token of the grant, or any
	 * @param lease the lease
	 * @param time the time
	 * @return whether the owner holds the lock by that grant
	 */
	public boolean renew(String owner, long token, Duration lease, RecordTime time) {
		this.holders.endExpired(time.now());
		return prolong(owner, token, time.now() + micros(lease)) != null;
	}

	/**
	 * Shortens a lease that its owner no longer relies on.
	 * @param owner the owner
	 * @param rest the time after which the lease ends at the latest
	 * @param time the time
	 * @return whether the owner holds the lock
	 */
	public boolean shorten(String owner, Duration rest, RecordTime time) {
		this.holders.endExpired(time.now());
		RecordHolder holder = this.holders.find(owner);
		long until = time.now() + micros(rest.plusNanos(999));
		if (holder != null && until < holder.until()) {
			this.holders.put(holder.endingAt(until));
		}
		return holder != null;
	}

	/**
	 * Processes a release. A waiting owner is removed from the queue.
	 * @param owner the owner
	 * @param token the first token of the grant, or any
	 * @param time the time
	 * @return the decision
	 */
	public Ended release(String owner, long token, RecordTime time) {
		this.holders.endExpired(time.now());
		List<RecordHolder> released = this.holders.endGrant(owner, token);
		if (released.isEmpty()) {
			this.queue.remove(owner);
		}
		// An owner that leaves the queue may have kept others from sharing the lock.
		return new Ended(released, grantQueued(time));
	}

	/**
	 * Processes the revocation of a grant.
	 * @param token one of its tokens
	 * @param time the time
	 * @return the decision
	 */
	public Ended revoke(long token, RecordTime time) {
		this.holders.endExpired(time.now());
		return new Ended(this.holders.end((holder) -> holder.hasToken(token)), grantQueued(time));
	}

	/**
	 * Ends the expired leases.
	 * @param time the time
	 * @return the decision
	 */
	public Ended expire(RecordTime time) {
		return new Ended(this.holders.endExpired(time.now()), grantQueued(time));
	}

	/**
	 * Removes all waiters of an instance that has left.
	 * @param address identifies the instance
	 * @param time the time
	 * @return the decision
	 */
	public Ended leave(String address, RecordTime time) {
		this.queue.leave(address);
		return new Ended(List.of(), grantQueued(time));
	}

	/**
	 * Describes the holder whose lease ends first.
	 * @param now the time
	 * @return the holder, {@code null} if there is none
	 */
	public @Nullable LockHolder holder(long now) {
		this.holders.endExpired(now);
		return holders().stream()
			.min(Comparator.comparingLong(RecordHolder::until))
			.map((first) -> describe(first, now).withMaxHolders(this.holders.limit()))
			.orElse(null);
	}

	private LockHolder describe(RecordHolder holder, long now) {
		// The clock of this instance may be behind the holder's clock.
		long at = Math.max(now, holder.since());
		return new LockHolder(holder.instance(), holder.first(), duration(at - holder.since()),
				duration(holder.until() - at))
			.withOthers(this.holders.count() - 1);
	}

	/**
	 * Describes the lock for operators.
	 * @param key its key
	 * @param now the time
	 * @return its holders and waiters
	 */
	public StoredLock describe(LockKey key, long now) {
		isFree(now);
		return new StoredLock(key,
				holders().stream()
					.limit(StoredLock.MAX_ENTRIES)
					.map((holder) -> describe(holder, now).withMaxHolders(holder.maxHolders()))
					.toList(),
				waiters().stream().limit(StoredLock.MAX_ENTRIES).map(RecordWaiter::instance).toList());
	}

	private @Nullable RecordHolder prolong(String owner, long token, long until) {
		RecordHolder before = this.holders.find(owner);
		if (before == null || !before.isGrant(owner, token)) {
			return null;
		}
		RecordHolder after = before.lastingUntil(until);
		this.holders.put(after);
		return after;
	}

	private boolean admits(RecordWaiter waiter) {
		return this.holders.count() + waiter.count() <= Math.min(waiter.maxHolders(), this.holders.limit());
	}

	private RecordHolder hold(RecordWaiter next, long lease, RecordTime time) {
		long first = Math.max(this.lastToken + 1, time.leastToken());
		this.lastToken = first + next.tokens() - 1;
		RecordHolder holder = new RecordHolder(next.owner(), next.instance(), next.address(), first, this.lastToken,
				time.now(), time.now() + lease, next.maxHolders(), next.count());
		this.holders.put(holder);
		return holder;
	}

	/** Grants the lock to the first waiter, and to those behind it that can share it. */
	private List<Granted> grantQueued(RecordTime time) {
		List<Granted> granted = new ArrayList<>(0);
		RecordWaiter first = this.queue.first(time.now());
		while (first != null && admits(first)) {
			this.queue.remove(first.owner());
			long lease = Math.min(first.lease(), CLAIM);
			RecordHolder holder = hold(first, lease, time);
			first = this.queue.first(time.now());
			granted.add(new Granted(holder, duration(lease), first != null));
		}
		return granted;
	}

	private static long micros(Duration duration) {
		return TimeUnit.NANOSECONDS.toMicros(duration.toNanos());
	}

	private static Duration duration(long micros) {
		return Duration.ofNanos(TimeUnit.MICROSECONDS.toNanos(micros));
	}

}
